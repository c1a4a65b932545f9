using Lifecycle.Contracts.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>
/// Sends due deliveries. One loop claims them and records their outcomes, over one database connection. The sends run concurrently, limited
/// overall, per account and per webhook. A claim is a lease: if a replica dies or is suspended for too long, another one sends its
/// deliveries again under the same ids.
/// </summary>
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
) : BackgroundService
{
    /// <summary>Poll interval for deliveries without a signal: retries, and those that other processes created.</summary>
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(1);

    /// <summary>How much longer than the timeout a lease lasts, for the wait before sending and for recording the outcome.</summary>
    private static readonly TimeSpan _margin = TimeSpan.FromSeconds(15);

    /// <summary>Time for running sends to complete at shutdown. The others are cancelled and released.</summary>
    private static readonly TimeSpan _finishWithin = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan _giveBackWithin = TimeSpan.FromSeconds(2);

    /// <summary>Upper bound for a receiver's Retry-After.</summary>
    private static readonly TimeSpan _maxRetryAfter = TimeSpan.FromHours(12);

    private readonly CancellationTokenSource _abort = new();

    /// <summary>Deliveries that this replica has claimed and not yet recorded. Only the loop accesses them.</summary>
    private readonly Dictionary<ClaimedDelivery, Task<DeliveryOutcome?>> _sending = new(ReferenceEqualityComparer.Instance);

    public override void Dispose()
    {
        _abort.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                await signal.WaitAsync(await PassAsync(stoppingToken), stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // Shutdown.
        }

        await FinishAsync();
    }

    /// <returns>The time until the next pass, unless a signal comes first.</returns>
    private async Task<TimeSpan> PassAsync(CancellationToken ct)
    {
        try
        {
            await RecordAsync(ct);
            while (await ClaimAsync(ct) > 0)
            {
                // Repeat until nothing is due or all slots are in use, because one claim reads only part of the due deliveries.
            }

            // Retries become due without a change on the platform.
            return pace.IsQuiet && !await queue.HasPendingAsync(ct) ? pace.UntilNext(_poll) : _poll;
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            Log.Waiting(logger, exception.Message);
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            Log.PassFailed(logger, exception);
        }

        return _poll;
    }

    /// <returns>The number of deliveries that it started to send.</returns>
    private async Task<int> ClaimAsync(CancellationToken ct)
    {
        var free = options.Value.MaxConcurrent - _sending.Count;
        if (free <= 0)
        {
            return 0;
        }

        var claimedAt = time.GetTimestamp();
        var perWebhook = _sending.Keys.CountBy(delivery => delivery.WebhookId).ToDictionary();
        var claimed = await queue.ClaimAsync(
            perWebhook,
            options.Value.MaxConcurrentPerWebhook,
            options.Value.MaxConcurrentPerOwner,
            free,
            options.Value.Timeout + _margin,
            ct
        );
        foreach (var delivery in claimed)
        {
            _sending.Add(delivery, DeliverAsync(delivery, claimedAt, _abort.Token));
        }

        return claimed.Count;
    }

    /// <returns>The outcome, or <see langword="null"/> if the delivery was not sent or the send was cancelled.</returns>
    private async Task<DeliveryOutcome?> DeliverAsync(ClaimedDelivery delivery, long claimedAt, CancellationToken ct)
    {
        try
        {
            await faults.PassAsync(FaultPoint.WebhookBeforeSend, ct);
            if (time.GetElapsedTime(claimedAt) > _margin)
            {
                return null; // the process was suspended, so the lease could expire before the response arrives
            }

            var outcome = OutcomeOf(delivery, await sender.SendAsync(delivery, ct));
            await faults.PassAsync(FaultPoint.WebhookAfterSend, ct);
            return outcome;
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            return null;
        }
        catch (Exception exception)
        {
            Log.SendFailed(logger, exception, delivery.Id, delivery.WebhookId);
            return OutcomeOf(delivery, new(null, null, "The delivery could not be sent.", time.GetElapsedTime(claimedAt)));
        }
        finally
        {
            signal.Set(); // to record the outcome and reuse the slot
        }
    }

    private DeliveryOutcome OutcomeOf(ClaimedDelivery delivery, SendResult result)
    {
        var delay = options.Value.DelayAfter(delivery.Attempt);
        var trigger = result switch
        {
            { Error: null } => DeliveryTrigger.Accepted,
            { Status: Status410Gone } => DeliveryTrigger.ReceiverGone,
            _ => delay is null ? DeliveryTrigger.Exhausted : DeliveryTrigger.Refused,
        };
        var wait =
            trigger == DeliveryTrigger.Refused
                ? Max(Jitter(delay!.Value), Min(result.RetryAfter ?? TimeSpan.Zero, _maxRetryAfter))
                : TimeSpan.Zero;
        return new(delivery, trigger, wait, result.Status, (int)result.Took.TotalMilliseconds, result.Error);
    }

    /// <summary>Records the completed sends. While the database is unavailable they stay in memory and keep their slots.</summary>
    private async Task RecordAsync(CancellationToken ct)
    {
        List<ClaimedDelivery> ended = [.. _sending.Where(pair => pair.Value.IsCompleted).Select(pair => pair.Key)];
        List<DeliveryOutcome> outcomes = [.. (await Task.WhenAll(ended.Select(each => _sending[each]))).OfType<DeliveryOutcome>()];
        List<ClaimedDelivery> unsent = [.. ended.Except(outcomes.Select(outcome => outcome.Delivery))];
        try
        {
            await RecordAsync(outcomes, ct);
            Forget(outcomes.Select(outcome => outcome.Delivery));
            if (unsent.Count > 0)
            {
                await queue.ReleaseAsync(unsent, ct);
                Forget(unsent);
            }
        }
        catch (Exception exception) when (exception is not OperationCanceledException && !Outages.IsOutage(exception))
        {
            Forget(ended); // recording would never succeed; their leases expire and they are sent again
            throw;
        }
    }

    private async Task RecordAsync(List<DeliveryOutcome> outcomes, CancellationToken ct)
    {
        if (outcomes.Count == 0)
        {
            return;
        }

        var disabled = await queue.RecordAsync(outcomes, options.Value.DisablePolicy, ct);
        foreach (var outcome in outcomes)
        {
            metrics.Attempted(outcome.Trigger.ToString().ToLowerInvariant(), outcome.LatencyMs);
            if (outcome.Trigger != DeliveryTrigger.Accepted)
            {
                Log.NotAccepted(
                    logger,
                    outcome.Delivery.Event,
                    outcome.Delivery.Id,
                    outcome.Delivery.WebhookId,
                    outcome.Delivery.Attempt,
                    outcome.Error
                );
            }
        }

        foreach (var webhook in disabled)
        {
            metrics.Disabled();
            Log.Disabled(logger, webhook.Id, webhook.Reason);
        }
    }

    private void Forget(IEnumerable<ClaimedDelivery> deliveries)
    {
        foreach (var delivery in deliveries)
        {
            _sending.Remove(delivery);
        }
    }

    /// <summary>Shuts down: waits briefly for running sends, cancels the others, and records or releases all of them.</summary>
    private async Task FinishAsync()
    {
        var all = Task.WhenAll(_sending.Values);
        await Task.WhenAny(all, Task.Delay(_finishWithin, time, CancellationToken.None));
        await _abort.CancelAsync();
        await all;
        try
        {
            using CancellationTokenSource within = new(_giveBackWithin, time);
            await RecordAsync(within.Token);
        }
        catch (Exception exception)
        {
            Log.NotGivenBack(logger, exception.Message, _sending.Count);
        }
    }

    /// <summary>Changes a delay by up to 10 % either way, so that deliveries that failed together are not retried together.</summary>
    private static TimeSpan Jitter(TimeSpan delay) => delay * (0.9 + (Random.Shared.NextDouble() / 5));

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "{Event} {DeliveryId} was not accepted by webhook {WebhookId} in attempt {Attempt}: {Reason}")]
        public static partial void NotAccepted(ILogger logger, string @event, Guid deliveryId, Guid webhookId, int attempt, string? reason);

        [LoggerMessage(LogLevel.Warning, "Webhook {WebhookId} was disabled: {Reason}")]
        public static partial void Disabled(ILogger logger, Guid webhookId, string reason);

        [LoggerMessage(LogLevel.Warning, "The webhook dispatcher cannot reach the database and will retry: {Reason}")]
        public static partial void Waiting(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "A pass of the webhook dispatcher failed and will be retried")]
        public static partial void PassFailed(ILogger logger, Exception exception);

        [LoggerMessage(LogLevel.Error, "Delivery {DeliveryId} to webhook {WebhookId} failed unexpectedly")]
        public static partial void SendFailed(ILogger logger, Exception exception, Guid deliveryId, Guid webhookId);

        [LoggerMessage(
            LogLevel.Warning,
            "The webhook dispatcher stopped without recording {Count} deliveries, which will be sent again: {Reason}"
        )]
        public static partial void NotGivenBack(ILogger logger, string reason, int count);
    }
}
