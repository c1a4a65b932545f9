using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>
/// Counts a webhook's failures in the transaction that records them. Disables the webhook if they persist or if the receiver answers 410
/// Gone.
/// </summary>
internal static class WebhookHealth
{
    public static async Task<IReadOnlyList<WebhookDisabledData>> NoteAsync(
        LifecycleTransaction transaction,
        IReadOnlyList<DeliveryOutcome> outcomes,
        DisablePolicy policy,
        CancellationToken ct
    )
    {
        var connection = transaction.Connection;
        List<WebhookDisabledData> disabled = [];
        var accepted = outcomes
            .Where(outcome => outcome.Trigger == DeliveryTrigger.Accepted)
            .Select(outcome => outcome.Delivery.WebhookId)
            .Distinct()
            .ToArray();
        if (accepted.Length > 0)
        {
            await connection.ExecuteAsync(
                "update webhooks set failures = 0, failing_since = null where id = any($1) and (failures > 0 or failing_since is not null)",
                [accepted],
                ct
            );
        }

        // Ordered by id, so that two dispatchers lock the webhooks in the same order.
        foreach (
            var webhook in outcomes
                .Where(outcome => outcome.Trigger != DeliveryTrigger.Accepted)
                .GroupBy(outcome => outcome.Delivery.WebhookId)
                .OrderBy(group => group.Key)
        )
        {
            if (accepted.Contains(webhook.Key) && webhook.All(outcome => outcome.Trigger != DeliveryTrigger.ReceiverGone))
            {
                continue; // some deliveries succeed
            }

            if (await ReasonAsync(connection, webhook.Key, [.. webhook.Select(outcome => outcome.Trigger)], policy, ct) is { } reason)
            {
                WebhookDisabledData data = new(webhook.Key, reason);
                if (await DisableAsync(transaction, data, ct))
                {
                    disabled.Add(data);
                }
            }
        }

        return disabled;
    }

    /// <returns>The reason for disabling the webhook, or <see langword="null"/> if it stays active.</returns>
    private static async Task<string?> ReasonAsync(
        NpgsqlConnection connection,
        Guid webhookId,
        IReadOnlyList<DeliveryTrigger> triggers,
        DisablePolicy policy,
        CancellationToken ct
    )
    {
        if (triggers.Contains(DeliveryTrigger.ReceiverGone))
        {
            return "The receiver answered 410 Gone.";
        }

        var exhausted = triggers.Count(trigger => trigger == DeliveryTrigger.Exhausted);
        var row = await connection.FirstAsync(
            """
            update webhooks set failures = failures + $2, failing_since = coalesce(failing_since, now())
                where id = $1 and ($2 > 0 or failing_since is null)
            returning failures, failing_since < now() - $3
            """,
            [webhookId, exhausted, policy.Failing],
            row => (Failures: row.GetInt32(0), TooLong: row.GetBoolean(1)),
            ct
        );
        return exhausted == 0 ? null
            : row.Failures >= policy.Failures ? $"{row.Failures} consecutive deliveries failed permanently."
            : row.TooLong ? $"No delivery succeeded for {policy.Failing.TotalDays:0.#} days."
            : null;
    }

    /// <summary>Disables the webhook and notifies the owner's others.</summary>
    /// <returns><see langword="false"/> if it was already disabled.</returns>
    private static async Task<bool> DisableAsync(LifecycleTransaction transaction, WebhookDisabledData disabled, CancellationToken ct)
    {
        if (
            await transaction.Connection.ScalarAsync<Guid?>(
                "update webhooks set is_active = false, disabled_reason = $2 where id = $1 and is_active returning owner_id",
                [disabled.Id, disabled.Reason],
                ct
            )
            is not { } owner
        )
        {
            return false;
        }

        await WebhookOutbox.PublishAsync(
            transaction,
            owner,
            WebhookEvents.WebhookDisabled,
            disabled,
            WebhookJson.Default.WebhookDisabledData,
            ct
        );
        return true;
    }
}
