using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Groups;

/// <summary>Applies what an identity provider says about a person's address and groups.</summary>
public sealed class ClaimedGroups(LifecycleDatabase database)
{
    /// <param name="verifiedEmail">The address that the provider vouches for, if any.</param>
    /// <param name="names">Null leaves the memberships unchanged. Those that were set by hand always stay.</param>
    public async Task ApplyAsync(Guid userId, string? verifiedEmail, string[]? names, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await UserStore.LockAsync(transaction.ActingAs(userId), userId, ct) is not { IsSuspended: false } user)
        {
            return;
        }

        if (verifiedEmail is not null)
        {
            await OfferedRights.VerifyAsync(transaction, user, verifiedEmail, ct);
        }

        foreach (var (action, groupId, role) in names is null ? [] : await ChangeAsync(transaction, userId, names, ct))
        {
            await transaction.AuditAsync(action, groupId, [("user_id", $"{userId}"), ("role", role), ("by", "sso")], ct);
        }

        await transaction.CommitAsync(ct);
    }

    private static Task<List<(string Action, Guid GroupId, string Role)>> ChangeAsync(
        LifecycleTransaction transaction,
        Guid userId,
        string[] names,
        CancellationToken ct
    ) =>
        transaction.Connection.ListAsync(
            """
            with named as (select id from groups where lower(name) in (select lower(unnest($2::text[]))) for key share),
            added as (
                insert into group_members (group_id, user_id, role, by_sso) select id, $1, 'member', true from named
                on conflict do nothing returning group_id, role),
            removed as (delete from group_members where user_id = $1 and by_sso and group_id not in (table named) returning group_id, role)
            select 'group.set_member', group_id, role from added union all select 'group.remove_member', group_id, role from removed
            """,
            [userId, names],
            row => (row.GetString(0), row.GetGuid(1), row.GetString(2)),
            ct
        );
}
