using Lifecycle.Contracts.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>Sends due deliveries, limited overall, per account and per webhook. A repeated delivery has the same id.</summary>
public sealed partial class WebhookDispatcher(
    DeliveryQueue queue,
    WebhookSender sender,
    WebhookSignal signal,
    PollPace pace,
    FaultPoints faults,
    IOptions<WebhookOptions> options,
    WebhookMetrics metrics,
    TimeProvider time,
    ILogger<WebhookDispatcher> logger
) : DueWork<ClaimedDelivery>("Webhook delivery", pace, time, logger, signal)
{
    /// <summary>How much longer than the timeout a lease lasts, for the wait before sending and for recording the outcome.</summary>
    private static readonly TimeSpan _margin = TimeSpan.FromSeconds(15);

    /// <summary>Upper bound for a receiver's Retry-After.</summary>
    private static readonly TimeSpan _maxRetryAfter = TimeSpan.FromHours(12);

    protected override int Slots => options.Value.MaxConcurrent;

    /// <summary>For deliveries without a signal: retries, and those that other processes created.</summary>
    protected override TimeSpan Poll => TimeSpan.FromSeconds(1);

    protected override TimeSpan FinishWithin => TimeSpan.FromSeconds(3);

    protected override LogLevel FailureLevel => LogLevel.Information;

    protected override string UnexpectedFailure => "The delivery could not be sent.";

    /// <summary>Changes a delay by up to 10 % either way, so that deliveries that failed together are not retried together.</summary>
    protected override TimeSpan? DelayAfter(int attempt) => options.Value.DelayAfter(attempt) * (0.9 + (Random.Shared.NextDouble() / 5));

    /// <summary>Retries become due without a change on the platform.</summary>
    protected override Task<bool> KeepsPollingAsync(CancellationToken ct) => queue.HasPendingAsync(ct);

    protected override Task<IReadOnlyList<ClaimedDelivery>> ClaimAsync(
        IEnumerable<ClaimedDelivery> running,
        int free,
        CancellationToken ct
    ) =>
        queue.ClaimAsync(
            running.CountBy(delivery => delivery.WebhookId).ToDictionary(),
            options.Value.MaxConcurrentPerWebhook,
            options.Value.MaxConcurrentPerOwner,
            free,
            options.Value.Timeout + _margin,
            ct
        );

    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedDelivery item, long claimedAt, CancellationToken ct)
    {
        await faults.PassAsync(FaultPoint.WebhookBeforeSend, ct);
        if (Time.GetElapsedTime(claimedAt) > _margin)
        {
            return new(AttemptEnd.Released); // the process was suspended, so the lease could expire before the response arrives
        }

        var result = await sender.SendAsync(item, ct);
        await faults.PassAsync(FaultPoint.WebhookAfterSend, ct);
        var end = result switch
        {
            { Error: null } => AttemptEnd.Done,
            { Status: Status410Gone } => AttemptEnd.GivenUp,
            _ => AttemptEnd.Retry,
        };
        var delay = result.RetryAfter > _maxRetryAfter ? _maxRetryAfter : result.RetryAfter ?? TimeSpan.Zero;
        return new(end, result.Error)
        {
            Delay = delay,
            Status = result.Status,
            Took = result.Took,
        };
    }

    protected override Task ReleaseAsync(ClaimedDelivery item, TimeSpan delay, CancellationToken ct) => queue.ReleaseAsync(item, ct);

    protected override async Task RecordAsync(IReadOnlyList<(ClaimedDelivery Item, AttemptOutcome Outcome)> ended, CancellationToken ct)
    {
        List<DeliveryOutcome> outcomes = [.. ended.Select(each => OutcomeOf(each.Item, each.Outcome))];
        var disabled = await queue.RecordAsync(outcomes, options.Value.DisablePolicy, ct);
        outcomes.ForEach(outcome => metrics.Attempted(outcome.Trigger.ToString().ToLowerInvariant(), outcome.LatencyMs));
        foreach (var webhook in disabled)
        {
            metrics.Disabled();
            Log.Disabled(Logger, webhook.Id, webhook.Reason);
        }
    }

    private static DeliveryOutcome OutcomeOf(ClaimedDelivery delivery, AttemptOutcome outcome)
    {
        var trigger = outcome switch
        {
            { End: AttemptEnd.Done } => DeliveryTrigger.Accepted,
            { End: AttemptEnd.Retry } => DeliveryTrigger.Refused,
            { Status: Status410Gone } => DeliveryTrigger.ReceiverGone,
            _ => DeliveryTrigger.Exhausted,
        };
        return new(delivery, trigger, outcome.RetryAfter ?? default, outcome.Status, (int)outcome.Took.TotalMilliseconds, outcome.Reason);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Webhook {WebhookId} was disabled: {Reason}")]
        public static partial void Disabled(ILogger logger, Guid webhookId, string reason);
    }
}
