using System.Threading.Channels;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Live.Matroska;

namespace VideoPlatform.Media.Live;

/// <summary>Feeds a generation's bytes to ffmpeg, whose output goes to <see cref="SegmentCutter"/>.</summary>
internal sealed class LiveEncoder(FfmpegRunner ffmpeg, LivePlan plan, string workDir, TimeSpan atMost)
{
    /// <summary>The end of ffmpeg's error messages, once it has exited.</summary>
    public string? Messages { get; private set; }

    /// <param name="sets">Receives the segments, and then the end or the failure. This method does not throw.</param>
    public async Task RunAsync(EncoderQueue input, long originMilliseconds, ChannelWriter<CutSegment[]> sets, CancellationToken ct)
    {
        try
        {
            await ColourFilters.PrepareAsync(plan.Picture, workDir, ct);
            var source = LiveArguments.Input("pipe:0", "pipe", plan.InputFormat, plan.Threads);
            FfmpegPipeCommand command = new()
            {
                Arguments = LiveArguments.Encoder(plan, source, "pipe:1", dropsCaptions: input.Captions is not null),
                WorkDir = workDir,
                AtMost = atMost,
            };
            await using var process = await ffmpeg.StartAsync(command, ct);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
            var feeding = FeedAsync(input, process.Input, stop.Token);
            try
            {
                await foreach (var set in SegmentCutter.CutAsync(process.Output, plan, input.Captions, originMilliseconds, ct))
                {
                    await sets.WriteAsync(set, ct);
                    input.EncodedSeconds += set[0].Seconds;
                }

                (var code, Messages) = await process.ExitAsync(ct);
                sets.Complete(code == 0 ? null : new IOException($"The encoder ended with code {code}. {Messages}"));
            }
            finally
            {
                await stop.CancelAsync();
                await feeding.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // the exit code says why the pipe was closed
            }
        }
        catch (Exception exception)
        {
            var isUnreadable = exception is IndexOutOfRangeException or ArgumentOutOfRangeException or OverflowException;
            sets.TryComplete(isUnreadable ? new InvalidDataException("The encoder's output cannot be read.", exception) : exception);
        }
    }

    private static async Task FeedAsync(EncoderQueue input, Stream pipe, CancellationToken ct)
    {
        Av1Remuxer remuxer = new();
        while (await input.NextAsync(ct) is { } bytes)
        {
            await pipe.WriteAsync(remuxer.Add(bytes), ct);
            await pipe.FlushAsync(ct);
        }

        await pipe.WriteAsync(remuxer.Complete(), ct);
        pipe.Close();
    }
}
