using VideoPlatform.Management.Sharing;

namespace VideoPlatform.Management.Lti;

/// <summary>A course that has a link to a video, a playlist or a channel.</summary>
/// <param name="Kind">video, playlist or channel.</param>
/// <param name="State">active, requested or ended.</param>
/// <param name="ContextId">The platform's ID of the course. Unlike its title, no instructor chooses it.</param>
public sealed record LtiUse(
    Guid Id,
    string Kind,
    string ContentId,
    string Title,
    string Course,
    string Platform,
    string State,
    string DeploymentId,
    string ContextId,
    Guid CourseId
);

/// <summary>Keeps the owners' decisions about courses. Only the course's grant gives access, so removing that ends a use too.</summary>
public sealed class LtiUses(LifecycleDatabase database)
{
    public const string Active = "active";
    public const string Requested = "requested";
    public const string Ended = "ended";

    // The decisions, as the audit log names them.
    internal const string Allow = "lti_use.allow";
    internal const string Copy = "lti_use.copy";
    internal const string End = "lti_use.end";

    internal const string IsGranted = $"exists (select from grants g where {IsItsGrant})";
    internal const string State = $"case when {IsGranted} then '{Active}' when u.is_decided then '{Ended}' else '{Requested}' end";

    private const string IsItsGrant =
        "g.group_id = u.group_id and (g.video_id = u.video_id or g.playlist_id = u.playlist_id or g.channel_id = u.channel_id)";

    internal const string Owned = """
        (select u.*, 'video' as kind, v.id::text as content_id, coalesce(v.title, v.file_name, '') as title, v.owner_id
         from lti_uses u join videos v on v.id = u.video_id and v.state <> 'DELETED'
         union all
         select u.*, 'playlist', l.id::text, l.title, l.owner_id from lti_uses u join playlists l on l.id = u.playlist_id
         union all
         select u.*, 'channel', c.id, c.title, c.owner_id from lti_uses u join channels c on c.id = u.channel_id) u
        """;

    /// <summary>Newest first.</summary>
    public Task<List<LtiUse>> ListAsync(Guid ownerId, string? state, Guid? courseId, Guid? below, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select u.id, u.kind, u.content_id, u.title, n.name as course, p.name as platform, {State} as state,
                c.deployment_id, c.context_id, u.group_id as course_id
            from {Owned}
            join groups n on n.id = u.group_id join lti_courses c on c.group_id = u.group_id join lti_platforms p on p.id = c.platform_id
            where u.owner_id = $1 and ($2::text is null or {State} = $2) and ($3::uuid is null or u.group_id = $3)
                and ($4::uuid is null or u.id < $4) order by u.id desc limit $5
            """,
            [ownerId, state, courseId, below, most],
            row => row.Map(rows => rows.GetRowParser<LtiUse>()),
            ct
        );

    /// <summary>Names a use's owner. Only instructors of the owner's own platform get the address.</summary>
    public Task<string?> WhomToAskAsync(Guid id, Guid platformId, CancellationToken ct) =>
        database.Source.ScalarAsync<string>(
            $"""
            select coalesce(o.display_name, case when exists (select from lti_identities i where i.user_id = o.id and i.platform_id = $2)
                then case when o.email like '%@lti.invalid' then nullif(split_part(o.email, '.', 1), 'instructor') else o.email end end)
            from {Owned} join users o on o.id = u.owner_id and o.disabled_at is null where u.id = $1
            """,
            [id, platformId],
            ct
        );

    public async Task<bool> MayDecideAsync(Principal caller, Guid id, CancellationToken ct) =>
        await database.Source.ScalarAsync<Guid?>($"select owner_id from {Owned} where id = $1", [id], ct) is { } ownerId
        && caller.May(AccessAction.Manage, new(ownerId, Visibility.Private));

    public async Task<GrantOutcome> DecideAsync(Guid id, bool allows, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        return await DecideAndCommitAsync(transaction, id, allows ? Allow : End, ct);
    }

    internal static async Task<GrantOutcome> DecideAndCommitAsync(
        LifecycleTransaction transaction,
        Guid id,
        string action,
        CancellationToken ct
    )
    {
        var outcome = await DecideAsync(transaction, id, action, ct);
        await (outcome == GrantOutcome.Saved ? transaction.CommitAsync(ct) : Task.CompletedTask);
        return outcome;
    }

    internal static async Task<GrantOutcome> DecideAsync(LifecycleTransaction transaction, Guid id, string action, CancellationToken ct)
    {
        var connection = transaction.Connection;
        var (groupId, target) = await connection.FirstAsync(
            $"select group_id, kind, owner_id, content_id from {Owned} where id = $1 and owner_id is not null",
            [id],
            row => (row.GetGuid(0), TargetOf(row.GetString(1), new(row.GetGuid(2), Visibility.Private, row.GetString(3)))),
            ct
        );
        if (
            target is null
            || !await LockAsync(transaction, groupId, target, ct)
            || (action == Copy && await connection.ScalarAsync<bool>("select is_decided from lti_uses where id = $1", [id], ct))
        )
        {
            return GrantOutcome.TargetChanged;
        }

        await GrantStore.DecideCourseAsync(transaction, target, groupId, ct);
        if (action == End)
        {
            await GrantStore.RevokeAsync(transaction, target, groupId, ct);
        }
        else if (!await GrantStore.AdmitCourseAsync(transaction, target, groupId, ct))
        {
            return GrantOutcome.TooMany;
        }

        await transaction.AuditAsync(action, id, [("group_id", $"{groupId}"), ("opens", target.Resource.Id)], ct);
        return GrantOutcome.Saved;
    }

    internal static async Task<bool> LockAsync(LifecycleTransaction transaction, Guid groupId, GrantTarget target, CancellationToken ct) =>
        await GrantStore.LockGranteeAsync(transaction, groupId, ct) is not null && await target.LockAsync(transaction, ct);

    internal static GrantTarget TargetOf(string kind, AccessResource resource) =>
        new(new[] { SharedKind.Video, SharedKind.Playlist, SharedKind.Channel }.Single(each => each.Name == kind), resource);
}
