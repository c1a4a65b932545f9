using Lifecycle.Store.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <param name="Events">Subscriptions by event key (<c>job_started</c>). A missing key means not subscribed.</param>
/// <param name="DisabledReason">Why the platform disabled the webhook, or <see langword="null"/> if it did not.</param>
public sealed record Webhook(
    Guid Id,
    Guid OwnerId,
    string Url,
    IReadOnlyDictionary<string, bool> Events,
    bool IsActive,
    string? DisabledReason,
    DateTimeOffset CreatedAt
);

/// <summary>The changes to a webhook; <see langword="null"/> keeps a value.</summary>
/// <param name="Events">Merged into the existing subscriptions.</param>
/// <param name="Secret">Encrypted.</param>
public sealed record WebhookChange(string? Url, IReadOnlyDictionary<string, bool>? Events, byte[]? Secret, bool? IsActive);

/// <summary>Stores the webhooks of accounts. Secrets are encrypted, and only the dispatcher reads them.</summary>
public sealed class WebhookStore(LifecycleDatabase database, WebhookSignal signal)
{
    /// <summary>The maximum number of webhooks per account. Every transition of its videos writes a row for each.</summary>
    public const int MaxPerUser = 50;

    private const string Columns = "id, owner_id, url, events::text, is_active, disabled_reason, created_at";

    /// <returns>The webhook, or <see langword="null"/> if the account already has <see cref="MaxPerUser"/> webhooks.</returns>
    public async Task<Webhook?> CreateAsync(
        Guid id,
        Guid ownerId,
        string url,
        IReadOnlyDictionary<string, bool> events,
        byte[] secret,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        await transaction.LockAccountAsync(ownerId, ct);
        var webhook = await connection.FirstAsync(
            $"""
            insert into webhooks (id, owner_id, url, events, secret) select $1, $2, $3, $4::jsonb, $5
            where (select count(*) from webhooks where owner_id = $2) < $6 returning {Columns}
            """,
            [id, ownerId, url, Text(events), secret, (long)MaxPerUser],
            Map,
            ct
        );
        if (webhook is not null)
        {
            await transaction.AuditAsync("webhook.create", id, ct);
        }

        await transaction.CommitAsync(ct);
        return webhook;
    }

    public async Task<IReadOnlyList<Webhook>> ListAsync(Guid ownerId, CancellationToken ct) =>
        await database.Source.ListAsync($"select {Columns} from webhooks where owner_id = $1 order by id", [ownerId], Map, ct);

    public Task<Webhook?> FindAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"select {Columns} from webhooks where id = $1", [id], Map, ct);

    /// <summary>Changes a webhook. If it is enabled again, its failures are reset and its pending deliveries are sent.</summary>
    /// <returns>The webhook, or <see langword="null"/> if it does not exist.</returns>
    public async Task<Webhook?> ChangeAsync(Guid id, WebhookChange change, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var changed = await transaction.Connection.FirstAsync(
            $"""
            update webhooks set url = coalesce($2, url), events = events || coalesce($3::jsonb, jsonb_build_object()),
                secret = coalesce($4, secret), is_active = coalesce($5, is_active),
                failures = case when $5 and not is_active then 0 else failures end,
                failing_since = case when $5 and not is_active then null else failing_since end,
                disabled_reason = case when $5 is null then disabled_reason end
            where id = $1 returning {Columns}
            """,
            [id, change.Url, change.Events is { } events ? Text(events) : null, change.Secret, change.IsActive],
            Map,
            ct
        );
        if (changed is not null)
        {
            await transaction.AuditAsync("webhook.update", id, ct);
        }

        await transaction.CommitAsync(ct);
        signal.Set();
        return changed;
    }

    /// <summary>Deletes a webhook and its deliveries.</summary>
    public async Task<bool> DeleteAsync(Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.Connection.ExecuteAsync("delete from webhooks where id = $1", [id], ct) == 0)
        {
            return false;
        }

        await transaction.AuditAsync("webhook.delete", id, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    private static string Text(IReadOnlyDictionary<string, bool> events) =>
        JsonSerializer.Serialize(events, WebhookJson.Default.IReadOnlyDictionaryStringBoolean);

    private static Webhook Map(NpgsqlDataReader row) =>
        new(
            row.GetGuid(0),
            row.GetGuid(1),
            row.GetString(2),
            JsonSerializer.Deserialize(row.GetString(3), WebhookJson.Default.IReadOnlyDictionaryStringBoolean)!,
            row.GetBoolean(4),
            row.GetNullable<string>(5),
            row.GetFieldValue<DateTimeOffset>(6)
        );
}
