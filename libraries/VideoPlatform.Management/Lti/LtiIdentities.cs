using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Lti;

/// <summary>Stores which person of a learning platform has which account.</summary>
public sealed class LtiIdentities(LifecycleDatabase database)
{
    private const int MaxNameChars = 30;

    /// <returns>The names of the platforms that the account has connected.</returns>
    public Task<List<string>> ListAsync(Guid userId, CancellationToken ct) =>
        database.Source.ListAsync(
            """
            select distinct p.name from lti_identities i join lti_platforms p on p.id = i.platform_id
            where i.user_id = $1 and i.is_connected order by 1
            """,
            [userId],
            row => row.GetString(0),
            ct
        );

    /// <summary>An unfinished upload cannot move to another account.</summary>
    public Task<bool> IsUploadingAsync(Guid userId, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            """
            select exists (
                select from videos where owner_id = $1 and (state = 'COMPLETING' or (state = 'UPLOADING' and upload_lease > now())))
            """,
            [userId],
            ct
        );

    /// <summary>Moves the person, with this session and the courses, to the account that has made the code.</summary>
    /// <returns>False if the code is invalid, or the person is already connected.</returns>
    public async Task<bool> ConnectAsync(LtiSession session, string code, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await LockedAccount.LockAsync(transaction, session.User.Id, ct) is not { } former
            || await LtiCodes.UseAsync(transaction, LtiCodes.Connect, code, ct) is not { } userId
            || await transaction.Connection.ExecuteAsync(
                "update lti_identities set user_id = $2, is_connected = true where id = $1 and not is_connected",
                [session.IdentityId, userId],
                ct
            ) == 0
        )
        {
            return false;
        }

        await transaction.Connection.ExecuteAsync(
            """
            with ended as (delete from lti_sessions where identity_id = $1 and hash <> $4),
                 kept as (
                     update lti_sessions set key_version = (select api_key_version from users where id = $2), has_code = true
                     where hash = $4),
                 trashed as (update trashed_rows set user_id = $2 where user_id = $3 and source in ('lti_scores', 'lti_progress')),
                 moved as (delete from group_members where user_id = $3 and lapses_at is not null returning group_id, lapses_at)
            insert into group_members (group_id, user_id, role, lapses_at) select group_id, $2, 'member', lapses_at from moved
            on conflict do nothing
            """,
            [session.IdentityId, userId, session.User.Id, session.Hash],
            ct
        );
        await transaction.AuditAsync("user.connect_lti", userId, [("platform", $"{session.PlatformId}")], ct);
        await LaunchAccounts.CloseIfUnusedAsync(transaction, former, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    public async Task DisconnectAsync(Guid userId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await LaunchAccounts.DisconnectAsync(transaction, userId, ct);
        await transaction.CommitAsync(ct);
    }

    /// <summary>Finds or creates the person's account, and locks it.</summary>
    /// <returns>Null if it is suspended.</returns>
    internal static async Task<(Guid Id, User User)?> AdmitAsync(LifecycleTransaction transaction, LtiLaunch launch, CancellationToken ct)
    {
        // A page with several videos launches them together.
        var connection = transaction.Connection;
        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended($1, 0))", [$"lti person {launch.Subject}"], ct);
        var (id, userId, hasTaught) = await connection.FirstAsync(
            "select id, user_id, has_taught from lti_identities where platform_id = $1 and subject = $2",
            [launch.PlatformId, launch.Subject],
            row => (row.GetGuid(0), row.GetGuid(1), row.GetBoolean(2)),
            ct
        );
        if (id == Guid.Empty)
        {
            return await CreateAsync(transaction, launch, ct);
        }

        if (await UserStore.LockAsync(transaction.ActingAs(userId), userId, ct) is not { IsSuspended: false } user)
        {
            return null;
        }

        await connection.ExecuteAsync(
            "update lti_identities set launched_on = default where id = $1 and launched_on < current_date",
            [id],
            ct
        );

        // Only once, so that an admin can take the role away again.
        if (launch.IsInstructor && !hasTaught)
        {
            await connection.ExecuteAsync("update lti_identities set has_taught = true where id = $1", [id], ct);
            if (user.Role == Role.Viewer)
            {
                await connection.ExecuteAsync("update users set role = 'user' where id = $1", [userId], ct);
                await transaction.AuditAsync("user.update", userId, [("role", "user"), ("by", "lti")], ct);
            }
        }

        return (id, user);
    }

    /// <summary>The address receives no mail. It shows admins the name of an instructor, who can upload, but not a learner's.</summary>
    private static async Task<(Guid Id, User User)> CreateAsync(LifecycleTransaction transaction, LtiLaunch launch, CancellationToken ct)
    {
        var letters = string.Concat($"{launch.PersonName}".Where(char.IsLetter).Take(MaxNameChars));
        var (name, role) = launch.IsInstructor ? (letters.Length > 0 ? letters : "instructor", Role.User) : ("learner", Role.Viewer);
        var user = await LaunchAccounts.CreateAsync(transaction, name, role, ct);
        var id = Guid.CreateVersion7();
        await transaction.Connection.ExecuteAsync(
            "insert into lti_identities (id, platform_id, subject, user_id, has_taught) values ($1, $2, $3, $4, $5)",
            [id, launch.PlatformId, launch.Subject, user.Id, launch.IsInstructor],
            ct
        );
        return (id, user);
    }
}
