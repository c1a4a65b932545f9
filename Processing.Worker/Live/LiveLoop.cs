using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;
using Lifecycle.Store.Workers;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;

namespace Processing.Worker.Live;

/// <summary>
/// Claims live sessions: broadcasts immediately, if necessary by preempting tasks, and recordings when a slot is free. A worker that would
/// preempt tasks or already encodes a stream waits a moment, so that idle workers claim first.
/// </summary>
internal sealed partial class LiveLoop(
    LiveSessionQueue queue,
    BroadcastRunner broadcasts,
    RecordingRunner recordings,
    PoolSlots slots,
    PollPace pace,
    WorkerFitness fitness,
    WorkerIdentity identity,
    WorkerOptions options,
    TimeProvider time,
    ILogger<LiveLoop> logger
) : BackgroundService
{
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan _idleFirst = TimeSpan.FromSeconds(1);

    /// <summary>Of all work that a broadcast can preempt, recordings are the most urgent.</summary>
    private const int RecordingPriority = 10;

    private readonly List<(string StreamId, Task Run)> _running = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            while (true)
            {
                var began = time.GetTimestamp();
                _running.RemoveAll(each => each.Run.IsCompleted);
                var hasSessions = await StepAsync(stoppingToken);
                await pace.WaitAsync(began, _poll, hasSessions ? _poll : pace.Of(_poll), stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // Stopping: the sessions are cancelled by the same token, list their last segments and are released.
        }

        await Task.WhenAll(_running.Select(each => each.Run));
    }

    /// <returns>False if there is no live session at all. Otherwise, one may have to be taken over at any time.</returns>
    private async Task<bool> StepAsync(CancellationToken ct)
    {
        try
        {
            if (!await queue.HasOpenAsync(ct))
            {
                slots.Keep(0);
                return false;
            }

            while (fitness.Fault is null && slots.FreeForLive > 0 && await ClaimAsync(ct))
            {
                // Claim the next one.
            }

            slots.Keep(slots.Free == 0 && slots.FreeForLive > 0 && await queue.IsRecordingDueAsync(ct) ? 1 : 0);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            Log.NoClaim(logger, exception.Message);
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            Log.ClaimBroken(logger, exception);
        }

        return true;
    }

    private async Task<bool> ClaimAsync(CancellationToken ct)
    {
        var begun = time.GetTimestamp();
        LiveRoom room = new(slots.FreeForLive, slots.Free, slots.IsIdle ? TimeSpan.Zero : _idleFirst)
        {
            Running = [.. _running.Select(each => each.StreamId)],
            Lease = SessionLease.Length(options),
        };
        if (await queue.ClaimAsync(await identity.GetAsync(ct), room, ct) is not { } session)
        {
            return false;
        }

        var run =
            session.State == LiveSessionState.Recording
                ? PoolSlots.Run(slots.Begin(1, RecordingPriority, ct), slot => recordings.RunAsync(session, begun, slot.Stop))
                : PoolSlots.Run(slots.ReserveForLive(session.Slots), slot => broadcasts.RunAsync(session, slot, begun, ct));
        _running.Add((session.StreamId, run));
        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Live sessions cannot be claimed: {Reason}")]
        public static partial void NoClaim(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "Claiming a live session failed unexpectedly")]
        public static partial void ClaimBroken(ILogger logger, Exception exception);
    }
}
