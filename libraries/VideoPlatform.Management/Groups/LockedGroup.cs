using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Groups;

/// <summary>A manager or an admin who changes a group's members.</summary>
/// <param name="SendsMail">Whether offers are mailed.</param>
public sealed record GroupEditor(Guid GroupId, Guid UserId, bool IsAdmin, bool SendsMail);

/// <summary>A group whose members no other manager can change during the current transaction.</summary>
internal sealed class LockedGroup(LifecycleTransaction transaction, GroupEditor editor)
{
    /// <returns>Null if the group was deleted, or the editor no longer manages it.</returns>
    public static async Task<LockedGroup?> LockAsync(LifecycleTransaction transaction, GroupEditor editor, CancellationToken ct)
    {
        LockedGroup group = new(transaction, editor);
        return
            await transaction.Connection.ScalarAsync<bool>("select true from groups where id = $1 for no key update", [editor.GroupId], ct)
            && Group.Allows(new(editor.UserId, editor.IsAdmin), AccessAction.Edit, await group.RoleOfAsync(editor.UserId, ct))
            ? group
            : null;
    }

    public Task<string?> RoleOfAsync(Guid userId, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<string>(
            "select role from group_members where group_id = $1 and user_id = $2",
            [editor.GroupId, userId],
            ct
        );

    public Task<Offer> OfferAsync(ListedPerson person, string role, CancellationToken ct) =>
        OfferStore.CreateAsync(
            transaction,
            OfferTarget.Group(editor.GroupId),
            person.Email,
            role,
            editor.UserId,
            editor.SendsMail,
            person,
            ct
        );

    /// <summary>Sets a membership by hand, so that single sign-on no longer removes it.</summary>
    public async Task SetAsync(Guid userId, string role, bool hidesEmail, CancellationToken ct)
    {
        await transaction.Connection.ExecuteAsync(
            """
            insert into group_members as m (group_id, user_id, role, hides_email) values ($1, $2, $3, $4)
            on conflict (group_id, user_id) do update set role = $3, by_sso = false, lapses_at = null, hides_email = m.hides_email and $4
            """,
            [editor.GroupId, userId, role, hidesEmail],
            ct
        );
        await transaction.AuditAsync("group.set_member", editor.GroupId, [("user_id", $"{userId}"), ("role", role)], ct);
    }

    public Task NameAsync(Guid[] userIds, string[] names, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            """
            update group_members m set listed_name = n.name from unnest($2::uuid[], $3::text[]) n (user_id, name)
            where m.group_id = $1 and m.user_id = n.user_id
            """,
            [editor.GroupId, userIds, names],
            ct
        );

    /// <summary>Also withdraws the offers with which the account could return.</summary>
    public async Task RemoveAsync(Guid userId, CancellationToken ct)
    {
        await transaction.Connection.ExecuteAsync(
            $"""delete from offers o using users u where o.group_id = $1 and u.id = $2 and {AddressSql.Same("o.email", "u.email")}""",
            [editor.GroupId, userId],
            ct
        );
        await transaction.Connection.ExecuteAsync(
            "delete from group_members where group_id = $1 and user_id = $2",
            [editor.GroupId, userId],
            ct
        );
        await transaction.AuditAsync("group.remove_member", editor.GroupId, [("user_id", $"{userId}")], ct);
    }

    /// <summary>Withdraws a former manager's offers, which could be to that person, and replaces the other links to pass on.</summary>
    public Task EndLinksOfAsync(Guid managerId, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            """
            with withdrawn as (delete from offers where group_id = $1 and created_by = $2)
            update offers set salt = default where group_id = $1 and created_by <> $2
            """,
            [editor.GroupId, managerId],
            ct
        );

    public Task<bool> IsOverfullAsync(CancellationToken ct) =>
        transaction.Connection.ScalarAsync<bool>(
            "select (select count(*) from group_members where group_id = $1) + (select count(*) from offers where group_id = $1) > $2",
            [editor.GroupId, Group.MaxSize],
            ct
        );
}
