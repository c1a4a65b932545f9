using System.Text.RegularExpressions;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;

namespace Processing.Worker.Live;

/// <summary>
/// Measures once what a slot of this machine can encode for live streams: the CPU time for a short clip with the live settings, at the
/// lowest priority. Other processes hardly change it, so only this worker's own slots must be free.
/// </summary>
public sealed partial class LiveCapacity(
    FfmpegRunner ffmpeg,
    PoolSlots slots,
    ScratchSpace scratch,
    WorkerOptions options,
    TimeProvider time,
    ILogger<LiveCapacity> logger
) : BackgroundService
{
    private const int Lowest = 19;
    private const int ClipSeconds = 4;

    private static readonly TimeSpan _quietFor = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan _within = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan _again = TimeSpan.FromMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (slots.LivePixelsPerSecond is null)
        {
            await QuietAsync(stoppingToken);
            try
            {
                var measured = await MeasureAsync(stoppingToken);
                slots.LivePixelsPerSecond = measured;
                Log.Measured(logger, measured / 1e6);
            }
            catch (Exception exception) when (exception is MediaFailureException or IOException)
            {
                Log.NotMeasured(logger, exception.Message);
                await Task.Delay(_again, time, stoppingToken);
            }
        }
    }

    /// <summary>Encodes a clip with moving detail in 480p and 240p, like a live stream.</summary>
    internal async Task<long> MeasureAsync(CancellationToken ct)
    {
        using ScratchFolder folder = new(scratch, FfmpegRunner.CreateWorkDir(scratch.Root));
        var clip =
            $"-f lavfi -i testsrc2=s=1280x720:r=30:d={ClipSeconds},noise=alls=8:allf=t"
            + " -c:v libx264 -preset ultrafast -threads 1 -pix_fmt yuv420p -f mpegts clip.ts";
        await RunAsync(folder.Path, clip.Split(' '), ct);
        OutputColours colours = new("bt709", "bt709", "bt709");
        PictureFormat picture = new(1280, 720, Interlaced: false, DropRepeated: false, ColourConversion.None, colours);
        var plan = LivePlan.Of(picture, new(30, 1), hasAudio: false, null);
        var arguments = LiveArguments.Encoder(plan, options.LivePreset, LiveArguments.Input("clip.ts", "file"), "out.mp4").ToList();
        arguments[arguments.IndexOf("error")] = "info"; // ffmpeg prints the times only at this level
        var messages = await RunAsync(folder.Path, ["-benchmark", .. arguments], ct);
        if (Times().Match(messages) is not { Success: true } times)
        {
            throw new IOException("ffmpeg did not print its CPU times.");
        }

        var seconds = double.Parse(times.Groups["user"].Value) + double.Parse(times.Groups["system"].Value);
        return (long)(LivePlan.Load(plan.Picture, plan.Rate, plan.Renditions) * ClipSeconds / Math.Max(seconds, 0.01));
    }

    private Task<string> RunAsync(string folder, IReadOnlyList<string> arguments, CancellationToken ct) =>
        ffmpeg.RunAsync(
            new FfmpegCommand
            {
                Arguments = ["-nostdin", "-y", .. arguments],
                WorkDir = folder,
                StallTimeout = _within,
                TotalTimeout = _within,
                Niceness = Lowest,
            },
            ct
        );

    private async Task QuietAsync(CancellationToken ct)
    {
        for (var quiet = TimeSpan.Zero; quiet < _quietFor; quiet = slots.Busy == 0 ? quiet + TimeSpan.FromSeconds(1) : TimeSpan.Zero)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), time, ct);
        }
    }

    [GeneratedRegex(@"bench: utime=(?<user>[\d.]+)s stime=(?<system>[\d.]+)s", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Times();

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Live capacity measured: a slot encodes {MegaPixels:0.0} million pixels per second")]
        public static partial void Measured(ILogger logger, double megaPixels);

        [LoggerMessage(LogLevel.Warning, "The capacity for live streams could not be measured: {Reason}")]
        public static partial void NotMeasured(ILogger logger, string reason);
    }
}
