namespace Lifecycle.Store.Live;

/// <summary>The stream or the channel that has targets.</summary>
public sealed record RestreamSource(string Id)
{
    public string Kind => ChannelIds.IsValid(Id) ? "channel" : "stream";
}

/// <summary>Another server that gets the broadcasts. Its key is never shown.</summary>
/// <param name="Status">idle, connecting, live, retrying or disabled.</param>
/// <param name="Error">Why the last attempt failed, and a warning of codecs that the target may not take.</param>
public sealed record RestreamTarget(Guid Id, string Name, string Url, bool Enabled, string Status, string? Error);

public sealed record StoredRestream(Guid Id, string Url, byte[] EncryptedKey);

/// <summary>Keeps restream targets, and the statuses that ingests report.</summary>
public sealed class RestreamStore(LifecycleDatabase database)
{
    public const int MaxTargets = 5;

    /// <summary>A status expires, because a killed ingest reports no end.</summary>
    private const string Columns = """
        id, name, url, is_enabled,
        case when not is_enabled then 'disabled' when reported_at > now() - interval '30 s' then status else 'idle' end, error
        """;

    public Task<List<RestreamTarget>> ListAsync(RestreamSource source, CancellationToken ct) =>
        database.Source.ListAsync(
            $"select {Columns} from restream_targets where {source.Kind}_id = $1 order by created_at, id",
            [source.Id],
            TargetOf,
            ct
        );

    /// <returns><see langword="null"/> if the source has <see cref="MaxTargets"/>, or was deleted.</returns>
    public Task<RestreamTarget?> AddAsync(
        RestreamSource source,
        StoredRestream target,
        string name,
        bool isEnabled,
        CancellationToken ct
    ) =>
        ChangeAsync(
            source,
            "restream.create",
            $"""
            insert into restream_targets ({source.Kind}_id, id, name, url, encrypted_key, is_enabled)
            select $1, $2, $3, $4, $5, $6 where (select count(*) from restream_targets where {source.Kind}_id = $1) < {MaxTargets}
            """,
            [target.Id, name, target.Url, target.EncryptedKey, isEnabled],
            ct
        );

    /// <summary>Changes the values that are not null.</summary>
    public Task<RestreamTarget?> UpdateAsync(
        RestreamSource source,
        Guid id,
        string? name,
        byte[]? encryptedKey,
        bool? isEnabled,
        CancellationToken ct
    ) =>
        ChangeAsync(
            source,
            "restream.update",
            $"""
            update restream_targets
            set name = coalesce($3, name), encrypted_key = coalesce($4, encrypted_key), is_enabled = coalesce($5, is_enabled), error = null
            where {source.Kind}_id = $1 and id = $2
            """,
            [id, name, encryptedKey, isEnabled],
            ct
        );

    public Task<RestreamTarget?> DeleteAsync(RestreamSource source, Guid id, CancellationToken ct) =>
        ChangeAsync(source, "restream.delete", $"delete from restream_targets where {source.Kind}_id = $1 and id = $2", [id], ct);

    /// <summary>Stores an ingest's reports, and returns the targets that its broadcast should have now.</summary>
    public Task<List<StoredRestream>> SyncAsync(RestreamCall call, CancellationToken ct) =>
        database.Source.ListAsync(
            """
            with reported as (
                update restream_targets t set status = r.status, error = r.error, reported_at = now()
                from unnest($2, $3, $4) r (id, status, error) where t.id = r.id
            )
            select t.id, t.url, t.encrypted_key from streams s join restream_targets t on t.stream_id = s.id or t.channel_id = s.channel_id
            where s.id = $1 and s.status not in ('COMPLETE', 'FAILED') and not s.is_rehearsal and t.is_enabled
            """,
            [
                call.StreamId,
                call.Reports.Select(report => report.Id).ToArray(),
                call.Reports.Select(report => report.Status).ToArray(),
                call.Reports.Select(report => report.Error).ToArray(),
            ],
            StoredOf,
            ct
        );

    private static RestreamTarget TargetOf(NpgsqlDataReader row) =>
        new(row.GetGuid(0), row.GetString(1), row.GetString(2), row.GetBoolean(3), row.GetString(4), row.GetNullable<string>(5));

    private static StoredRestream StoredOf(NpgsqlDataReader row) => new(row.GetGuid(0), row.GetString(1), row.GetFieldValue<byte[]>(2));

    /// <summary>Locks the source first, so that concurrent requests count each other's targets.</summary>
    private async Task<RestreamTarget?> ChangeAsync(
        RestreamSource source,
        string action,
        string sql,
        object?[] values,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (
            !await connection.ScalarAsync<bool>($"select true from {source.Kind}s where id = $1 for no key update", [source.Id], ct)
            || await connection.FirstAsync($"{sql} returning {Columns}", [source.Id, .. values], TargetOf, ct) is not { } target
        )
        {
            return null;
        }

        await transaction.AuditAsync(action, $"{target.Id}", [(source.Kind, source.Id), ("host", new Uri(target.Url).Host)], ct);
        await transaction.CommitAsync(ct);
        return target;
    }
}
