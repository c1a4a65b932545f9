using Processing.Worker.Tasks;

namespace Processing.Worker.Pool;

/// <summary>Encodes a tiny clip in an empty folder, and throws if that fails.</summary>
public delegate Task TrialEncoding(string folder, CancellationToken ct);

/// <summary>Asks the installed ffmpeg what it can do, and lets it prove that it works: at the start, and when it was replaced.</summary>
public sealed partial class FfmpegCheck(
    FfmpegRunner ffmpeg,
    TrialEncoding trial,
    ScratchSpace scratch,
    TimeProvider time,
    ILogger<FfmpegCheck> logger
)
{
    /// <summary>The trial costs about a second of CPU time.</summary>
    private static readonly TimeSpan _retryAfter = TimeSpan.FromSeconds(15);

    private (WorkerFault Fault, long At)? _failed;

    /// <summary>The last build that passed, or <see langword="null"/> before the first.</summary>
    public FfmpegBuild? Build { get; private set; }

    /// <summary>Must not be called concurrently.</summary>
    public async Task<WorkerFault?> FindFaultAsync(CancellationToken ct)
    {
        if (_failed is var (fault, at) && time.GetElapsedTime(at) < _retryAfter)
        {
            return fault;
        }

        FfmpegBuild? build = null;
        try
        {
            using ScratchFolder folder = new(scratch, FfmpegRunner.CreateWorkDir(scratch.Root));
            build = await FfmpegBuild.ReadAsync(ffmpeg, folder.Path, ct);
            if (build.Banner != Build?.Banner)
            {
                await trial(folder.Path, ct);
                Build = build;
                Log.Passed(logger, build.Version, build.HasSrt, build.ChecksHostNames);
            }
            return null;
        }
        catch (Exception exception) when (!ct.IsCancellationRequested) // an unknown build can fail in any way
        {
            var detail = $"{exception.Message} {(exception as MediaFailureException)?.Failure.StderrTail}";
            if (build is null)
            {
                return new("it cannot run ffmpeg", detail);
            }

            var reason = build.VideoEncoders.Contains("libx264") ? "its ffmpeg cannot encode a test clip" : "its ffmpeg has no libx264";
            _failed = (new(reason, $"ffmpeg {build.Version}: {detail}"), time.GetTimestamp());
            return _failed.Value.Fault;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "ffmpeg {Version} has encoded a test clip. It can pull SRT: {HasSrt}, RTMPS: {HasRtmps}")]
        public static partial void Passed(ILogger logger, string version, bool hasSrt, bool hasRtmps);
    }
}
