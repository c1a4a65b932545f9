using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace VideoPlatform.Data;

/// <summary>
/// Runs the rows of a table when they are due (ADR 80). One loop claims them and records their outcomes; the attempts run concurrently. A
/// claim is a lease: if a replica dies or is suspended for too long, another one repeats its attempts.
/// </summary>
/// <param name="name">Of one row, in logs.</param>
/// <param name="signal">Set when a row has become due. Without it, the next poll finds the row.</param>
public abstract partial class DueWork<T>(string name, PollPace pace, TimeProvider time, ILogger logger, Signal? signal = null)
    : BackgroundService,
        IRepeatedPass
    where T : IDueItem
{
    private static readonly TimeSpan _recordWithin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _cancelWithin = TimeSpan.FromSeconds(1);

    private readonly Signal _signal = signal ?? new();

    protected TimeProvider Time => time;

    protected ILogger Logger => logger;

    /// <summary>The attempts that one replica makes at a time. With 0, it makes none.</summary>
    protected abstract int Slots { get; }

    protected virtual TimeSpan Poll => TimeSpan.FromSeconds(2);

    /// <summary>The time for running attempts to end at shutdown. The others are cancelled and released.</summary>
    protected virtual TimeSpan FinishWithin => TimeSpan.Zero;

    protected virtual LogLevel FailureLevel => LogLevel.Warning;

    /// <summary>The reason that an exception becomes. Its message could reveal too much.</summary>
    protected virtual string UnexpectedFailure => "It could not be sent.";

    /// <summary>Runs what is due, until nothing is.</summary>
    public async Task PassAsync(CancellationToken ct)
    {
        List<Run> runs = [];
        do
        {
            await Task.WhenAll(runs.Select(run => run.Task));
            await RecordEndedAsync(runs, ct);
            await StartDueAsync(runs, ct, ct);
        } while (runs.Count > 0);
    }

    protected static TimeSpan Doubling(int attempt, double firstSeconds, double maxSeconds) =>
        TimeSpan.FromSeconds(Math.Min(firstSeconds * Math.Pow(2, attempt - 1), maxSeconds));

    /// <returns>The delay after a failed attempt, or <see langword="null"/> if that was the last.</returns>
    protected abstract TimeSpan? DelayAfter(int attempt);

    /// <summary>Leases up to <paramref name="free"/> due rows, and counts an attempt for each.</summary>
    protected abstract Task<IReadOnlyList<T>> ClaimAsync(IEnumerable<T> running, int free, CancellationToken ct);

    /// <param name="claimedAt">A timestamp from before the lease began.</param>
    protected abstract Task<AttemptOutcome> AttemptAsync(T item, long claimedAt, CancellationToken ct);

    /// <summary>Stores outcomes, except those of lost leases. After an outage it gets the same ones again.</summary>
    protected abstract Task RecordAsync(IReadOnlyList<(T Item, AttemptOutcome Outcome)> ended, CancellationToken ct);

    /// <summary>Ends a lease without spending the attempt. By default the lease expires instead.</summary>
    protected virtual Task ReleaseAsync(T item, TimeSpan delay, CancellationToken ct) => Task.CompletedTask;

    /// <summary>Whether polls keep their interval although nothing happens on the platform.</summary>
    protected virtual Task<bool> KeepsPollingAsync(CancellationToken ct) => Task.FromResult(true);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        List<Run> runs = [];
        using CancellationTokenSource abort = new();
        while (Slots > 0 && !stoppingToken.IsCancellationRequested)
        {
            var change = pace.Change;
            var wait = await StepAsync(runs, abort.Token, stoppingToken);
            using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
            Task signalled = _signal.WaitAsync(wait, waiting.Token);
            await Task.WhenAny(signalled, wait > Poll ? change : signalled);
            await waiting.CancelAsync();
            await signalled.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        var all = Task.WhenAll(runs.Select(run => run.Task));
        await Task.WhenAny(all, Task.Delay(FinishWithin, time, CancellationToken.None));
        await abort.CancelAsync();
        // An attempt that cannot be cancelled must not hold up the others' outcomes.
        await Task.WhenAny(all, Task.Delay(_cancelWithin, time, CancellationToken.None));
        await RecordAtShutdownAsync(runs);
        await all;
        await RecordAtShutdownAsync(runs);
    }

    private async Task RecordAtShutdownAsync(List<Run> runs)
    {
        try
        {
            using CancellationTokenSource within = new(_recordWithin, time);
            await RecordEndedAsync(runs, within.Token);
        }
        catch (Exception exception)
        {
            Log.NotRecorded(logger, name, exception.Message);
        }
    }

    /// <returns>The time until the next step, unless a signal comes first.</returns>
    private async Task<TimeSpan> StepAsync(List<Run> runs, CancellationToken abort, CancellationToken ct)
    {
        try
        {
            await RecordEndedAsync(runs, ct);
            await StartDueAsync(runs, abort, ct);
            return pace.IsQuiet && await KeepsPollingAsync(ct) ? pace.UntilMultiple(Poll) : pace.UntilNext(Poll);
        }
        catch (Exception exception) when (ct.IsCancellationRequested || Outages.IsOutage(exception))
        {
            Log.Waiting(logger, ct.IsCancellationRequested ? LogLevel.Debug : LogLevel.Warning, name, exception.Message);
        }
        catch (Exception exception)
        {
            Log.StepFailed(logger, exception, name);
        }

        return Poll;
    }

    /// <summary>Repeats until nothing is due or all slots are in use, because one claim can read only part of what is due.</summary>
    private async Task StartDueAsync(List<Run> runs, CancellationToken abort, CancellationToken ct)
    {
        while (
            runs.Count < Slots
            && time.GetTimestamp() is var claimedAt
            && await ClaimAsync(runs.Select(run => run.Item), Slots - runs.Count, ct) is [_, ..] claimed
        )
        {
            foreach (var run in claimed.Select(item => new Run(item)))
            {
                runs.Add(run);
                run.Task = RunAsync(run, claimedAt, abort);
            }
        }
    }

    private async Task RunAsync(Run run, long claimedAt, CancellationToken ct)
    {
        var (item, outcome) = (run.Item, new AttemptOutcome(AttemptEnd.Released));
        try
        {
            outcome = await AttemptAsync(item, claimedAt, ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // Shutdown.
        }
        catch (NpgsqlException exception) when (Outages.IsOutage(exception))
        {
            Log.Waiting(logger, LogLevel.Warning, name, exception.Message); // no fault of the receiver
        }
        catch (Exception exception)
        {
            Log.Broke(logger, exception, name, item.LogName);
            outcome = new(AttemptEnd.Retry, UnexpectedFailure) { Took = time.GetElapsedTime(claimedAt) };
        }

        if (outcome.End == AttemptEnd.Retry)
        {
            outcome = DelayAfter(item.Attempt) is { } delay
                ? outcome with
                {
                    Delay = delay > outcome.Delay ? delay : outcome.Delay,
                }
                : outcome with
                {
                    End = AttemptEnd.GivenUp,
                    Delay = TimeSpan.Zero,
                };
        }

        if (outcome.Reason is { } reason)
        {
            Log.Failed(logger, FailureLevel, name, item.LogName, item.Attempt, outcome.End, reason);
        }

        run.Outcome = outcome;
        _signal.Set(); // to record the outcome and reuse the slot
    }

    /// <summary>While the database is unavailable, outcomes stay in memory and keep their slots.</summary>
    private async Task RecordEndedAsync(List<Run> runs, CancellationToken ct)
    {
        var ended = runs.FindAll(run => run.Outcome is not null);
        try
        {
            if (ended.FindAll(run => run.Outcome!.End != AttemptEnd.Released) is [_, ..] tried)
            {
                await RecordAsync(tried.ConvertAll(run => (run.Item, run.Outcome!)), ct);
                runs.RemoveAll(tried.Contains);
            }

            foreach (var run in ended.Where(run => run.Outcome!.End == AttemptEnd.Released))
            {
                await ReleaseAsync(run.Item, run.Outcome!.Delay, ct);
            }
        }
        catch (Exception exception) when (exception is not OperationCanceledException && !Outages.IsOutage(exception))
        {
            runs.RemoveAll(ended.Contains); // recording would never succeed; their leases expire and they are run again
            throw;
        }

        runs.RemoveAll(ended.Contains);
    }

    private sealed class Run(T item)
    {
        public T Item => item;

        public Task Task { get; set; } = Task.CompletedTask;

        /// <summary>Null while it runs. The signal that follows it makes it visible to the loop.</summary>
        public AttemptOutcome? Outcome { get; set; }
    }

    private static partial class Log
    {
        [LoggerMessage("{Work} {Id} failed in attempt {Attempt} ({End}): {Reason}")]
        public static partial void Failed(
            ILogger logger,
            LogLevel level,
            string work,
            string id,
            int attempt,
            AttemptEnd end,
            string reason
        );

        [LoggerMessage(LogLevel.Error, "{Work} {Id} failed unexpectedly")]
        public static partial void Broke(ILogger logger, Exception exception, string work, string id);

        [LoggerMessage("{Work}: the database is unavailable, and claims will be retried: {Reason}")]
        public static partial void Waiting(ILogger logger, LogLevel level, string work, string reason);

        [LoggerMessage(LogLevel.Error, "{Work}: claiming or recording failed and will be retried")]
        public static partial void StepFailed(ILogger logger, Exception exception, string work);

        [LoggerMessage(LogLevel.Warning, "{Work}: outcomes were not recorded at shutdown, so these attempts will be repeated: {Reason}")]
        public static partial void NotRecorded(ILogger logger, string work, string reason);
    }
}
