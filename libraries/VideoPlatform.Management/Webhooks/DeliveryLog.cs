using System.Diagnostics;
using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <param name="Attempts">The attempts since the delivery was created or replayed.</param>
/// <param name="NextAttemptAt"><see langword="null"/> while the delivery is being sent, and after it has ended.</param>
/// <param name="Status">The HTTP status of the last attempt.</param>
/// <param name="Error">The error of the last attempt.</param>
public sealed record Delivery(
    Guid Id,
    Guid WebhookId,
    string Event,
    DeliveryState State,
    int Attempts,
    DateTimeOffset CreatedAt,
    DateTimeOffset? NextAttemptAt,
    DateTimeOffset? EndedAt,
    int? Status,
    string? Error
);

public sealed record DeliveryAttempt(DateTimeOffset At, int? Status, int? LatencyMs, string? Error, bool IsRunning);

/// <param name="Payload">The bytes that are sent.</param>
/// <param name="Attempts">Oldest first.</param>
public sealed record DeliveryDetails(byte[] Payload, IReadOnlyList<DeliveryAttempt> Attempts);

/// <summary>Shows deliveries to their owners, replays them, and deletes old ones.</summary>
public sealed class DeliveryLog(LifecycleDatabase database, WebhookSignal signal)
{
    /// <summary>The latest attempts shown per delivery. Replays add attempts without limit.</summary>
    private const int MaxAttempts = 100;

    /// <summary>Rows that one cleanup statement deletes.</summary>
    private const int Batch = 1000;

    private const string Select = """
        select d.id, d.webhook_id, d.event, d.state, d.attempts, d.created_at,
            case when d.state = 'pending' and (d.lease_until is null or d.lease_until < now()) then d.due end as next_attempt_at,
            d.ended_at, a.status, a.error
        from webhook_deliveries d left join lateral (
            select status, error from webhook_attempts where delivery_id = d.id order by lease_token desc limit 1) a on true
        """;

    /// <summary>Lists deliveries, newest first. A page starts below the last id of the previous one.</summary>
    /// <param name="state">The state to list, or <see langword="null"/> for all states.</param>
    public async Task<IReadOnlyList<Delivery>> ListAsync(
        Guid webhookId,
        DeliveryState? state,
        Guid? below,
        int most,
        CancellationToken ct
    ) =>
        await database.Source.ListAsync(
            $"""
            {Select} where d.webhook_id = $1 and ($2::text is null or d.state = $2) and ($3::uuid is null or d.id < $3)
            order by d.id desc limit $4
            """,
            [webhookId, state is { } one ? DeliveryLifecycle.Table.NameOf(one) : null, below, most],
            Map,
            ct
        );

    public Task<Delivery?> FindAsync(Guid webhookId, Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where d.id = $1 and d.webhook_id = $2", [id, webhookId], Map, ct);

    public async Task<DeliveryDetails?> DetailsAsync(Guid id, CancellationToken ct)
    {
        var attempts = await database.Source.ListAsync(
            """
            select a.at, a.status, a.latency_ms, a.error,
                coalesce(d.lease_token = a.lease_token and d.lease_until > now(), false) as is_running
            from webhook_attempts a join webhook_deliveries d on d.id = a.delivery_id
            where a.delivery_id = $1 order by a.lease_token desc limit $2
            """,
            [id, MaxAttempts],
            row => row.Map(rows => rows.GetRowParser<DeliveryAttempt>()),
            ct
        );
        attempts.Reverse();
        return await database.Source.ScalarAsync<byte[]>("select payload from webhook_deliveries where id = $1", [id], ct) is { } payload
            ? new(payload, attempts)
            : null;
    }

    /// <summary>Creates a test event, which is sent like any other.</summary>
    /// <returns>The delivery, or <see langword="null"/> if the webhook does not exist.</returns>
    public async Task<Delivery?> TestAsync(Guid webhookId, CancellationToken ct)
    {
        var id = OrderedIds.Next();
        await using var transaction = await database.BeginAsync(ct);
        var at = await transaction.NowAsync(ct);
        await transaction.Connection.ExecuteAsync(
            """
            insert into webhook_deliveries (id, webhook_id, event, payload, trace_parent)
            select $1, id, $3, $4, $5 from webhooks where id = $2 for key share
            """,
            [
                id,
                webhookId,
                WebhookEvents.Test,
                WebhookPayload.Of(WebhookEvents.Test, at, new(webhookId), WebhookJson.Default.WebhookTestData),
                Activity.Current?.Id,
            ],
            ct
        );
        var delivery = await transaction.Connection.FirstAsync($"{Select} where d.id = $1", [id], Map, ct);
        if (delivery is not null)
        {
            await transaction.AuditAsync("webhook.test", webhookId, ct);
        }

        await transaction.CommitAsync(ct);
        signal.Set();
        return delivery;
    }

    /// <summary>
    /// Sends a delivery again with the same id and bytes, and resets its attempts. A delivery that is being sent stays unchanged.
    /// </summary>
    public async Task<TransitionOutcome> ReplayAsync(Guid webhookId, Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        var found = await connection.ScalarAsync<string>(
            "select state from webhook_deliveries where id = $1 and webhook_id = $2 for update",
            [id, webhookId],
            ct
        );
        if (found is null)
        {
            return TransitionOutcome.Missing;
        }

        if (DeliveryLifecycle.Table.Next(DeliveryLifecycle.Table.Parse(found), DeliveryTrigger.Replayed) is not { } next)
        {
            return TransitionOutcome.NotAllowed;
        }

        await connection.ExecuteAsync(
            """
            update webhook_deliveries set state = $2, attempts = 0, due = now(), ended_at = null
            where id = $1 and (lease_until is null or lease_until < now())
            """,
            [id, DeliveryLifecycle.Table.NameOf(next)],
            ct
        );
        await transaction.AuditAsync("webhook.replay", webhookId, [("delivery", $"{id}")], ct);
        await transaction.CommitAsync(ct);
        signal.Set();
        return TransitionOutcome.Moved;
    }

    /// <summary>
    /// Deletes deliveries that ended longer than <paramref name="keep"/> ago, and those that have waited as long for a disabled webhook.
    /// </summary>
    public async Task<int> ForgetAsync(TimeSpan keep, CancellationToken ct)
    {
        int deleted,
            all = 0;
        do
        {
            deleted = await database.Source.ExecuteAsync(
                """
                delete from webhook_deliveries where id in (
                    select id from webhook_deliveries where state <> 'pending' and ended_at < now() - $1
                    union all
                    select d.id from webhooks w join webhook_deliveries d on d.webhook_id = w.id
                        where not w.is_active and d.state = 'pending' and d.created_at < now() - $1
                    limit $2)
                """,
                [keep, Batch],
                ct
            );
            all += deleted;
        } while (deleted == Batch);
        return all;
    }

    private static Delivery Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<Delivery>());
}
