namespace Lifecycle.Store.Accounts;

/// <param name="Client">The client's User-Agent (RFC 9110, 10.1.5).</param>
public sealed record Login(Guid Id, string Client, DateTimeOffset CreatedAt, DateTimeOffset ExpiresAt);

/// <summary>
/// Stores the active logins. Each request reads the login that its token names, so ending a login takes effect on all replicas immediately.
/// </summary>
public sealed class LoginStore(LifecycleDatabase database)
{
    /// <summary>Maximum number of logins per account. A further login ends the oldest.</summary>
    public const int MaxPerUser = 100;

    private const int MaxClient = 200;

    public async Task<Guid> BeginAsync(Guid userId, string client, TimeSpan life, CancellationToken ct)
    {
        var id = Guid.CreateVersion7();
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(userId, ct); // waits for a reset or a suspension that is ending the logins
        await transaction.Connection.ExecuteAsync(
            """
            with ended as (
                delete from logins where user_id = $2 and (expires_at < now()
                    or id in (select id from logins where user_id = $2 order by id desc offset $5)))
            insert into logins (id, user_id, client, expires_at) values ($1, $2, $3, now() + $4)
            """,
            [id, userId, client[..Math.Min(client.Length, MaxClient)], life, (long)MaxPerUser - 1],
            ct
        );
        await transaction.ActingAs(userId).AuditAsync("login.create", id, ct);
        await transaction.CommitAsync(ct);
        return id;
    }

    public Task<bool> IsYoungerAsync(Guid id, TimeSpan age, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select created_at > now() - $2 from logins where id = $1", [id, age], ct);

    /// <returns>Null if the login has ended or the account is closed.</returns>
    public Task<User?> FindUserAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {UserStore.Columns} from users where id = (select user_id from logins where id = $1) and closed_at is null",
            [id],
            UserStore.Map,
            ct
        );

    /// <summary>Newest first.</summary>
    public async Task<IReadOnlyList<Login>> ListAsync(Guid userId, CancellationToken ct) =>
        await database.Source.ListAsync(
            "select id, client, created_at, expires_at from logins where user_id = $1 and expires_at > now() order by id desc",
            [userId],
            row => new Login(row.GetGuid(0), row.GetString(1), row.GetFieldValue<DateTimeOffset>(2), row.GetFieldValue<DateTimeOffset>(3)),
            ct
        );

    /// <param name="id">Null for all logins of the account.</param>
    /// <returns>The number of ended logins.</returns>
    public async Task<int> EndAsync(Guid userId, Guid? id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var ended = await transaction.Connection.ExecuteAsync(
            "delete from logins where user_id = $1 and id = coalesce($2::uuid, id)",
            [userId, id],
            ct
        );
        if (ended > 0)
        {
            await transaction.AuditAsync(id is null ? "user.end_logins" : "login.end", id ?? userId, ct);
            await transaction.CommitAsync(ct);
        }

        return ended;
    }
}
