namespace Lifecycle.Store.Accounts;

/// <param name="Shown">The first characters of the key.</param>
public sealed record ApiKey(Guid Id, string Name, string Shown, DateTimeOffset CreatedAt, DateTimeOffset? LastUsedAt);

/// <summary>
/// Stores the API keys that users create beside their default one, as SHA-256 hashes: the keys are random, so a fast hash is enough.
/// </summary>
public sealed class ApiKeyStore(LifecycleDatabase database)
{
    /// <summary>Maximum number of keys per account. More would indicate a leak.</summary>
    public const int MaxPerUser = 50;

    private const string Columns = "id, name, shown, created_at, last_used_at";

    /// <returns>The key, or <see langword="null"/> if the account has <see cref="MaxPerUser"/> keys.</returns>
    public async Task<ApiKey?> CreateAsync(Guid userId, string name, byte[] hash, string shown, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(userId, ct);
        var key = await transaction.Connection.FirstAsync(
            $"""
            insert into api_keys (id, user_id, name, hash, shown) select $1, u.id, $3, $4, $5 from users u
            where u.id = $2 and u.disabled_at is null and (select count(*) from api_keys k where k.user_id = u.id) < $6
            returning {Columns}
            """,
            [Guid.CreateVersion7(), userId, name, hash, shown, (long)MaxPerUser],
            Map,
            ct
        );
        if (key is not null)
        {
            await transaction.AuditAsync("api_key.create", key.Id, [("name", name)], ct);
            await transaction.CommitAsync(ct);
        }

        return key;
    }

    public async Task<IReadOnlyList<ApiKey>> ListAsync(Guid userId, CancellationToken ct) =>
        await database.Source.ListAsync($"select {Columns} from api_keys where user_id = $1 order by id", [userId], Map, ct);

    /// <returns>False if the account has no such key.</returns>
    public async Task<bool> RevokeAsync(Guid userId, Guid keyId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var name = await transaction.Connection.ScalarAsync<string>(
            "delete from api_keys where id = $1 and user_id = $2 returning name",
            [keyId, userId],
            ct
        );
        if (name is not null)
        {
            await transaction.AuditAsync("api_key.revoke", keyId, [("name", name)], ct);
            await transaction.CommitAsync(ct);
        }

        return name is not null;
    }

    /// <summary>Finds the account of a key, and records the use of the key at most once a minute.</summary>
    public Task<User?> FindUserAsync(byte[] hash, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            with used as (update api_keys set last_used_at = now()
                where hash = $1 and (last_used_at is null or last_used_at < now() - interval '1 minute'))
            select {UserStore.Columns} from users where id = (select user_id from api_keys where hash = $1) and closed_at is null
            """,
            [hash],
            UserStore.Map,
            ct
        );

    private static ApiKey Map(NpgsqlDataReader row) =>
        new(row.GetGuid(0), row.GetString(1), row.GetString(2), row.GetFieldValue<DateTimeOffset>(3), row.GetNullable<DateTimeOffset?>(4));
}
