namespace Lifecycle.Store.Playback;

public static class PlaybackStoreServices
{
    public static IServiceCollection AddPlaybackStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<SigningKeyStore>().AddStore<GrantedRoles>().AddStore<PlaybackAccess>();
}

/// <param name="PublicKey">SubjectPublicKeyInfo of a P-256 key.</param>
public sealed record SigningKey(Guid Id, string Name, byte[] PublicKey, DateTimeOffset CreatedAt);

/// <summary>Stores the public keys with which an account's playback tokens are verified.</summary>
public sealed class SigningKeyStore(LifecycleDatabase database)
{
    /// <summary>Maximum number of keys per account, besides the one with which the platform signs.</summary>
    public const int MaxPerUser = 20;

    private const string PlatformName = "playback-tokens";

    private const string Columns = "id, name, public_key, created_at";

    /// <summary>The key of a share link is listed and counted with the links.</summary>
    private const string IsNoLink = "not exists (select from share_links s where s.id = signing_keys.id)";

    /// <returns>The key, or <see langword="null"/> if the account has <see cref="MaxPerUser"/> keys.</returns>
    public async Task<SigningKey?> CreateAsync(Guid ownerId, string name, byte[] publicKey, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(ownerId, ct);
        var key = await transaction.Connection.FirstAsync(
            $"""
            insert into signing_keys (id, owner_id, name, public_key) select $1, $2, $3, $4
            where (select count(*) from signing_keys where owner_id = $2 and not is_platform and {IsNoLink}) < $5
            returning {Columns}
            """,
            [Guid.CreateVersion7(), ownerId, name, publicKey, (long)MaxPerUser],
            Map,
            ct
        );
        if (key is not null)
        {
            await transaction.AuditAsync("signing_key.create", key.Id, ct);
        }

        await transaction.CommitAsync(ct);
        return key;
    }

    public async Task<IReadOnlyList<SigningKey>> ListAsync(Guid ownerId, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"select {Columns} from signing_keys where owner_id = $1 and {IsNoLink} order by id",
            [ownerId],
            Map,
            ct
        );

    /// <returns>False if the account has no such key.</returns>
    public async Task<bool> RevokeAsync(Guid ownerId, Guid keyId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.Connection.ExecuteAsync("delete from signing_keys where id = $1 and owner_id = $2", [keyId, ownerId], ct) == 0
        )
        {
            return false;
        }

        await transaction.AuditAsync("signing_key.revoke", keyId, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Finds the key with which the platform signs the account's tokens.</summary>
    public Task<SigningKey?> FindPlatformKeyAsync(Guid ownerId, CancellationToken ct) =>
        database.Source.FirstAsync($"select {Columns} from signing_keys where owner_id = $1 and is_platform", [ownerId], Map, ct);

    /// <returns>The platform's key for each of the accounts that has one.</returns>
    public async Task<Dictionary<Guid, SigningKey>> FindPlatformKeysAsync(Guid[] ownerIds, CancellationToken ct) =>
        (
            await database.Source.ListAsync(
                $"select {Columns}, owner_id from signing_keys where owner_id = any($1) and is_platform",
                [ownerIds],
                row => KeyValuePair.Create(row.GetGuid(4), Map(row)),
                ct
            )
        ).ToDictionary();

    /// <summary>Adds the key with which the platform signs, unless the account has one.</summary>
    public Task AddPlatformKeyAsync(Guid ownerId, Guid keyId, byte[] publicKey, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            insert into signing_keys (id, owner_id, name, public_key, is_platform) values ($1, $2, $3, $4, true)
            on conflict (owner_id) where is_platform do nothing
            """,
            [keyId, ownerId, PlatformName, publicKey],
            ct
        );

    public async Task<IReadOnlyDictionary<Guid, byte[]>> PublicKeysAsync(Guid ownerId, CancellationToken ct) =>
        (
            await database.Source.ListAsync(
                "select id, public_key from signing_keys where owner_id = $1",
                [ownerId],
                row => KeyValuePair.Create(row.GetGuid(0), row.GetFieldValue<byte[]>(1)),
                ct
            )
        ).ToDictionary();

    private static SigningKey Map(NpgsqlDataReader row) =>
        new(row.GetGuid(0), row.GetString(1), row.GetFieldValue<byte[]>(2), row.GetFieldValue<DateTimeOffset>(3));
}
