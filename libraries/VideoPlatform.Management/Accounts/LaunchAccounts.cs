namespace VideoPlatform.Management.Accounts;

/// <summary>Makes accounts for the people of learning platforms, and takes back what launches have given to an account.</summary>
internal static class LaunchAccounts
{
    public static async Task<User> CreateAsync(LifecycleTransaction transaction, string name, Role role, CancellationToken ct) =>
        (await UserStore.InsertAsync(transaction, $"{name}.{Guid.NewGuid():N}@lti.invalid", "", role, "lti", ct))!;

    /// <summary>Closes the account that a person has left, unless an admin has given it a login, or it still owns content.</summary>
    public static async Task CloseIfUnusedAsync(LifecycleTransaction transaction, LockedAccount account, CancellationToken ct)
    {
        // The locks keep an upload from finishing before the closure aborts it.
        var isUnused = await transaction.Connection.ScalarAsync<bool>(
            """
            with owned as materialized (select state from videos where owner_id = $1 order by id for update)
            select password_hash = '' and role <> 'admin' and email like '%@lti.invalid'
                and not exists (select from owned where state = any($2) or state = 'COMPLETING')
                and not exists (select from playlists where owner_id = $1) and not exists (select from channels where owner_id = $1)
                and not exists (select from restorable_videos r join videos v on v.id = r.video_id where v.owner_id = $1)
                and not exists (select from trash where owner_id = $1)
                and not exists (select from streams where owner_id = $1)
            from users where id = $1
            """,
            [account.User.Id, VideoLifecycle.VisibleNames],
            ct
        );
        if (isUnused)
        {
            await account.CloseAsync(ct);
        }
    }

    /// <summary>Each connected person gets a separate account again, and so keeps their scores.</summary>
    public static async Task DisconnectAsync(LifecycleTransaction transaction, Guid userId, CancellationToken ct)
    {
        await transaction.LockAccountAsync(userId, ct);
        var identities = await transaction.Connection.ListAsync(
            "select id, has_taught from lti_identities where user_id = $1 and is_connected",
            [userId],
            row => (row.GetGuid(0), row.GetBoolean(1)),
            ct
        );
        if (identities.Count == 0)
        {
            return;
        }

        await transaction.AuditAsync("user.disconnect_lti", userId, ct);
        await LeaveCoursesAsync(transaction, "user_id = $1", userId, ct);
        foreach (var (id, hasTaught) in identities)
        {
            var separate = await CreateAsync(transaction, hasTaught ? "instructor" : "learner", hasTaught ? Role.User : Role.Viewer, ct);
            await transaction.Connection.ExecuteAsync(
                """
                with ended as (delete from lti_sessions where identity_id = $1)
                update lti_identities set user_id = $2, is_connected = false where id = $1
                """,
                [id, separate.Id],
                ct
            );
        }
    }

    /// <summary>Ends the memberships from launches that match an SQL condition, and counts them.</summary>
    public static async Task<int> LeaveCoursesAsync(LifecycleTransaction transaction, string condition, object value, CancellationToken ct)
    {
        var left = await transaction.Connection.ListAsync(
            $"delete from group_members where lapses_at is not null and {condition} returning group_id, user_id",
            [value],
            row => (row.GetGuid(0), row.GetGuid(1)),
            ct
        );
        foreach (var (groupId, userId) in left)
        {
            await transaction.AuditAsync("group.remove_member", groupId, [("user_id", $"{userId}"), ("by", "lti")], ct);
        }

        return left.Count;
    }
}
