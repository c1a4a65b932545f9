using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Sso;

/// <summary>A person at an OpenID provider. Only this pair is stable (OpenID Connect Core, 5.7).</summary>
public sealed record ExternalIdentity(string Issuer, string Subject);

/// <summary>Stores which identity signs in to which account.</summary>
public sealed class IdentityStore(LifecycleDatabase database)
{
    /// <returns>False if the nonce was used before.</returns>
    public async Task<bool> UseNonceAsync(string nonce, TimeSpan keptFor, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            """
            with expired as (
                delete from used_nonces where hash in (select hash from used_nonces where expires_at < now() for update skip locked))
            insert into used_nonces (hash, expires_at) values ($1, now() + $2) on conflict do nothing
            """,
            [AccountLink.HashOf(nonce), keptFor],
            ct
        ) == 1;

    public Task<User?> FindUserAsync(ExternalIdentity identity, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select {UserStore.Columns} from users
            where id = (select user_id from identities where issuer = $1 and subject = $2) and closed_at is null
            """,
            [identity.Issuer, identity.Subject],
            UserStore.Map,
            ct
        );

    /// <summary>Creates an account without a password. Never connects to an existing account with the address.</summary>
    public async Task<AccountAdmission> CreateUserAsync(
        ExternalIdentity identity,
        string email,
        Role role,
        AccountLink? invitation,
        OfferProof? offer,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        if (invitation is not null && !await LinkRedemption.TakeAsync(transaction, invitation, ct))
        {
            return new(null, AdmissionRefusal.UnknownLink);
        }

        if (await UserStore.InsertAsync(transaction, email, "", role, "sso", ct) is not { } user)
        {
            return new(null, AdmissionRefusal.EmailTaken);
        }

        if (offer is not null && !await OfferedRights.TakeAsync(transaction, user, offer, ct))
        {
            return new(null, AdmissionRefusal.UnknownLink);
        }

        if (invitation is not null)
        {
            await OfferedRights.VerifyAsync(transaction, user, email, ct);
        }

        return await CommitIdentityAsync(transaction, identity, user.Id, ct) ? new(user) : new(null, AdmissionRefusal.IdentityTaken);
    }

    /// <returns>False if either is already connected, or the login has ended meanwhile.</returns>
    public async Task<bool> ConnectAsync(ExternalIdentity identity, Guid userId, Guid loginId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(userId, ct);
        return await transaction.Connection.ScalarAsync<bool>("select true from logins where id = $1", [loginId], ct)
            && await CommitIdentityAsync(transaction, identity, userId, ct);
    }

    /// <summary>Gives an account the role from the provider's claim. The last admin keeps the admin role.</summary>
    /// <param name="absentClaim">Its name, if the provider has not sent it.</param>
    public async Task<User> ApplyRoleAsync(User user, Role role, string? absentClaim, CancellationToken ct)
    {
        if (user.Role == role)
        {
            return user;
        }

        await using var transaction = await database.BeginAsync(ct);
        if (await LockedAccount.LockAsync(transaction, user.Id, ct) is not { IsLastAdmin: false, User.IsSuspended: false } account)
        {
            return user;
        }

        await account.SetRoleAsync(role, ct);
        await transaction
            .ActingAs(user.Id)
            .AuditAsync("user.update", user.Id, [("role", role.Name()), ("by", "sso"), ("absent_claim", absentClaim)], ct);
        await transaction.CommitAsync(ct);
        return user with { Role = role };
    }

    private static async Task<bool> CommitIdentityAsync(
        LifecycleTransaction transaction,
        ExternalIdentity identity,
        Guid userId,
        CancellationToken ct
    )
    {
        var inserted = await transaction.Connection.ExecuteAsync(
            "insert into identities (issuer, subject, user_id) values ($1, $2, $3) on conflict do nothing",
            [identity.Issuer, identity.Subject, userId],
            ct
        );
        if (inserted == 1)
        {
            await transaction.AuditAsync("user.connect_identity", userId, [("issuer", identity.Issuer), ("subject", identity.Subject)], ct);
            await transaction.CommitAsync(ct);
        }

        return inserted == 1;
    }
}
