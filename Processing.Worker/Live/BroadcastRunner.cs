using Lifecycle.Store.Live;
using Microsoft.Extensions.Options;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;

namespace Processing.Worker.Live;

/// <summary>Encodes a claimed live session, connection after connection, until it is over or lost or the worker stops.</summary>
internal sealed partial class BroadcastRunner(
    LiveSessionQueue queue,
    ConnectionRunner connections,
    PlayKeys keys,
    ScratchSpace scratch,
    LiveMetrics metrics,
    IOptions<StreamOptions> streams,
    WorkerOptions options,
    TimeProvider time,
    ILogger<BroadcastRunner> logger
)
{
    /// <summary>Limit for an unstable input, which then has to wait: each generation costs two processes and a discontinuity.</summary>
    private const int MaxGenerationsPerMinute = 12;

    private static readonly TimeSpan _refusedRest = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _giveBackWithin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan _failedRest = TimeSpan.FromSeconds(5);

    public async Task RunAsync(ClaimedSession session, LiveSlot slot, long claimed, CancellationToken stopping)
    {
        Log.Began(logger, session.StreamId, session.LeaseToken, session.WasSeen);
        metrics.Began();
        using Broadcast broadcast = new(session, slot, queue, streams.Value, options, time);
        var rest = TimeSpan.Zero;
        await using var lease = SessionLease.Keep(session.StreamId, claimed, broadcast.BeatAsync, time, logger);
        try
        {
            using var folder = scratch.Create(session.LeaseToken);
            using var over = CancellationTokenSource.CreateLinkedTokenSource(lease.Held, broadcast.Over);
            await RunAsync(broadcast, folder.Path, stopping, over.Token);
        }
        catch (OperationCanceledException)
        {
            // The broadcast is over, the session is lost or the worker stops; distinguished below.
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            Log.Failed(logger, exception, session.StreamId);
            rest = _failedRest;
            broadcast.Flushed();
        }

        var lost = lease.Held.IsCancellationRequested && !broadcast.Over.IsCancellationRequested;
        metrics.Ended(lost);
        if (!lost && !broadcast.Over.IsCancellationRequested)
        {
            await GiveBackAsync(broadcast, rest);
        }

        Log.Ended(
            logger,
            session.StreamId,
            broadcast.Over.IsCancellationRequested ? "the broadcast is over"
                : lost ? "the session ended or another worker holds it"
                : "the session was released"
        );
    }

    private async Task RunAsync(Broadcast broadcast, string folder, CancellationToken stopping, CancellationToken over)
    {
        var session = broadcast.Session;
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, over);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(stopping, broadcast.Ending);
        var ring = InputRing.Of(session, streams.Value);
        Queue<long> begun = [];
        while (!ending.IsCancellationRequested)
        {
            if (broadcast.Ending.IsCancellationRequested)
            {
                await Task.Delay(_refusedRest, time, ending.Token); // the next heartbeat completes the stream
                continue;
            }

            var ingest = broadcast.Ingest.BeginConnection();
            // What a backup has received meanwhile is already in the recording.
            var url = ring.Current ?? keys.PullUrlOf(session.StreamId, ingest) + (ring.IsPushed ? "&backlog=1" : "");
            var (end, detail) = await connections.RunAsync(broadcast, url, ring.Patience, folder, stop.Token, over);
            broadcast.Flushed();
            if (
                end is GenerationEnd.InputRefused or GenerationEnd.InputTooFast
                && await StoreRetry.UntilDoneAsync(
                    within => queue.RefuseInputAsync(session, detail, ring.IsPushed, within),
                    time,
                    ending.Token
                )
            )
            {
                return; // the next push makes the session claimable again
            }

            var rest = end switch
            {
                GenerationEnd.NoInput => ring.GaveNothing(),
                GenerationEnd.StoreRefused => _refusedRest,
                GenerationEnd.InputRefused or GenerationEnd.InputTooFast or GenerationEnd.EncoderFailed => _refusedRest
                    + ring.GaveNothing(),
                _ => TimeSpan.Zero,
            };
            if (end != GenerationEnd.NoInput)
            {
                ring.Gave();
                begun.Enqueue(time.GetTimestamp());
                rest = rest > RestOf(begun) ? rest : RestOf(begun);
            }

            // The delay for an ingest that has died must not keep the broadcaster waiting at the next one.
            var moved = end == GenerationEnd.NoInput ? broadcast.Ingest.Moved : CancellationToken.None;
            using var resting = CancellationTokenSource.CreateLinkedTokenSource(ending.Token, moved);
            await Task.Delay(rest, time, resting.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private TimeSpan RestOf(Queue<long> begun)
    {
        while (begun.TryPeek(out var first) && time.GetElapsedTime(first) > TimeSpan.FromMinutes(1))
        {
            begun.Dequeue();
        }

        return begun.Count < MaxGenerationsPerMinute ? TimeSpan.Zero : TimeSpan.FromMinutes(1) - time.GetElapsedTime(begun.Peek());
    }

    /// <summary>Releases the session, so that another worker can claim it before the lease expires.</summary>
    private async Task GiveBackAsync(Broadcast broadcast, TimeSpan rest)
    {
        using CancellationTokenSource within = new(_giveBackWithin, time);
        try
        {
            // Only a heartbeat can end a broadcast, and a session that fails immediately on every worker would never send one.
            if (rest > TimeSpan.Zero && !await broadcast.BeatAsync(within.Token))
            {
                return;
            }

            await queue.GiveBackAsync(broadcast.Session, rest, within.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            Log.NotGivenBack(logger, broadcast.Session.StreamId, exception.Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "Live stream {StreamId}: encoding started under lease {LeaseToken}, input received before: {WasSeen}"
        )]
        public static partial void Began(ILogger logger, string streamId, long leaseToken, bool wasSeen);

        [LoggerMessage(LogLevel.Information, "Live stream {StreamId}: encoding stopped on this worker: {Why}")]
        public static partial void Ended(ILogger logger, string streamId, string why);

        [LoggerMessage(LogLevel.Error, "Live stream {StreamId}: encoding failed unexpectedly; the session was released to another worker")]
        public static partial void Failed(ILogger logger, Exception exception, string streamId);

        [LoggerMessage(LogLevel.Warning, "Live stream {StreamId}: the session could not be released, its lease will expire: {Reason}")]
        public static partial void NotGivenBack(ILogger logger, string streamId, string reason);
    }
}
