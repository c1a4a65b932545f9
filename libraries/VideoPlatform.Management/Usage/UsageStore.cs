using Lifecycle.Store.Limiting;

namespace VideoPlatform.Management.Usage;

/// <param name="Live">Segments and recorded input of broadcasts, until their cleanup.</param>
/// <param name="Deleted">The part of the total that belongs to deleted videos.</param>
public sealed record UsedBytes(long Source, long Renditions, long Outputs, long Live, long Total, long Deleted)
{
    /// <summary>The part of the total that optimised versions have added. It counts in no quota. Absent if 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Exempt { get; init; }
}

/// <param name="Quota">Bytes; 0: no quota.</param>
public sealed record AccountUsage(Guid Id, string Email, UsedBytes Bytes, long Quota, bool HasOwnQuota);

/// <summary>Reads what <see cref="UsageMeter"/> has measured, and keeps the storage quotas.</summary>
public sealed class UsageStore(LifecycleDatabase database)
{
    /// <summary>SQL: rows that add up to the usage of account $1, or of all accounts. Live objects change too often for listings.</summary>
    private const string Parts = """
        (select owner_id, source, renditions, outputs, 0 as live, deleted, 0 as exempt
        from account_usage where $1::uuid is null or owner_id = $1
        union all
        select owner_id, 0, 0, 0, 0, 0, exempt from video_usage
        where exempt > 0 and not is_deleted and ($1::uuid is null or owner_id = $1)
        union all
        select s.owner_id, 0, 0, 0,
            (select coalesce(sum(bytes), 0) from live_segments where stream_id = s.id)
                + (select coalesce(sum(bytes), 0) from live_recordings where stream_id = s.id)
                + (select coalesce(sum(init_bytes), 0) from live_tracks where stream_id = s.id), 0, 0
        from live_sessions l join streams s on s.id = l.stream_id
        where (l.state <> 'closed' or l.state = 'closed' and l.sweeps < 2) and ($1::uuid is null or s.owner_id = $1)) parts
        """;

    private const string Sums = """
        coalesce(sum(source), 0)::bigint as source, coalesce(sum(renditions), 0)::bigint as renditions,
        coalesce(sum(outputs), 0)::bigint as outputs, coalesce(sum(live), 0)::bigint as live,
        coalesce(sum(source + renditions + outputs + live), 0)::bigint as total,
        coalesce(sum(deleted), 0)::bigint as deleted, coalesce(sum(exempt), 0)::bigint as exempt
        """;

    private const string DefaultQuota = $"(select bytes from storage_quotas where owner_id = {StorageQuotas.NoOwner})";

    /// <param name="ownerId">Null for everything, including videos without an account.</param>
    public Task<(UsedBytes Bytes, long DefaultQuota)> TotalAsync(Guid? ownerId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {Sums}, {DefaultQuota} from {Parts}",
            [ownerId],
            row => (Map(row), row.GetNullable<long>(7)),
            ct
        );

    /// <summary>Lists accounts, the largest first.</summary>
    /// <param name="after">The last account of the previous page.</param>
    public Task<List<AccountUsage>> ListAsync(Guid? ownerId, Guid? after, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            with accounts as (
                select {Sums}, u.id, u.email from users u left join {Parts} on parts.owner_id = u.id
                where $1::uuid is null or u.id = $1 group by u.id)
            select a.*, coalesce(q.bytes, {DefaultQuota}, 0) as quota, q.bytes is not null as has_own_quota
            from accounts a left join storage_quotas q on q.owner_id = a.id
            where $2::uuid is null or (a.total, a.id) < (select total, id from accounts where id = $2)
            order by a.total desc, a.id desc limit $3
            """,
            [ownerId, after, most],
            row => row.Map(rows => rows.GetRowParser<AccountUsage>(), nameof(AccountUsage.Bytes)) with { Bytes = Map(row) },
            ct
        );

    /// <summary>Whether videos have waited for their measurement for over a minute, as after an upgrade.</summary>
    public Task<bool> IsMeasuringAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select min(due) < now() - interval '1 minute' from video_usage", [], ct);

    /// <param name="ownerId">Null sets the default.</param>
    /// <param name="bytes">0: no quota. Null removes the value.</param>
    /// <returns>False if there is no such account.</returns>
    public async Task<bool> SetQuotaAsync(Guid? ownerId, long? bytes, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (ownerId is not null && !await connection.ScalarAsync<bool>("select closed_at is null from users where id = $1", [ownerId], ct))
        {
            return false;
        }

        var key = ownerId ?? Guid.Empty;
        await (
            bytes is null
                ? connection.ExecuteAsync("delete from storage_quotas where owner_id = $1", [key], ct)
                : connection.ExecuteAsync(
                    "insert into storage_quotas (owner_id, bytes) values ($1, $2) on conflict (owner_id) do update set bytes = $2",
                    [key, bytes],
                    ct
                )
        );
        await transaction.AuditAsync("storage_quota.set", ownerId?.ToString() ?? "default", [("bytes", bytes?.ToString())], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    private static UsedBytes Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<UsedBytes>());
}
