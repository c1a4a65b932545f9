using System.Threading.Channels;
using Lifecycle.Store.Live;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Encoders;

namespace Processing.Worker.Live;

/// <summary>
/// Turns a generation's bytes into listed segments: probes the input, encodes it, cuts the output and publishes each finished set.
/// </summary>
internal sealed partial class LiveEncoder(
    FfmpegRunner ffmpeg,
    InputProbe probe,
    SegmentPublisher publisher,
    PoolSlots slots,
    WorkerOptions options,
    TimeProvider time,
    ILogger<LiveEncoder> logger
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
        List<byte[]> read = [];
        var plan = LivePlan.Of(await probe.ProbeAsync(input, read, work, ct), slots.LivePixelsPerSecond);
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

        await ColourFilters.PrepareAsync(plan.Picture, work, ct);
        await using var process = await ffmpeg.StartAsync(
            new FfmpegPipeCommand
            {
                Arguments = LiveArguments.Encoder(plan, options.LivePreset),
                WorkDir = work,
                AtMost = TimeSpan.FromHours(options.LiveHoursMost + 1),
            },
            ct
        );
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var sets = Channel.CreateBounded<IReadOnlyList<CutSegment>>(MaxWaiting);
        Task[] running = [FeedAsync(process, read, input, stop.Token), CutAsync(process, plan, origin, sets.Writer, progress, stop.Token)];
        try
        {
            var index = 0;
            await foreach (var set in sets.Reader.ReadAllAsync(ct))
            {
                await recorder.KeptAsync(ct); // so that the recording has everything that is listed
                if (!await publisher.PublishAsync(generation, plan, origin, set, index++, ct))
                {
                    return false;
                }
            }

            return true;
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // the channel passed on the cutter's error
        }
    }

    /// <summary>A closed pipe means that the encoder has ended; <see cref="CutAsync"/> reports why.</summary>
    private static async Task FeedAsync(FfmpegPipe process, List<byte[]> read, EncoderQueue input, CancellationToken ct)
    {
        try
        {
            foreach (var bytes in read)
            {
                await process.Input.WriteAsync(bytes, ct);
            }
            read.Clear();
            while (await input.NextAsync(ct) is { } bytes)
            {
                await process.Input.WriteAsync(bytes, ct);
                await process.Input.FlushAsync(ct);
            }

            process.Input.Close();
        }
        catch (IOException)
        {
            // See above.
        }
    }

    private static async Task CutAsync(
        FfmpegPipe process,
        LivePlan plan,
        GenerationStart origin,
        ChannelWriter<IReadOnlyList<CutSegment>> sets,
        EncoderProgress progress,
        CancellationToken ct
    )
    {
        try
        {
            LiveFragments output = new(process.Output);
            if (await output.ReadInitsAsync(ct) is { } inits)
            {
                if (inits.Count != plan.Renditions.Count + 1)
                {
                    throw new InvalidDataException($"The encoder wrote an unexpected number of tracks: {inits.Count}.");
                }
                SegmentCutter cutter = new(inits, plan.Rate, origin);
                while (await output.ReadAsync(ct) is var (track, samples))
                {
                    cutter.Add(track, samples);
                    while (cutter.Take() is { } set)
                    {
                        await sets.WriteAsync(set, ct);
                        progress.Made();
                    }
                }

                if (cutter.TakeRest() is { } rest)
                {
                    await sets.WriteAsync(rest, ct);
                }
            }

            var (code, messages) = await process.ExitAsync(ct);
            sets.Complete(code == 0 ? null : new IOException($"The encoder ended with code {code}. {messages}"));
        }
        catch (Exception exception)
        {
            sets.Complete(
                exception is IndexOutOfRangeException or ArgumentOutOfRangeException or OverflowException
                    ? new InvalidDataException("The encoder's output cannot be read.", exception)
                    : exception
            );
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
