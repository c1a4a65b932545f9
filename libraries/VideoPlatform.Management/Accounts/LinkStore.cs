using Lifecycle.Contracts.Addresses;

namespace VideoPlatform.Management.Accounts;

/// <summary>Creates, finds and revokes links. <see cref="LinkRedemption"/> uses them.</summary>
public sealed class LinkStore(LifecycleDatabase database)
{
    /// <summary>Replaces an earlier invitation of the address.</summary>
    /// <returns>Null if the caller is no longer an admin.</returns>
    public async Task<IssuedLink?> InviteAsync(Guid adminId, string email, Role role, TimeSpan life, bool sendsMail, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (!await IsAdminAsync(transaction, adminId, ct))
        {
            return null;
        }

        email = EmailAddress.Clean(email);
        var token = AccountLink.NewToken();
        var link = await transaction.Connection.FirstAsync(
            $"""
            with respelled as (
                delete from account_links where kind = 'invitation' and mailbox_of(email) = mailbox_of($2) and lower(email) <> lower($2))
            insert into account_links (id, kind, email, role, created_by, shown_hash, expires_at, mail_due, language)
            values ($1, 'invitation', $2, $3, $4, $5, now() + $6, case when $7 then now() end, $8::text)
            on conflict (lower(email)) where kind = 'invitation' do update set id = $1, email = $2, role = $3, created_by = $4,
                shown_hash = $5, created_at = now(), expires_at = excluded.expires_at,
                mail_due = excluded.mail_due, mailed_hash = null, mail_attempts = 0, mail_error = null, language = excluded.language
            returning {AccountLink.Columns}
            """,
            [Guid.CreateVersion7(), email, role.Name(), adminId, AccountLink.HashOf(token), life, sendsMail, transaction.Actor?.Language],
            AccountLink.Map,
            ct
        );
        await transaction.AuditAsync("invitation.create", link!.Id, [("email", email), ("role", role.Name())], ct);
        await transaction.CommitAsync(ct);
        return new(link, token);
    }

    /// <summary>Creates a reset link to hand over, and ends the account's earlier ones.</summary>
    /// <param name="adminId">Null for the command on the server.</param>
    /// <returns>Null if the account is closed or suspended, or the caller is no longer an admin.</returns>
    public async Task<IssuedLink?> CreateResetAsync(Guid? adminId, Guid userId, TimeSpan life, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await LockedAccount.LockAsync(transaction, userId, ct) is not { User: { IsSuspended: false } user }
            || (adminId is { } id && !await IsAdminAsync(transaction, id, ct))
        )
        {
            return null;
        }

        var token = AccountLink.NewToken();
        var link = await transaction.Connection.FirstAsync(
            $"""
            with replaced as (delete from account_links where user_id = $3 and kind = 'reset')
            insert into account_links (id, kind, email, role, user_id, created_by, shown_hash, expires_at)
            values ($1, 'reset', $2, 'user', $3, $4::uuid, $5, now() + $6) returning {AccountLink.Columns}
            """,
            [Guid.CreateVersion7(), user.Email, userId, adminId, AccountLink.HashOf(token), life],
            AccountLink.Map,
            ct
        );
        await transaction.AuditAsync("user.create_reset_link", userId, [("by", adminId is null ? "command" : "admin")], ct);
        await transaction.CommitAsync(ct);
        return new(link!, token);
    }

    /// <summary>
    /// Queues a mail with a link: a reset if the address has an active account with a password, the other kinds if it has no account.
    /// Otherwise writes a row that is never sent, so that the response time does not reveal which accounts exist.
    /// </summary>
    /// <param name="userId">The account whose address is to change.</param>
    public async Task RequestAsync(LinkKind kind, string email, Guid? userId, TimeSpan life, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var id = Guid.CreateVersion7();
        await transaction.Connection.ExecuteAsync(
            $"""
            insert into account_links (id, kind, email, role, user_id, expires_at, mail_due, language)
            select $1, $2, coalesce(u.email, $7), 'user', coalesce($4::uuid, u.id), now() + $5,
                case when ($2 = 'reset' and u.password_hash <> '' and u.disabled_at is null) or ($2 <> 'reset' and u.id is null)
                    then now() end, $6::text
            from (select) one left join users u on {AddressSql.Same("u.email", "$3")}
            """,
            [id, AccountLink.NameOf(kind), email, userId, life, transaction.Actor?.Language, EmailAddress.Clean(email)],
            ct
        );
        await transaction.AuditAsync("link.request", id, [("kind", AccountLink.NameOf(kind)), ("email", email)], ct);
        await transaction.CommitAsync(ct);
    }

    public Task<AccountLink?> FindAsync(string? token, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {AccountLink.Columns} from account_links where $1 in (shown_hash, mailed_hash) and expires_at > now()",
            [AccountLink.HashOf(token ?? "")],
            AccountLink.Map,
            ct
        );

    /// <summary>Newest first.</summary>
    public async Task<IReadOnlyList<AccountLink>> ListInvitationsAsync(Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select {AccountLink.Columns} from account_links
            where kind = 'invitation' and expires_at > now() and ($1::uuid is null or id < $1) order by id desc limit $2
            """,
            [below, most],
            AccountLink.Map,
            ct
        );

    /// <returns>False if there is no such invitation.</returns>
    public async Task<bool> RevokeInvitationAsync(Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var email = await transaction.Connection.ScalarAsync<string>(
            "delete from account_links where id = $1 and kind = 'invitation' returning email",
            [id],
            ct
        );
        if (email is not null)
        {
            await transaction.AuditAsync("invitation.revoke", id, [("email", email)], ct);
            await transaction.CommitAsync(ct);
        }

        return email is not null;
    }

    public Task DeleteExpiredAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from account_links where expires_at < now()", [], ct);

    /// <summary>Locks the admin, so that a concurrent demotion finds the new link and deletes it.</summary>
    private static async Task<bool> IsAdminAsync(LifecycleTransaction transaction, Guid id, CancellationToken ct) =>
        await UserStore.LockAsync(transaction, id, ct) is { Role: Role.Admin, IsSuspended: false };
}
