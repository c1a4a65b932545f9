namespace VideoPlatform.Management.Accounts;

/// <summary>An account whose rights can be reduced in the current transaction. No admin can lose the role meanwhile.</summary>
internal sealed class LockedAccount(LifecycleTransaction transaction, User user, List<Guid> admins)
{
    public User User => user;

    public bool IsLastAdmin => user is { Role: Role.Admin, IsSuspended: false } && admins.TrueForAll(admin => admin == user.Id);

    /// <summary>Locks upload tokens first, as uploads do, and admins in the order of their ids. Both prevent deadlocks.</summary>
    /// <returns>Null if there is no such account.</returns>
    public static async Task<LockedAccount?> LockAsync(LifecycleTransaction transaction, Guid id, CancellationToken ct)
    {
        await transaction.Connection.ExecuteAsync("select from upload_tokens where owner_id = $1 order by id for update", [id], ct);
        var admins = await LockAdminsAsync(transaction, ct);
        return await UserStore.LockAsync(transaction, id, ct) is { } user ? new(transaction, user, admins) : null;
    }

    public static Task<List<Guid>> LockAdminsAsync(LifecycleTransaction transaction, CancellationToken ct) =>
        transaction.Connection.ListAsync(
            "select id from users where role = 'admin' and disabled_at is null order by id for no key update",
            [],
            row => row.GetGuid(0),
            ct
        );

    /// <summary>If two admins remove each other, the second is no longer an admin when it gets the locks.</summary>
    public bool IsAnotherAdmin(Guid callerId) => callerId != user.Id && admins.Contains(callerId);

    public async Task SetRoleAsync(Role role, CancellationToken ct)
    {
        await LockGroupsAsync(ct);

        // A former admin could regain the role with a link.
        await transaction.Connection.ExecuteAsync(
            """
            with withdrawn as (delete from account_links where created_by = $1 and $2 <> 'admin'),
                retracted as (delete from offers where created_by = $1 and $2 <> 'admin' and $3)
            update users set role = $2 where id = $1
            """,
            [user.Id, role.Name(), user.Role == Role.Admin],
            ct
        );
        if (role == Role.Viewer)
        {
            await EndUploadsAsync(ct);
        }
    }

    /// <summary>Ends every credential for good. Only the password and the identity remain, for a reinstatement.</summary>
    public async Task SuspendAsync(CancellationToken ct)
    {
        await LockGroupsAsync(ct);
        await ExecuteAsync(
            """
            with ended as (delete from logins where user_id = $1),
            revoked as (delete from api_keys where user_id = $1),
            rekeyed as (update channels set key_salt = default where owner_id = $1),
            unsigned as (delete from signing_keys where owner_id = $1),
            retracted as (delete from offers where created_by = $1),
            relinked as (
                update offers set salt = default
                where created_by <> $1 and group_id in (select group_id from group_members where user_id = $1 and role = 'manager')),
            withdrawn as (delete from account_links where $1 in (user_id, created_by))
            update users set disabled_at = now(), api_key_version = api_key_version + 1 where id = $1
            """,
            ct
        );
        await EndUploadsAsync(ct);
        await ExecuteAsync(
            "update webhooks set is_active = false, disabled_reason = 'The account was suspended.' where owner_id = $1 and is_active",
            ct
        );
    }

    public Task ReinstateAsync(CancellationToken ct) => ExecuteAsync("update users set disabled_at = null where id = $1", ct);

    /// <summary>Removes everything by which the account's holder has access.</summary>
    public async Task EvictAsync(CancellationToken ct)
    {
        await SuspendAsync(ct);
        await transaction.Connection.RaiseAsync(TableEvent.Eviction, [user.Id], ct);
        await ExecuteAsync("update users set password_hash = '' where id = $1", ct);
    }

    /// <param name="keepsContent">Whether a suspended account without a name stays, which holds the content for the admins.</param>
    public async Task CloseAsync(CancellationToken ct, bool keepsContent = false)
    {
        const string OwnsContent = """
            select exists (select from videos where owner_id = $1 and state <> 'DELETED') or exists (select from trash where owner_id = $1)
                or exists (select from videos v join restorable_videos r on r.video_id = v.id where owner_id = $1)
                or exists (select from playlists where owner_id = $1) or exists (select from channels where owner_id = $1)
                or exists (select from streams where owner_id = $1 and not exists (select from videos where id = video_id))
            """;
        keepsContent = keepsContent && await transaction.Connection.ScalarAsync<bool>(OwnsContent, [user.Id], ct);
        await transaction.AuditAsync("user.delete", user.Id, [("email", user.Email), ("keep_content", keepsContent ? "true" : null)], ct);
        await EvictAsync(ct);
        await transaction.Connection.RaiseAsync(TableEvent.Closure, [user.Id], ct);
        await ExecuteAsync(AddressSql.WithdrawTwinOffers, ct);
        await transaction.Connection.ExecuteAsync(
            $"""
            with withdrawn as (delete from offers o where {AddressSql.Same("o.email", "$2")}
                and lower($2) = (select verified_email from users where id = $1))
            update users set role = 'user', verified_email = null, display_name = null, language = null,
                closed_at = case when not $3 then now() end, left_at = case when $3 then now() end,
                email = id || case when $3 then '@former.invalid' else '@closed.invalid' end
            where id = $1
            """,
            [user.Id, user.Email, keepsContent],
            ct
        );
    }

    /// <summary>
    /// The new fencing token refuses clients that are still sending. Upload cleanup then removes what they have sent. A recording is ended
    /// instead, and shares the fate of the account's videos.
    /// </summary>
    private Task<int> EndUploadsAsync(CancellationToken ct) =>
        ExecuteAsync(
            """
            with unissued as (delete from upload_tokens where owner_id = $1),
            ended as (
                update upload_sessions set ends_at = now(), lock_token = null, lock_until = null
                where owner_id = $1 and ends_at is not null)
            update videos set upload_token = nextval('lease_tokens'), upload_lease = now()
            where owner_id = $1 and state = 'UPLOADING' and upload_lease > now() and not is_tus_recording
            """,
            ct
        );

    private Task<int> ExecuteAsync(string sql, CancellationToken ct) => transaction.Connection.ExecuteAsync(sql, [user.Id], ct);

    /// <summary>A manager's list locks a group's offers in its own order, so the group is locked before them.</summary>
    private async Task LockGroupsAsync(CancellationToken ct) =>
        await ExecuteAsync(
            """
            select from groups where id in (
                select group_id from offers where created_by = $1
                union select group_id from group_members where user_id = $1 and role = 'manager')
            order by id for no key update
            """,
            ct
        );
}
