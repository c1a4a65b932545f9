using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Lti.Protocol;

namespace VideoPlatform.Management.Lti;

/// <summary>One launch. Unlike a login, it opens only the routes of the learning platform's frame.</summary>
/// <param name="NeedsCode">Whether an instructor must still give a code, before the launch can act for the account.</param>
public sealed record LtiSession(
    User User,
    byte[] Hash,
    Guid IdentityId,
    bool IsConnected,
    Guid PlatformId,
    string DeploymentId,
    Guid GroupId,
    bool IsInstructor,
    bool IsGuest,
    Guid? LinkId,
    string? LineItem,
    DeepLinkReturn? Return,
    bool SuggestsGrade,
    bool NeedsCode
)
{
    /// <summary>Never an admin, whatever the account's role.</summary>
    public Principal Principal => new(User.Id);
}

/// <summary>Turns launches into sessions, and keeps their hashes.</summary>
public sealed class LtiSessions(LifecycleDatabase database) : IDisposable
{
    private const long MaxPerPerson = 100;
    private const int LapseBatch = 500;

    private static readonly TimeSpan _life = TimeSpan.FromHours(8);

    /// <summary>Less than the web client waits for the API.</summary>
    private static readonly TimeSpan _queuesFor = TimeSpan.FromSeconds(25);

    /// <summary>A class launches together. It queues here, because a request gets 503 after a short wait for a connection.</summary>
    private readonly SemaphoreSlim _launching = new(3);

    public void Dispose() => _launching.Dispose();

    /// <returns>The session's secret, or null if the account is suspended.</returns>
    public async Task<string?> BeginAsync(LtiLaunch launch, CancellationToken ct)
    {
        if (!await _launching.WaitAsync(_queuesFor, ct))
        {
            throw new LtiException("Too many launches are waiting. Try again.", isOutage: true);
        }

        try
        {
            var admitted = await AdmitAsync(launch, ct);
            if (admitted is (_, var userId, { } copiedUseId))
            {
                // A grant locks the owner's account. Holding the visitor's meanwhile could deadlock with the owner's own launch.
                await using var transaction = await database.BeginAsync(ct);
                await LtiUses.DecideAndCommitAsync(transaction.ActingAs(userId), copiedUseId, LtiUses.Copy, ct);
            }

            return admitted?.Secret;
        }
        finally
        {
            _launching.Release();
        }
    }

    private async Task<(string Secret, Guid UserId, Guid? CopiedUseId)?> AdmitAsync(LtiLaunch launch, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LtiIdentities.AdmitAsync(transaction, launch, ct) is not var (identityId, user))
        {
            return null;
        }

        var groupId = await LtiCourses.JoinAsync(transaction, launch, user.Id, ct);
        var copiedUseId = await LtiLinks.FollowAsync(transaction, launch, groupId, ct);
        var suggestsGrade = launch.Return is not null && (launch.HasColumn || await LtiCourses.HasGradesAsync(transaction, launch, ct));
        var secret = AccountLink.NewToken();
        await transaction.Connection.ExecuteAsync(
            """
            with ended as (
                delete from lti_sessions
                where hash = any(array(select hash from lti_sessions where identity_id = $2 order by expires_at desc offset $12)))
            insert into lti_sessions (
                hash, identity_id, key_version, group_id, is_instructor, link_id, line_item, return_url, return_data, takes_grades,
                expires_at, is_guest, suggests_grade)
            values ($1, $2, $3, $4, $5, $6::uuid, $7::text, $8::text, $9::text, $10, now() + $11, $13, $14)
            """,
            [
                AccountLink.HashOf(secret),
                identityId,
                user.ApiKeyVersion,
                groupId,
                launch.IsInstructor || launch.IsGuest,
                launch.LinkId,
                launch.LineItem,
                launch.Return?.Url,
                launch.Return?.Data,
                launch.Return?.TakesGrades == true,
                _life,
                MaxPerPerson - 1,
                launch.IsGuest,
                suggestsGrade,
            ],
            ct
        );
        await transaction.CommitAsync(ct);
        return (secret, user.Id, copiedUseId);
    }

    /// <returns>Null once it has expired, or its account's credentials, its membership or its deployment have ended.</returns>
    public Task<LtiSession?> FindAsync(string secret, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select u.*, s.hash, i.id as identity_id, i.is_connected, p.id as platform_id, c.deployment_id, s.group_id, s.is_instructor,
                   s.link_id, s.line_item, s.return_url as url, s.return_data as data, s.takes_grades,
                   s.is_guest, s.suggests_grade,
                   s.is_instructor and not s.has_code and exists (select from second_factors f where f.user_id = u.id) as needs_code
            from lti_sessions s
            join lti_identities i on i.id = s.identity_id
            join (select {UserStore.Columns} from users where disabled_at is null) u on u.id = i.user_id
            join lti_courses c on c.group_id = s.group_id
            join lti_platforms p on p.id = c.platform_id and c.deployment_id = any(p.deployment_ids)
            where s.hash = $1 and s.expires_at > now() and s.key_version = u.api_key_version
                and (s.is_guest or exists (select from group_members m where m.group_id = s.group_id and m.user_id = u.id))
            """,
            [AccountLink.HashOf(secret)],
            Map,
            ct
        );

    public Task RecordCodeAsync(LtiSession session, CancellationToken ct) =>
        database.Source.ExecuteAsync("update lti_sessions set has_code = true where hash = $1", [session.Hash], ct);

    /// <summary>Deletes expired sessions, and memberships that no launch has renewed.</summary>
    public async Task DeleteLapsedAsync(CancellationToken ct)
    {
        await database.Source.ExecuteAsync("delete from lti_sessions where expires_at < now()", [], ct);
        int removed;
        do
        {
            await using var transaction = await database.BeginAsync(ct);
            removed = await LaunchAccounts.LeaveCoursesAsync(
                transaction,
                "(group_id, user_id) in (select group_id, user_id from group_members where lapses_at < now() limit $1 for update)",
                LapseBatch,
                ct
            );
            await transaction.CommitAsync(ct);
        } while (removed == LapseBatch);
    }

    private static LtiSession Map(NpgsqlDataReader row) =>
        row.Map(rows => rows.GetRowParser<LtiSession>(), nameof(LtiSession.User), nameof(LtiSession.Return)) with
        {
            User = UserStore.Map(row),
            Return = row["url"] is DBNull ? null : row.Map(rows => rows.GetRowParser<DeepLinkReturn>()),
        };
}
