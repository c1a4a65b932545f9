using System.Threading.Channels;
using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>Plans a generation, and connects its encoder to the publisher.</summary>
internal sealed partial class GenerationRunner(
    FfmpegRunner ffmpeg,
    SegmentPublisher publisher,
    LiveSegments segments,
    PoolSlots slots,
    WorkerOptions options,
    TimeProvider time,
    ILogger<GenerationRunner> logger
)
{
    /// <summary>Media that can wait for the store. Beyond this the encoder is blocked, and the generation soon given up.</summary>
    private const double MaxWaitingSeconds = 12;

    public async Task<LivePlan> ProbeAsync(ClaimedSession session, EncoderQueue input, string work, CancellationToken ct) =>
        LivePlan.Of(await new InputProbe(ffmpeg, time).ProbeAsync(input, work, ct)) with
        {
            IsLowLatency = session.IsLowLatency,
            AllowsPassthrough = session.AllowsPassthrough,
            Threads = session.Slots,
        };

    public Task<LivePlan> PlanAsync(LivePlan probed, EncoderQueue input, int cutbacks, CancellationToken ct) =>
        Passthrough.PlanAsync(probed, input, new(options.LivePreset, probed.Threads * slots.LivePixelsPerSecond, cutbacks), ct);

    public Task ConfirmAsync(ClaimedSession session, CancellationToken ct) =>
        StoreRetry.UntilDoneAsync(within => segments.ConfirmAsync(session, within), time, ct);

    /// <returns>True if the input ended and everything is published, false if this worker no longer holds the session.</returns>
    public async Task<bool> RunAsync(
        Generation generation,
        LivePlan plan,
        string work,
        EncoderQueue input,
        InputRecorder recorder,
        CancellationToken ct
    )
    {
        if (await publisher.CloseOpenSegmentAsync(generation, ct) is not { } start)
        {
            return false;
        }

        var origin = start with { Now = start.Now - input.Age };
        Log.Planned(
            logger,
            generation.Session.StreamId,
            plan.Picture.Width,
            plan.Picture.Height,
            plan.Rate.PerSecond,
            plan.HasAudio,
            string.Join(' ', plan.Renditions.Select(each => each.IsCopied ? $"{each.Name} (passed through)" : each.Name))
        );

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var sets = Channel.CreateBounded<CutSegment[]>((int)(MaxWaitingSeconds / (plan.IsLowLatency ? LowLatency.PartSeconds : 2)));
        LiveEncoder encoder = new(ffmpeg, plan, work, TimeSpan.FromHours(options.LiveHoursMost + 1));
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
