using Lifecycle.Contracts.Addresses;

namespace Lifecycle.Store.Accounts;

public static class AccountStoreServices
{
    /// <summary>Adds what authenticates requests.</summary>
    public static IServiceCollection AddAccountStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<UserStore>().AddStore<ApiKeyStore>().AddStore<LoginStore>();
}

public sealed record SignInMethods(bool HasPassword, bool HasIdentity, bool HasTotp);

/// <summary>Stores the accounts. All spellings of an email address name one account (ADR 78).</summary>
public sealed class UserStore(LifecycleDatabase database)
{
    internal const string Columns = "id, email, role, api_key_version, tier, daily_quota, created_at, disabled_at is not null";

    private const string Duplicates = """
        select unnest(array[a.id, b.id]) from users a join users b on mailbox_of(b.email) = mailbox_of(a.email) and b.id <> a.id
        where lower(a.email) <> mailbox_of(a.email)
        """;

    /// <returns>The account, or <see langword="null"/> if the address is already registered.</returns>
    public async Task<User?> CreateAsync(string email, string passwordHash, Role role, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var user = await InsertAsync(transaction, email, passwordHash, role, "registration", ct);
        await transaction.CommitAsync(ct);
        return user;
    }

    public async Task<User?> FindAsync(string email, CancellationToken ct) => await FindAllAsync(email, ct) is [var user, ..] ? user : null;

    /// <summary>Finds more than one only if accounts of 1.0.0 share the address. The one with this spelling comes first.</summary>
    public async Task<IReadOnlyList<User>> FindAllAsync(string email, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select {Columns} from users where mailbox_of(email) = mailbox_of($1) and closed_at is null
            order by lower(email) = lower($1) desc, id limit 4
            """,
            [email],
            Map,
            ct
        );

    public Task<User?> FindAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"select {Columns} from users where id = $1 and closed_at is null", [id], Map, ct);

    /// <summary>Not part of <see cref="User"/>, because services that only authenticate requests have no right to read it.</summary>
    /// <returns>The hash, or <see langword="null"/> if there is no such account or it has no password.</returns>
    public Task<string?> FindPasswordHashAsync(Guid id, CancellationToken ct) =>
        database.Source.ScalarAsync<string>("select nullif(password_hash, '') from users where id = $1 and closed_at is null", [id], ct);

    public Task<SignInMethods?> FindMethodsAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            select password_hash <> '', exists (select from identities where user_id = $1),
                exists (select from second_factors where user_id = $1)
            from users where id = $1
            """,
            [id],
            row => new SignInMethods(row.GetBoolean(0), row.GetBoolean(1), row.GetBoolean(2)),
            ct
        );

    /// <summary>Newest first.</summary>
    /// <param name="part">What the address must contain.</param>
    /// <param name="onlyDuplicates">Lists only accounts whose address another account has in another spelling.</param>
    /// <param name="below">The last id of the previous page, or null for the first page.</param>
    public async Task<IReadOnlyList<User>> ListAsync(string part, bool onlyDuplicates, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select {Columns} from users where closed_at is null and ($1::uuid is null or id < $1)
                and ({AddressSql.Matches("email", "$3")} or id in (select user_id from lti_identities where subject = $3))
            {(onlyDuplicates ? $"and id = any(array({Duplicates}))" : "")}
            order by id desc limit $2
            """,
            [below, most, part],
            Map,
            ct
        );

    /// <returns>False if <paramref name="oldHash"/> is no longer the current hash.</returns>
    public async Task<bool> ChangePasswordAsync(Guid id, string oldHash, string newHash, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.Connection.ScalarAsync<string>("select password_hash from users where id = $1 for no key update", [id], ct)
            != oldHash
        )
        {
            return false;
        }

        await SetPasswordAsync(transaction, id, newHash, ct);
        await transaction.AuditAsync("user.change_password", id, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <returns>False if another account has the address.</returns>
    public async Task<bool> ChangeEmailAsync(Guid id, string email, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockAsync(transaction, id, ct) is null || await SetEmailAsync(transaction, id, email, ct) is null)
        {
            return false;
        }

        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Revokes the default key by raising the version from which it is derived.</summary>
    public async Task<User?> RotateApiKeyAsync(Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var user = await transaction.Connection.FirstAsync(
            $"update users set api_key_version = api_key_version + 1 where id = $1 and disabled_at is null returning {Columns}",
            [id],
            Map,
            ct
        );
        if (user is not null)
        {
            await transaction.AuditAsync("user.rotate_key", id, ct);
            await transaction.CommitAsync(ct);
        }

        return user;
    }

    internal static Task<User?> LockAsync(LifecycleTransaction transaction, Guid id, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            $"select {Columns} from users where id = $1 and closed_at is null for no key update",
            [id],
            Map,
            ct
        );

    /// <param name="by">The way in, for the audit log.</param>
    /// <returns>Null if the address is already registered.</returns>
    internal static async Task<User?> InsertAsync(
        LifecycleTransaction transaction,
        string email,
        string passwordHash,
        Role role,
        string by,
        CancellationToken ct
    )
    {
        var user = await transaction.Connection.FirstAsync(
            $"""
            insert into users (id, email, password_hash, role) values ($1, $2, $3, $4) on conflict (lower(email)) do nothing
            returning {Columns}
            """,
            [Guid.CreateVersion7(), EmailAddress.Clean(email), passwordHash, role.Name()],
            Map,
            ct
        );
        if (user is not null)
        {
            await transaction.ActingAs(user.Id).AuditAsync("user.create", user.Id, [("role", role.Name()), ("by", by)], ct);
        }

        return user;
    }

    /// <summary>Also ends logins, links and the default key, because anyone who knew the old password had access to them.</summary>
    internal static Task<User?> SetPasswordAsync(LifecycleTransaction transaction, Guid id, string hash, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            $"""
            with ended as (delete from logins where user_id = $1), withdrawn as (delete from account_links where user_id = $1)
            update users set password_hash = $2, api_key_version = api_key_version + 1 where id = $1 returning {Columns}
            """,
            [id, hash],
            Map,
            ct
        );

    /// <summary>Also ends the links that were sent to the old address.</summary>
    /// <returns>Null if another account has the address. The transaction has failed then.</returns>
    internal static async Task<User?> SetEmailAsync(LifecycleTransaction transaction, Guid id, string email, CancellationToken ct)
    {
        email = EmailAddress.Clean(email);
        await transaction.Connection.ExecuteAsync(AddressSql.WithdrawTwinOffers, [id], ct);
        await transaction.AuditAsync("user.change_email", id, [("email", email)], ct);
        try
        {
            return await transaction.Connection.FirstAsync(
                $"""
                with withdrawn as (delete from account_links where user_id = $1)
                update users set email = $2 where id = $1 returning {Columns}
                """,
                [id, email],
                Map,
                ct
            );
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            return null;
        }
    }

    internal static User Map(NpgsqlDataReader row) =>
        new(row.GetGuid(0), row.GetString(1), RoleNames.Parse(row.GetString(2)) ?? Role.Viewer, row.GetInt32(3))
        {
            Tier = row.GetString(4),
            DailyQuota = row.GetNullable<int?>(5),
            CreatedAt = row.GetFieldValue<DateTimeOffset>(6),
            IsSuspended = row.GetBoolean(7),
        };
}
