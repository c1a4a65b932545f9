namespace VideoPlatform.Management.Accounts;

/// <summary>What an admin changes. Null leaves a value unchanged.</summary>
/// <param name="SetsDailyQuota">Whether <paramref name="DailyQuota"/> is set; null is one of its values.</param>
public sealed record UserChange(Role? Role, string? Tier, bool SetsDailyQuota, int? DailyQuota, bool? IsSuspended = null);

public enum UserChangeOutcome
{
    Changed,

    Missing,

    /// <summary>Admins cannot demote, suspend or delete themselves, and the caller must still be an admin.</summary>
    NotAllowed,

    /// <summary>The account only holds the content of a person who has left.</summary>
    HasLeft,
}

/// <summary>Changes roles, and suspends and closes accounts. One admin who is not suspended always remains.</summary>
public sealed class UserRights(LifecycleDatabase database, UserStore users)
{
    public Task<bool> HasAdminAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select exists (select from users where role = 'admin' and disabled_at is null)", [], ct);

    /// <summary>Changes an account on behalf of an admin.</summary>
    public async Task<UserChangeOutcome> ChangeAsync(Guid callerId, Guid id, UserChange change, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockedAccount.LockAsync(transaction, id, ct) is not { } account)
        {
            return UserChangeOutcome.Missing;
        }

        if (account.User.HasLeft && (change.Role is not null || change.IsSuspended == false))
        {
            return UserChangeOutcome.HasLeft;
        }

        var changesRights = (change.Role ?? account.User.Role) != account.User.Role || change.IsSuspended == !account.User.IsSuspended;
        if (changesRights && !account.IsAnotherAdmin(callerId))
        {
            return UserChangeOutcome.NotAllowed;
        }

        if (change.Role is { } role)
        {
            await account.SetRoleAsync(role, ct);
        }

        if (change.Role is not null || change.Tier is not null || change.SetsDailyQuota)
        {
            await transaction.Connection.ExecuteAsync(
                """
                update users set tier = coalesce($2, tier), daily_quota = case when $3 then $4::integer else daily_quota end
                where id = $1
                """,
                [id, change.Tier, change.SetsDailyQuota, change.DailyQuota],
                ct
            );
            var quota = change.SetsDailyQuota ? change.DailyQuota?.ToString() ?? "default" : null;
            await transaction.AuditAsync(
                "user.update",
                id,
                [("role", change.Role?.Name()), ("tier", change.Tier), ("daily_quota", quota)],
                ct
            );
        }

        if (change.IsSuspended is { } suspends && suspends != account.User.IsSuspended)
        {
            await (suspends ? account.SuspendAsync(ct) : account.ReinstateAsync(ct));
            await transaction.AuditAsync(suspends ? "user.suspend" : "user.reinstate", id, [("email", account.User.Email)], ct);
        }

        await transaction.CommitAsync(ct);
        return UserChangeOutcome.Changed;
    }

    /// <summary>
    /// Creates the configured admin. An existing account with the address is taken over, and all its credentials are revoked.
    /// </summary>
    /// <returns>False if the address already belongs to an admin.</returns>
    public async Task<bool> ClaimAdminAsync(string email, string passwordHash, CancellationToken ct)
    {
        var existing = await users.FindAsync(email, ct);
        await using var transaction = await database.BeginAsync(ct);
        if (existing is null)
        {
            existing = await UserStore.InsertAsync(transaction, email, passwordHash, Role.Admin, "configuration", ct);
        }
        else if (
            existing.Role != Role.Admin
            && await LockedAccount.LockAsync(transaction, existing.Id, ct) is { User.Role: not Role.Admin } account
        )
        {
            await account.EvictAsync(ct);
            await transaction.Connection.ExecuteAsync(
                "update users set role = 'admin', password_hash = $2, disabled_at = null where id = $1",
                [existing.Id, passwordHash],
                ct
            );
            await transaction.AuditAsync("user.update", existing.Id, [("role", Role.Admin.Name()), ("by", "configuration")], ct);
        }
        else
        {
            return false;
        }

        if (existing is not null)
        {
            await OfferedRights.VerifyAsync(transaction, existing, email, ct);
        }

        await transaction.CommitAsync(ct);
        return existing is not null;
    }

    /// <summary>
    /// Closes an account. Its credentials stop working, its address becomes free, and <see cref="ClosedAccounts"/> removes what it owns.
    /// </summary>
    /// <returns>False if it is the last admin.</returns>
    public async Task<bool> CloseAsync(Guid id, CancellationToken ct, bool keepsContent = false) =>
        await CloseAsync(id, account => !account.IsLastAdmin, keepsContent, ct) != UserChangeOutcome.NotAllowed;

    /// <summary>Closes an account on behalf of an admin.</summary>
    public Task<UserChangeOutcome> DeleteAsync(Guid callerId, Guid id, CancellationToken ct, bool keepsContent = false) =>
        CloseAsync(id, account => account.IsAnotherAdmin(callerId), keepsContent, ct);

    private async Task<UserChangeOutcome> CloseAsync(Guid id, Func<LockedAccount, bool> isAllowed, bool keepsContent, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockedAccount.LockAsync(transaction, id, ct) is not { } account)
        {
            return UserChangeOutcome.Missing;
        }

        if (!isAllowed(account))
        {
            return UserChangeOutcome.NotAllowed;
        }

        await account.CloseAsync(ct, keepsContent);
        await transaction.CommitAsync(ct);
        return UserChangeOutcome.Changed;
    }
}
