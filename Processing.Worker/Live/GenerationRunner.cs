using System.Threading.Channels;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>Probes a generation's input, and connects its encoder to the publisher.</summary>
internal sealed partial class GenerationRunner(
    FfmpegRunner ffmpeg,
    SegmentPublisher publisher,
    PoolSlots slots,
    WorkerOptions options,
    TimeProvider time,
    ILogger<GenerationRunner> logger
)
{
    /// <summary>Sets that can wait for the store. Beyond this the encoder is blocked, and the generation soon given up.</summary>
    private const int MaxWaiting = 6;

    /// <returns>True if the input ended and everything is published, false if this worker no longer holds the session.</returns>
    public async Task<bool> RunAsync(
        Generation generation,
        string folder,
        EncoderQueue input,
        InputRecorder recorder,
        EncoderProgress progress,
        CancellationToken ct
    )
    {
        var firstAt = time.GetTimestamp();
        if (await publisher.StartAsync(generation, firstAt, ct) is not { } origin)
        {
            return false;
        }
        var work = FfmpegRunner.CreateWorkDir(folder);
        var probed = await new InputProbe(ffmpeg, time).ProbeAsync(input, work, ct);
        var plan = LivePlan.Of(probed, options.LivePreset, slots.LivePixelsPerSecond);
        progress.Plan = plan;
        Log.Planned(
            logger,
            generation.Session.StreamId,
            plan.Picture.Width,
            plan.Picture.Height,
            plan.Rate.PerSecond,
            plan.HasAudio,
            string.Join(' ', plan.Renditions.Select(each => each.Name))
        );

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var sets = Channel.CreateBounded<CutSegment[]>(MaxWaiting);
        LiveEncoder encoder = new(ffmpeg, plan, work, TimeSpan.FromHours(options.LiveHoursMost + 1), progress);
        var encoding = encoder.RunAsync(input, origin.MediaMilliseconds, sets.Writer, stop.Token);
        try
        {
            return await publisher.PublishAllAsync(generation, plan, origin, sets.Reader, recorder, ct);
        }
        finally
        {
            await stop.CancelAsync();
            await encoding;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "Live stream {StreamId}: {Width}x{Height} at {Rate:0.###} frames per second, audio: {HasAudio}, encoded as {Ladder}"
        )]
        public static partial void Planned(
            ILogger logger,
            string streamId,
            int width,
            int height,
            double rate,
            bool hasAudio,
            string ladder
        );
    }
}
