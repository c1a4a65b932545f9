using Lifecycle.Store.Workers;
using Processing.Worker.Slides;
using Processing.Worker.Tasks;

namespace Processing.Worker.Pool;

/// <summary>
/// Fills this worker's free slots with tasks. It claims until nothing is runnable, then waits for a permit, for the next task's due time or
/// for the next poll. Postgres decides the order; a permit only shortens the wait.
/// </summary>
public sealed partial class WorkLoop(
    TaskQueue queue,
    TaskRunner runner,
    WorkerIdentity identity,
    WorkerRegistry registry,
    WorkNotifications notifications,
    PoolSlots slots,
    PollPace pace,
    WorkerFitness fitness,
    TesseractCheck tesseract,
    TranscoderOptions transcoder,
    TimeProvider time,
    ILogger<WorkLoop> logger
) : BackgroundService
{
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan _leaveWithin = TimeSpan.FromSeconds(3);

    /// <summary>How often a full worker looks for a task that a viewer waits for.</summary>
    private static readonly TimeSpan _awaitedPoll = TimeSpan.FromMilliseconds(200);

    private readonly List<Task> _running = [];

    /// <summary>The last run of each kind that began without a free slot (ADR 54).</summary>
    private readonly Dictionary<TaskKind, Task> _extra = new()
    {
        [TaskKind.Chunk] = Task.CompletedTask,
        [TaskKind.Audio] = Task.CompletedTask,
    };

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var beating = BeatAsync(stoppingToken);
        try
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                await StepAsync(stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // Stopping: the running tasks are cancelled by the same token and released.
        }

        await Task.WhenAll(_running);
        await beating;
        await LeaveAsync();
    }

    /// <summary>
    /// Must follow the last heartbeat, which would write the row again. If it fails, the worker is shown as OFFLINE until the registry
    /// deletes the row.
    /// </summary>
    private async Task LeaveAsync()
    {
        using CancellationTokenSource within = new(_leaveWithin, time);
        try
        {
            if (identity.LastId is { } id)
            {
                await registry.LeaveAsync(id, identity.Instance, within.Token);
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            Log.NotLeft(logger, exception.Message);
        }
    }

    private async Task StepAsync(CancellationToken ct)
    {
        _running.RemoveAll(run => run.IsCompleted);
        var (changed, news) = (slots.Changed, pace.Change); // read before the count and the claim, so that no change is missed
        var free = slots.FreeForTasks;
        ClaimRoom room = new(free, slots.Total, transcoder.MaxConcurrent)
        {
            Encoders = [.. fitness.AllEncoders, .. tesseract.Capabilities],
            FreeForIdleWork = slots.FreeForIdleWork,
            Extra = slots.AllowsExtra ? [.. _extra.Where(run => run.Value.IsCompleted).Select(run => run.Key)] : [],
        };
        if (free <= 0)
        {
            notifications.SetFull(true);
            if (
                fitness.Fault is null
                && room.Extra.Count > 0
                && await IsAnyAwaitedAsync(ct)
                && await ClaimAsync(room, ct) is { Task: { } awaited }
            )
            {
                Start(awaited, free, ct);
                return;
            }

            await Task.WhenAny(changed, Task.Delay(_awaitedPoll, time, ct));
            return;
        }

        if (fitness.Fault is not null)
        {
            notifications.SetFull(true);
            await Task.Delay(_poll, time, ct); // the heartbeat repeats the check
            return;
        }

        notifications.SetFull(false);
        var claim = await ClaimAsync(room, ct);
        notifications.Claimed();
        if (claim.Task is { } task)
        {
            Start(task, free, ct);
            return;
        }

        var wait = pace.UntilNext(_poll * (1 + Random.Shared.NextDouble()));
        if (claim.NextDue is { } due && due - time.GetUtcNow() is var until && until < wait)
        {
            wait = TimeSpan.FromMilliseconds(Math.Max(until.TotalMilliseconds, 20));
        }

        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(ct);
        await Task.WhenAny(notifications.WaitAsync(wait, waiting.Token), changed, news);
        await waiting.CancelAsync(); // an abandoned wait would consume the next permit
    }

    private void Start(ClaimedTask task, int free, CancellationToken ct)
    {
        var held = task.Job.IsIdle ? slots.BeginIdleWork(task.Slots, ct) : slots.Begin(task.Slots, task.Priority, ct);
        _running.Add(PoolSlots.Run(held, slot => runner.RunAsync(task, slot.Stop)));
        if (task.Slots > free)
        {
            _extra[task.Kind] = _running[^1];
        }
    }

    private async Task<bool> IsAnyAwaitedAsync(CancellationToken ct)
    {
        try
        {
            return await queue.IsAnyAwaitedAsync(ct);
        }
        catch (Exception exception) when (exception is System.Data.Common.DbException || Outages.IsOutage(exception))
        {
            return false; // heartbeats and claims report it
        }
    }

    private async Task<ClaimResult> ClaimAsync(ClaimRoom room, CancellationToken ct)
    {
        try
        {
            // A claim that finds nothing takes several statements.
            if (!pace.IsQuiet || await queue.HasWorkAsync(ct))
            {
                return await queue.ClaimAsync(await identity.GetAsync(ct), room, ct);
            }
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            Log.ClaimFailed(logger, exception.Message);
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            Log.ClaimBroken(logger, exception);
        }

        return new(null, null);
    }

    private async Task BeatAsync(CancellationToken ct)
    {
        try
        {
            while (true)
            {
                var began = time.GetTimestamp();
                await BeatOnceAsync(ct);
                await pace.WaitAsync(began, WorkerRegistry.HeartbeatInterval, WorkerRegistry.HeartbeatInterval, ct);
            }
        }
        catch (OperationCanceledException)
        {
            // Stopping.
        }
    }

    private async Task BeatOnceAsync(CancellationToken ct)
    {
        try
        {
            if (await fitness.CheckIfOldAsync(ct) is not { } fault)
            {
                await identity.BeatAsync(new(slots.Total, slots.Busy, fitness.Encoders, slots.LivePixelsPerSecond), ct);
            }
            else if (fault.IsDefect)
            {
                await registry.RecordFaultAsync(fault.Reason, ct);
            }
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            Log.BeatFailed(logger, exception.Message);
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            Log.BeatBroken(logger, exception);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Tasks cannot be claimed: {Reason}")]
        public static partial void ClaimFailed(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "Claiming a task failed unexpectedly")]
        public static partial void ClaimBroken(ILogger logger, Exception exception);

        [LoggerMessage(LogLevel.Warning, "The worker's heartbeat failed: {Reason}")]
        public static partial void BeatFailed(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "The worker's heartbeat failed unexpectedly")]
        public static partial void BeatBroken(ILogger logger, Exception exception);

        [LoggerMessage(LogLevel.Warning, "The worker could not be removed from the registry: {Reason}")]
        public static partial void NotLeft(ILogger logger, string reason);
    }
}
