using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>A delivery that this process has claimed. Its outcome carries <paramref name="LeaseToken"/>.</summary>
/// <param name="Secret">Encrypted.</param>
/// <param name="Attempt">1 for the first attempt since the delivery was created or replayed.</param>
/// <param name="TraceParent">The trace of the reported change.</param>
public sealed record ClaimedDelivery(
    Guid Id,
    Guid WebhookId,
    string Event,
    byte[] Payload,
    string Url,
    byte[] Secret,
    int Attempt,
    long LeaseToken,
    string? TraceParent
) : IDueItem
{
    public string LogName => $"{Id} of {Event} to webhook {WebhookId}";
}

/// <summary>The result of an attempt.</summary>
/// <param name="Trigger">Accepted, Refused, Exhausted or ReceiverGone.</param>
/// <param name="Delay">The time until the next attempt, if this one was refused.</param>
/// <param name="Status">The HTTP status, or <see langword="null"/> if there was no response.</param>
public sealed record DeliveryOutcome(
    ClaimedDelivery Delivery,
    DeliveryTrigger Trigger,
    TimeSpan Delay,
    int? Status,
    int LatencyMs,
    string? Error
);

/// <param name="Failures">The number of consecutive failed deliveries that disables a webhook.</param>
/// <param name="Failing">The time without any success after which one failed delivery disables it.</param>
public sealed record DisablePolicy(int Failures, TimeSpan Failing);

/// <summary>Leases deliveries to dispatchers and records the results.</summary>
public sealed class DeliveryQueue(LifecycleDatabase database)
{
    /// <summary>
    /// Due rows that one claim reads. A claim takes only a few of a busy webhook, and those of other webhooks may come after them.
    /// </summary>
    private const int Window = 500;

    /// <summary>
    /// Claims due deliveries, oldest first. This process sends at most <paramref name="perWebhook"/> of a webhook and
    /// <paramref name="perOwner"/> of an account at a time, so slow receivers delay only their owner's deliveries.
    /// </summary>
    /// <param name="sending">The number of deliveries that this process is already sending, by webhook.</param>
    public async Task<IReadOnlyList<ClaimedDelivery>> ClaimAsync(
        IReadOnlyDictionary<Guid, int> sending,
        int perWebhook,
        int perOwner,
        int most,
        TimeSpan lease,
        CancellationToken ct
    ) =>
        // The chosen rows are limited before the second join. Without statistics, as on a new table, Postgres joined 500 candidates with
        // everything that was due, which took a second per claim. The limit is doubled, because another replica may be locking the first
        // rows.
        await database.Source.ListAsync(
            """
            with busy as (select b.webhook_id, b.sending, w.owner_id from unnest($1::uuid[], $2::int[]) as b (webhook_id, sending)
                join webhooks w on w.id = b.webhook_id),
            owners as (select owner_id, sum(sending) as sending from busy group by owner_id),
            candidates as materialized (
                select d.id, d.webhook_id, w.owner_id, d.due from webhook_deliveries d join webhooks w on w.id = d.webhook_id
                where d.state = 'pending' and d.due <= now() and (d.lease_until is null or d.lease_until < now())
                and (w.is_active or d.event = $7)
                and d.webhook_id not in (select webhook_id from busy where sending >= $3)
                and w.owner_id not in (select owner_id from owners where sending >= $8)
                order by d.due limit $4),
            placed as (
                select c.id, c.due, row_number() over (partition by c.webhook_id order by c.due, c.id) + coalesce(b.sending, 0) as place,
                    row_number() over (partition by c.owner_id order by c.due, c.id) + coalesce(o.sending, 0) as place_of_owner
                from candidates c left join busy b on b.webhook_id = c.webhook_id left join owners o on o.owner_id = c.owner_id),
            chosen as materialized (select id, due from placed where place <= $3 and place_of_owner <= $8 order by due limit 2 * $5),
            claimed as (
                select d.id from chosen c cross join lateral (
                    select l.id from webhook_deliveries l
                    where l.id = c.id and l.state = 'pending' and l.due <= now() and (l.lease_until is null or l.lease_until < now())
                    for update skip locked) d
                limit $5),
            leased as (
                update webhook_deliveries d set lease_token = nextval('lease_tokens'), lease_until = now() + $6, attempts = d.attempts + 1
                where d.id = any(array(select id from claimed))
                returning d.id, d.webhook_id, d.event, d.payload, d.attempts, d.lease_token, d.trace_parent),
            noted as (insert into webhook_attempts (delivery_id, lease_token) select id, lease_token from leased)
            select l.id, l.webhook_id, l.event, l.payload, w.url, w.secret, l.attempts as attempt, l.lease_token, l.trace_parent
            from leased l join webhooks w on w.id = l.webhook_id
            """,
            [sending.Keys.ToArray(), sending.Values.ToArray(), perWebhook, Window, most, lease, WebhookEvents.Test, (long)perOwner],
            row => row.Map(rows => rows.GetRowParser<ClaimedDelivery>()),
            ct
        );

    /// <summary>Whether there are deliveries that were neither accepted nor given up.</summary>
    public Task<bool> HasPendingAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select exists (select from webhook_deliveries where state = 'pending')", [], ct);

    /// <summary>Records the results of attempts in one transaction. Results of lost leases are ignored.</summary>
    /// <returns>The webhooks that were disabled as a result.</returns>
    public async Task<IReadOnlyList<WebhookDisabledData>> RecordAsync(
        IReadOnlyList<DeliveryOutcome> outcomes,
        DisablePolicy policy,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        // Deleting a webhook locks the webhook first and then its deliveries. The same order here avoids a deadlock.
        await connection.ExecuteAsync(
            "select from webhooks where id = any($1) order by id for key share",
            [outcomes.Select(o => o.Delivery.WebhookId).Distinct().ToArray()],
            ct
        );
        var recorded = await connection.ListAsync(
            """
            with outcomes as (
                select * from unnest($1::uuid[], $2::bigint[], $3::text[], $4::interval[], $5::int[], $6::int[], $7::text[])
                    as o (id, token, state, delay, status, latency, error)),
            noted as (
                update webhook_attempts a set status = o.status, latency_ms = o.latency, error = o.error from outcomes o
                    where a.delivery_id = o.id and a.lease_token = o.token)
            update webhook_deliveries d set state = o.state, due = now() + o.delay, lease_token = null, lease_until = null,
                ended_at = case when o.state <> 'pending' then now() end
            from outcomes o where d.id = o.id and d.lease_token = o.token and d.state = 'pending' returning d.id
            """,
            [
                outcomes.Select(o => o.Delivery.Id).ToArray(),
                outcomes.Select(o => o.Delivery.LeaseToken).ToArray(),
                outcomes.Select(o => StateAfter(o.Trigger)).ToArray(),
                outcomes.Select(o => o.Delay).ToArray(),
                outcomes.Select(o => o.Status).ToArray(),
                outcomes.Select(o => o.LatencyMs).ToArray(),
                outcomes.Select(o => o.Error).ToArray(),
            ],
            row => row.GetGuid(0),
            ct
        );
        var disabled = await WebhookHealth.NoteAsync(transaction, [.. outcomes.Where(o => recorded.Contains(o.Delivery.Id))], policy, ct);
        await transaction.CommitAsync(ct);
        return disabled;
    }

    /// <summary>Releases a delivery that was not sent completely. Another dispatcher can claim it immediately.</summary>
    public Task ReleaseAsync(ClaimedDelivery delivery, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update webhook_deliveries set lease_token = null, lease_until = null, attempts = greatest(attempts - 1, 0)
            where id = $1 and lease_token = $2
            """,
            [delivery.Id, delivery.LeaseToken],
            ct
        );

    private static string StateAfter(DeliveryTrigger trigger) =>
        DeliveryLifecycle.Table.NameOf(
            DeliveryLifecycle.Table.Next(DeliveryState.Pending, trigger)
                ?? throw new InvalidOperationException($"A pending delivery does not allow {trigger}.")
        );
}
