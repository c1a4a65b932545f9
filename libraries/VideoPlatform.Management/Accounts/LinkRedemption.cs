namespace VideoPlatform.Management.Accounts;

public enum AdmissionRefusal
{
    /// <summary>The link was used, was revoked or has expired.</summary>
    UnknownLink,
    EmailTaken,
    IdentityTaken,
}

/// <summary>An account, or the reason why there is none.</summary>
public sealed record AccountAdmission(User? User, AdmissionRefusal Refusal = default);

/// <summary>Uses links. A link is deleted in the transaction of its effect, so only one of several concurrent uses succeeds.</summary>
public sealed class LinkRedemption(LifecycleDatabase database)
{
    public Task<AccountAdmission> JoinAsync(AccountLink link, string passwordHash, CancellationToken ct) =>
        RedeemAsync(
            link,
            transaction => UserStore.InsertAsync(transaction, link.Email, passwordHash, link.Role, AccountLink.NameOf(link.Kind), ct),
            verifies: true, // an admin vouches for an invited address
            ct
        );

    /// <param name="keepsIdentity">For a platform without password login, where the identity is the only way to sign in again.</param>
    public Task<AccountAdmission> ResetPasswordAsync(AccountLink link, string passwordHash, bool keepsIdentity, CancellationToken ct) =>
        RedeemAsync(
            link,
            async transaction =>
            {
                // A person who knew the old password could have connected their own identity.
                var id = link.UserId!.Value;
                await transaction.Connection.ExecuteAsync(
                    "delete from identities i using users u where u.id = $1 and i.user_id = u.id and u.password_hash <> '' and not $2",
                    [id, keepsIdentity],
                    ct
                );
                await transaction.AuditAsync("user.reset_password", id, ct);
                await LaunchAccounts.DisconnectAsync(transaction, id, ct);
                return await UserStore.SetPasswordAsync(transaction, id, passwordHash, ct);
            },
            verifies: false, // an earlier holder's API keys outlast a reset
            ct
        );

    /// <param name="callerId">Only the account itself verifies the address. Its holder might confirm a stranger's request.</param>
    public Task<AccountAdmission> ConfirmEmailAsync(AccountLink link, Guid? callerId, CancellationToken ct) =>
        RedeemAsync(
            link,
            transaction => UserStore.SetEmailAsync(transaction, link.UserId!.Value, link.Email, ct),
            callerId == link.UserId,
            ct
        );

    internal static async Task<bool> TakeAsync(LifecycleTransaction transaction, AccountLink link, CancellationToken ct) =>
        await transaction.Connection.ExecuteAsync("delete from account_links where id = $1 and expires_at > now()", [link.Id], ct) == 1;

    /// <param name="apply">Returns null if the link's address is taken.</param>
    private async Task<AccountAdmission> RedeemAsync(
        AccountLink link,
        Func<LifecycleTransaction, Task<User?>> apply,
        bool verifies,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            (link.UserId is { } id && await UserStore.LockAsync(transaction.ActingAs(id), id, ct) is not { IsSuspended: false })
            || !await TakeAsync(transaction, link, ct)
        )
        {
            return new(null, AdmissionRefusal.UnknownLink);
        }

        if (await apply(transaction) is not { } user)
        {
            return new(null, AdmissionRefusal.EmailTaken);
        }

        if (verifies)
        {
            await OfferedRights.VerifyAsync(transaction, user, link.Email, ct);
        }

        await transaction.CommitAsync(ct);
        return new(user);
    }
}
