using Lifecycle.Store.Live;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>
/// Runs a connection to its end. In parallel, it records the input, encodes each generation and publishes the segments. When the input
/// ends, the remaining media is flushed within a timeout.
/// </summary>
internal sealed partial class ConnectionRunner(
    FfmpegRunner ffmpeg,
    FfmpegCheck check,
    GenerationRunner runner,
    ObjectStore objects,
    LiveSegments segments,
    LiveMetrics metrics,
    WorkerOptions options,
    TimeProvider time,
    ILogger<ConnectionRunner> logger
)
{
    private const int BufferBytes = 64 << 10;

    private static readonly TimeSpan _flushWithin = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan _usualFlush = TimeSpan.FromSeconds(3);

    /// <param name="url">The input's URL. It can contain a key and is never logged.</param>
    /// <param name="patience">Timeout for the first bytes.</param>
    /// <param name="folder">Scratch folder of the session.</param>
    /// <param name="stop">Ends the input. Media received before is still encoded.</param>
    /// <param name="held">The lease. When it is lost, everything stops.</param>
    public async Task<(GenerationEnd Why, string Detail)> RunAsync(
        Broadcast broadcast,
        string url,
        TimeSpan patience,
        string folder,
        CancellationToken stop,
        CancellationToken held
    )
    {
        var build = await check.Build!.ChoosePullerAsync(ffmpeg, url, folder, held); // nothing is claimed before a build has passed
        if (build.RefusalOf(url) is { } refusal)
        {
            return (GenerationEnd.InputRefused, refusal);
        }

        await using var puller = await ffmpeg.StartAsync(
            new FfmpegPipeCommand
            {
                Tool = build.Tool,
                Arguments = LiveArguments.Puller(url, options.LiveCaFile),
                WorkDir = folder,
                SourcePath = options.LiveCaFile is { Length: > 0 } authorities ? authorities : null,
                HasNetwork = true,
                AtMost = TimeSpan.FromHours(options.LiveHoursMost + 1),
                Secret = url,
            },
            held
        );
        var buffer = new byte[BufferBytes];
        var bytes = await FirstAsync(puller, buffer, patience, broadcast, stop, held);
        if (bytes == 0)
        {
            return (
                held.IsCancellationRequested ? GenerationEnd.SessionOver
                : stop.IsCancellationRequested ? GenerationEnd.Stopped
                : GenerationEnd.NoInput,
                ""
            );
        }

        var begun = time.GetTimestamp();
        var first = broadcast.Next();
        var end = await RunAsync(broadcast, first, url, folder, puller, buffer, bytes, stop, held);
        metrics.GenerationEnded(end.Why);
        Log.Ended(logger, broadcast.Session.StreamId, first.Index, end.Why, time.GetElapsedTime(begun).TotalSeconds, end.Detail);
        return end;
    }

    /// <returns>The number of bytes read, or 0 if none arrived.</returns>
    private async Task<int> FirstAsync(
        FfmpegPipe puller,
        byte[] buffer,
        TimeSpan patience,
        Broadcast broadcast,
        CancellationToken stop,
        CancellationToken held
    )
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stop, held, broadcast.Ingest.Moved);
        waiting.CancelAfter(patience);
        try
        {
            var read = await puller.Output.ReadAsync(buffer, waiting.Token);
            if (read == 0)
            {
                var (code, messages) = await puller.ExitAsync(waiting.Token);
                Log.NoInput(logger, broadcast.Session.StreamId, code, messages);
            }

            return read;
        }
        catch (OperationCanceledException)
        {
            return 0;
        }
    }

    private async Task<(GenerationEnd Why, string Detail)> RunAsync(
        Broadcast broadcast,
        Generation first,
        string url,
        string folder,
        FfmpegPipe puller,
        byte[] buffer,
        int bytes,
        CancellationToken stop,
        CancellationToken held
    )
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop, held); // ends the input
        using var giveUp = CancellationTokenSource.CreateLinkedTokenSource(held); // ends the encoder as well
        GenerationQueue generations = new(time);
        InputFeed feed = new(url, generations);
        using InputRecorder recorder = new(first, objects, segments, time, held);
        EncoderSupervisor encoder = new(broadcast, generations, recorder, runner, folder, time, logger);
        broadcast.Report = () => feed.Report(encoder.Plan, encoder.IsOverloaded, time.GetUtcNow());
        InputConnection connection = new(broadcast, feed, recorder, time);

        var reading = connection.ReadAsync(puller.Output, buffer, bytes, ending.Token, held);
        var encoding = encoder.RunAsync(first, giveUp.Token);
        (GenerationEnd Why, string Detail) end;
        try
        {
            end = await connection.WatchAsync(reading, encoding, stop, held);
        }
        finally
        {
            await ending.CancelAsync();
        }

        var ended = time.GetTimestamp();
        giveUp.CancelAfter(_flushWithin);
        await puller.KillAsync(); // from now on the ingest keeps what arrives
        try
        {
            await Task.WhenAll(reading, encoding); // also waits for the encoder if the input was refused
        }
        catch (Exception exception)
            when (exception
                    is OperationCanceledException
                        or IOException
                        or InvalidDataException
                        or InputRefusedException
                        or MediaFailureException
            )
        {
            // WatchAsync has already found the reason for the end.
        }

        using var keep = held.Within(_flushWithin);
        if (encoding.IsCanceled && end.Why != GenerationEnd.InputRefused)
        {
            await encoder.KeepUnshownAsync(keep.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await recorder.CompleteAsync(keep.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var hasLeft = end.Why is GenerationEnd.InputEnded or GenerationEnd.InputStalled && time.GetElapsedTime(ended) < _usualFlush;
        if (!hasLeft && end.Why != GenerationEnd.InputRefused)
        {
            // The input was not read during the flush. That time must not count as the broadcaster's absence.
            broadcast.Seen();
        }

        return end;
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "Live stream {StreamId}: connection {Connection} ended, {End}, after {Seconds:0.0} s. {Detail}"
        )]
        public static partial void Ended(ILogger logger, string streamId, int connection, GenerationEnd end, double seconds, string detail);

        [LoggerMessage(LogLevel.Information, "Live stream {StreamId}: the input could not be opened, exit code {Code}: {Messages}")]
        public static partial void NoInput(ILogger logger, string streamId, int code, string messages);
    }
}
