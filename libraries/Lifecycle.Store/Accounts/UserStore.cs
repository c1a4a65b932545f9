namespace Lifecycle.Store.Accounts;

public static class AccountStoreServices
{
    /// <summary>Adds what authenticates requests.</summary>
    public static IServiceCollection AddAccountStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<UserStore>().AddStore<ApiKeyStore>().AddStore<LoginStore>();
}

/// <summary>The role of an account. An admin can see and change everything.</summary>
public enum Role
{
    User,
    Admin,
}

/// <param name="ApiKeyVersion">Version of the default API key, which is derived from it. Starts at 1.</param>
public sealed record User(Guid Id, string Email, Role Role, int ApiKeyVersion)
{
    /// <summary>The tier of accounts that were not assigned to another.</summary>
    public const string DefaultTier = "default";

    /// <summary>Selects the account's rate limits in the configuration.</summary>
    public string Tier { get; init; } = DefaultTier;

    /// <summary>Videos a day. Null: the configured default; 0: no quota.</summary>
    public int? DailyQuota { get; init; }

    public DateTimeOffset CreatedAt { get; init; }
}

/// <summary>What an admin changes. Null leaves a value unchanged.</summary>
/// <param name="SetsDailyQuota">Whether <paramref name="DailyQuota"/> is set; null is one of its values.</param>
public sealed record UserChange(Role? Role, string? Tier, bool SetsDailyQuota, int? DailyQuota);

public enum UserChangeOutcome
{
    Changed,

    Missing,

    /// <summary>Admins cannot remove their own role, and the caller must still be an admin.</summary>
    NotAllowed,
}

/// <summary>Stores the accounts. Email addresses are compared case-insensitively.</summary>
public sealed class UserStore(LifecycleDatabase database)
{
    internal const string Columns = "id, email, role, api_key_version, tier, daily_quota, created_at";

    /// <returns>The account, or <see langword="null"/> if the address is already registered.</returns>
    public Task<User?> CreateAsync(string email, string passwordHash, Role role, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            insert into users (id, email, password_hash, role) values ($1, $2, $3, $4) on conflict (lower(email)) do nothing
            returning {Columns}
            """,
            [Guid.CreateVersion7(), email, passwordHash, NameOf(role)],
            Map,
            ct
        );

    public Task<User?> FindAsync(string email, CancellationToken ct) =>
        database.Source.FirstAsync($"select {Columns} from users where lower(email) = lower($1) and closed_at is null", [email], Map, ct);

    public Task<User?> FindAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"select {Columns} from users where id = $1 and closed_at is null", [id], Map, ct);

    /// <summary>Not part of <see cref="User"/>, because services that only authenticate requests have no right to read it.</summary>
    /// <returns>The hash, or <see langword="null"/> if there is no such account.</returns>
    public Task<string?> FindPasswordHashAsync(Guid id, CancellationToken ct) =>
        database.Source.ScalarAsync<string>("select password_hash from users where id = $1 and closed_at is null", [id], ct);

    /// <summary>Newest first.</summary>
    /// <param name="below">The last id of the previous page, or null for the first page.</param>
    public async Task<IReadOnlyList<User>> ListAsync(Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"select {Columns} from users where closed_at is null and ($1::uuid is null or id < $1) order by id desc limit $2",
            [below, most],
            Map,
            ct
        );

    /// <summary>
    /// Changes an account on behalf of an admin. Removing a role locks all admins first: if two admins remove each other's role, the second
    /// is refused because it is no longer an admin. At least one admin always remains.
    /// </summary>
    public async Task<UserChangeOutcome> ChangeAsync(Guid callerId, Guid id, UserChange change, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (change.Role == Role.User)
        {
            var admins = await LockAdminsAsync(transaction, ct);
            if (id == callerId || !admins.Contains(callerId))
            {
                return UserChangeOutcome.NotAllowed;
            }
        }

        var changed = await transaction.Connection.ExecuteAsync(
            """
            update users set role = coalesce($2, role), tier = coalesce($3, tier),
                daily_quota = case when $4 then $5::integer else daily_quota end
            where id = $1
            """,
            [id, change.Role is { } role ? NameOf(role) : null, change.Tier, change.SetsDailyQuota, change.DailyQuota],
            ct
        );
        await transaction.CommitAsync(ct);
        return changed == 1 ? UserChangeOutcome.Changed : UserChangeOutcome.Missing;
    }

    /// <summary>
    /// Changes the password. Ends all logins and revokes the default key, because anyone who knew the old password had access to them.
    /// </summary>
    /// <returns>False if <paramref name="oldHash"/> is no longer the current hash.</returns>
    public async Task<bool> ChangePasswordAsync(Guid id, string oldHash, string newHash, CancellationToken ct) =>
        await database.Source.ScalarAsync<long>(
            """
            with changed as (update users set password_hash = $3, api_key_version = api_key_version + 1
                where id = $1 and password_hash = $2 returning id),
            ended as (delete from logins where user_id in (select id from changed))
            select count(*) from changed
            """,
            [id, oldHash, newHash],
            ct
        ) == 1;

    /// <returns>False if another account has the address.</returns>
    public async Task<bool> ChangeEmailAsync(Guid id, string email, CancellationToken ct)
    {
        try
        {
            return await database.Source.ExecuteAsync("update users set email = $2 where id = $1", [id, email], ct) == 1;
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            return false;
        }
    }

    /// <summary>
    /// Creates the configured admin. An existing account with the address is taken over, and all its credentials are revoked.
    /// </summary>
    /// <returns>The admin, or <see langword="null"/> if the address already belongs to an admin.</returns>
    public async Task<User?> ClaimAdminAsync(string email, string passwordHash, CancellationToken ct) =>
        await CreateAsync(email, passwordHash, Role.Admin, ct)
        ?? await database.Source.FirstAsync(
            $"""
            with taken as (
                update users set role = $2, password_hash = $3, api_key_version = api_key_version + 1
                    where lower(email) = lower($1) and role <> $2 and closed_at is null returning {Columns}),
            ended as (delete from logins where user_id in (select id from taken)),
            revoked as (delete from api_keys where user_id in (select id from taken)),
            unissued as (delete from upload_tokens where owner_id in (select id from taken)),
            unsigned as (delete from signing_keys where owner_id in (select id from taken)),
            silenced as (delete from webhooks where owner_id in (select id from taken))
            select {Columns} from taken
            """,
            [email, NameOf(Role.Admin), passwordHash],
            Map,
            ct
        );

    /// <summary>
    /// Closes an account. Its credentials stop working, its address becomes free, and <see cref="ClosedAccounts"/> removes what it owns.
    /// </summary>
    public async Task<bool> CloseAsync(Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var admins = await LockAdminsAsync(transaction, ct);
        if (admins.Count == 1 && admins[0] == id)
        {
            return false;
        }

        await transaction.Connection.ExecuteAsync(
            """
            with ended as (delete from logins where user_id = $1),
            revoked as (delete from api_keys where user_id = $1),
            silenced as (delete from webhooks where owner_id = $1)
            update users set closed_at = now(), role = $2, email = id || '@closed.invalid', password_hash = '',
                api_key_version = api_key_version + 1 where id = $1
            """,
            [id, NameOf(Role.User)],
            ct
        );
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Revokes the default key by raising the version from which it is derived.</summary>
    public Task<User?> RotateApiKeyAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"update users set api_key_version = api_key_version + 1 where id = $1 returning {Columns}",
            [id],
            Map,
            ct
        );

    /// <summary>Locks all admins in the order of their ids, which prevents deadlocks.</summary>
    private static Task<List<Guid>> LockAdminsAsync(LifecycleTransaction transaction, CancellationToken ct) =>
        transaction.Connection.ListAsync(
            "select id from users where role = $1 order by id for no key update",
            [NameOf(Role.Admin)],
            row => row.GetGuid(0),
            ct
        );

    internal static string NameOf(Role role) => role == Role.Admin ? "admin" : "user";

    internal static User Map(NpgsqlDataReader row) =>
        new(row.GetGuid(0), row.GetString(1), row.GetString(2) == NameOf(Role.Admin) ? Role.Admin : Role.User, row.GetInt32(3))
        {
            Tier = row.GetString(4),
            DailyQuota = row.GetNullable<int?>(5),
            CreatedAt = row.GetFieldValue<DateTimeOffset>(6),
        };
}
