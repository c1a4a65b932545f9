namespace Lifecycle.Store.Limiting;

/// <summary>A change does not fit an account's storage quota. The message is for the client.</summary>
public sealed class StorageQuotaException(string message) : Exception(message);

/// <summary>Limits what an account stores: its videos, what its open uploads have announced, and a trash beyond its quota.</summary>
internal static class StorageQuotas
{
    /// <summary>SQL: the owner of the default quota, and of videos without an account.</summary>
    public const string NoOwner = "'00000000-0000-0000-0000-000000000000'::uuid";

    /// <summary>SQL: the bytes of account $1 that it could delete for good. They are only summed if they can be more than $2.</summary>
    private const string Trashed = """
        select coalesce(sum(u.source + u.renditions + u.outputs - u.exempt), 0)::bigint
        from restorable_videos r join videos v on v.id = r.video_id join video_usage u on u.video_id = v.id
        where v.owner_id = $1 and r.until > now() and v.taken_down_at is null and v.hold_reason is null
            and (select sum(deleted) from account_usage where owner_id = $1) > $2
        """;

    private const string Quota = $"select bytes from storage_quotas where owner_id in ($1, {NoOwner}) order by owner_id desc limit 1";

    /// <summary>Checks the usage with the transaction's own changes. Must come last before the commit, because it takes a lock.</summary>
    /// <param name="spareBytes">What must still be free.</param>
    /// <exception cref="StorageQuotaException">The quota would be exceeded.</exception>
    public static async Task EnforceStorageQuotaAsync(
        this LifecycleTransaction transaction,
        Guid? ownerId,
        long spareBytes,
        CancellationToken ct
    )
    {
        if (await RefusalAsync(transaction, ownerId, spareBytes, ct) is { } refusal)
        {
            throw new StorageQuotaException(refusal);
        }
    }

    /// <returns>Why the change does not fit, or null if it does.</returns>
    public static async Task<string?> RefusalAsync(LifecycleTransaction transaction, Guid? ownerId, long spareBytes, CancellationToken ct)
    {
        var connection = transaction.Connection;
        if (ownerId is not { } owner || await connection.ScalarAsync<long>(Quota, [owner], ct) is not (> 0 and var quota))
        {
            return null;
        }

        await LockAsync(connection, owner, ct);
        var needed = await UsedAsync(connection, owner, ct) + spareBytes;
        var trashed = await connection.ScalarAsync<long>(Trashed, [owner, quota], ct);
        return needed + Math.Max(0, trashed - quota) <= quota ? null
            : needed <= quota ? "The trash is larger than the account's quota, and the excess counts. Delete something from it for good."
            : $"The account would store at least {needed:N0} bytes; its quota is {quota:N0}. "
                + "Delete videos or unfinished uploads, or ask an admin for more.";
    }

    /// <summary>Makes other transactions wait that add to what the account stores.</summary>
    public static Task LockAsync(NpgsqlConnection connection, Guid ownerId, CancellationToken ct) =>
        connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended($1, 0))", [$"storage of {ownerId}"], ct);

    /// <returns>The bytes that still fit, negative beyond the quota; or <see langword="null"/> without a quota.</returns>
    public static async Task<long?> FreeAsync(NpgsqlConnection connection, Guid ownerId, CancellationToken ct) =>
        await connection.ScalarAsync<long>(Quota, [ownerId], ct) is > 0 and var quota
            ? quota
                - await UsedAsync(connection, ownerId, ct)
                - Math.Max(0, await connection.ScalarAsync<long>(Trashed, [ownerId, quota], ct) - quota)
            : null;

    /// <summary>Returns the bytes that count. A final tus upload adds none to those of its partial uploads.</summary>
    public static Task<long> UsedAsync(NpgsqlConnection connection, Guid ownerId, CancellationToken ct) =>
        connection.ScalarAsync<long>(
            """
            select (coalesce(sum(source + renditions + outputs - deleted), 0) + (
                select coalesce(sum(greatest(0, s.total_size - u.source)), 0)
                from videos v join upload_sessions s on s.video_id = v.id join video_usage u on u.video_id = v.id
                where v.owner_id = $1 and v.state = 'UPLOADING' and s.kind <> 'final') - (
                select coalesce(sum(exempt), 0) from video_usage where owner_id = $1 and exempt > 0 and not is_deleted))::bigint
            from account_usage where owner_id = $1
            """,
            [ownerId],
            ct
        );
}
