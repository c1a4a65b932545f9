using static Lifecycle.Contracts.Live.WorkflowState;

namespace Live.Api.Orchestration;

/// <summary>
/// Runs the Stream orchestration API's StreamLifecycleOrchestrator: advances streams that have work to do, one transaction a step. Every
/// replica runs it each second, when a message wakes it, and after POST and PUT. Another run continues unfinished work.
/// </summary>
internal sealed partial class Orchestrator(
    WorkflowStore workflows,
    ProvisionSteps steps,
    PollPace pace,
    FaultPoints faults,
    OrchestrationMetrics metrics,
    IOptions<OrchestrationOptions> options,
    ILogger<Orchestrator> logger
)
{
    /// <summary>How often to search for streams that no message announced.</summary>
    public static readonly TimeSpan Poll = TimeSpan.FromSeconds(1);

    /// <summary>Attempts at a step that meets a transient failure. The last failure becomes its outcome.</summary>
    private const int Attempts = 5;

    /// <summary>Streams per query; after a full batch, the next query follows immediately.</summary>
    private const int Batch = 100;

    private readonly TimeSpan _confirmationWithin = TimeSpan.FromSeconds(options.Value.ConfirmationSeconds);

    /// <summary>Whether a workflow can become due before the next poll of an idle platform. Known from the last pass.</summary>
    public bool HasWorkSoon { get; private set; } = true;

    /// <summary>Advances all streams that have work to do.</summary>
    public async Task PassAsync(CancellationToken ct)
    {
        HasWorkSoon = !pace.IsQuiet || await workflows.IsAnyDueWithinAsync(2 * pace.Of(Poll), ct);
        if (!HasWorkSoon)
        {
            return;
        }

        IReadOnlyList<string> due;
        do
        {
            due = await workflows.DueAsync(_confirmationWithin, Batch, ct);
            foreach (var streamId in due)
            {
                await AdvanceAsync(streamId, ct);
            }
        } while (due.Count == Batch);
    }

    /// <summary>Runs a stream's steps until one waits. If a store is unavailable, a later run continues.</summary>
    public async Task AdvanceAsync(string streamId, CancellationToken ct)
    {
        using var scope = logger.BeginScope(new Dictionary<string, object> { ["StreamId"] = streamId });
        try
        {
            while (await StepAsync(streamId, hasThrown: false, ct))
            {
                // Run the next step.
            }
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            if (Outages.IsOutage(exception))
            {
                Log.Waiting(logger, streamId, exception.Message);
            }
            else
            {
                Log.StepBroke(logger, exception, streamId);
            }

            try
            {
                await StepAsync(streamId, hasThrown: true, ct);
            }
            catch (Exception again) when (!ct.IsCancellationRequested)
            {
                Log.Waiting(logger, streamId, again.Message); // spends no attempt while the database is unavailable
            }
        }
    }

    /// <param name="hasThrown">Whether the step has just thrown. It is then not run, but retried later, or fails after the last
    /// attempt.</param>
    /// <returns>Whether the workflow moved, so that the next step can run.</returns>
    private async Task<bool> StepAsync(string streamId, bool hasThrown, CancellationToken ct)
    {
        await using var transaction = await workflows.BeginAsync(ct);
        if (await WorkflowStore.TakeAsync(transaction, streamId, _confirmationWithin, ct) is not { } stream)
        {
            return false; // there is nothing to do now, or another replica does it
        }

        var state = stream.Stream.Workflow;
        var result = hasThrown ? StepResult.Retry($"{state} failed {Attempts} times.") : await steps.RunAsync(transaction, stream, ct);
        if (result is { Outcome: null, Until: null } && stream.Attempt >= Attempts)
        {
            result = new(state == AwaitLifecycleConfirmation ? StepOutcome.Failed : StepOutcome.Failure, result.Reason);
            if (hasThrown && state == HandleProvisionFailure)
            {
                await steps.FailAsync(transaction, stream, notifies: false, ct);
            }
        }

        if (result.Outcome is not { } outcome)
        {
            var backoff = TimeSpan.FromSeconds(1 << (stream.Attempt - 1)); // 1, 2, 4 and 8 s
            await (
                result.Until is { } until
                    ? WorkflowStore.WaitAsync(transaction, stream, until, ct)
                    : WorkflowStore.RetryAsync(transaction, stream, backoff, ct)
            );
            await transaction.CommitAsync(ct);
            if (result.Until is null && !hasThrown)
            {
                Log.Retries(logger, streamId, state, result.Reason, stream.Attempt);
            }

            return false;
        }

        var next = await WorkflowStore.MoveAsync(transaction, stream, outcome, result.Reason, ct);
        await faults.PassAsync(FaultPoint.StreamStepBeforeCommit, $"{state}", ct);
        await transaction.CommitAsync(ct);
        await faults.PassAsync(FaultPoint.StreamStepAfterCommit, $"{state}", ct);
        Log.Moved(logger, streamId, state, next);
        if (next == WorkflowSucceeded)
        {
            metrics.Succeeded(stream.Now - stream.AcceptedAt);
        }
        else if (next == WorkflowFailed)
        {
            metrics.Failed();
            Log.ProvisionFailed(logger, streamId, stream.Error ?? result.Reason);
        }

        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Stream {StreamId}: {State} -> {Next}")]
        public static partial void Moved(ILogger logger, string streamId, WorkflowState state, WorkflowState next);

        [LoggerMessage(LogLevel.Error, "Stream {StreamId} could not be provisioned: {Reason}")]
        public static partial void ProvisionFailed(ILogger logger, string streamId, string? reason);

        [LoggerMessage(LogLevel.Warning, "Stream {StreamId}: {State} failed in attempt {Attempt} and will be retried: {Reason}")]
        public static partial void Retries(ILogger logger, string streamId, WorkflowState state, string? reason, int attempt);

        [LoggerMessage(LogLevel.Warning, "Stream {StreamId} waits, because a store is unavailable: {Reason}")]
        public static partial void Waiting(ILogger logger, string streamId, string reason);

        [LoggerMessage(LogLevel.Error, "Stream {StreamId}: a workflow step failed unexpectedly")]
        public static partial void StepBroke(ILogger logger, Exception exception, string streamId);
    }
}
