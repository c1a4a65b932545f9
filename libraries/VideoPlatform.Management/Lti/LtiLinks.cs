using VideoPlatform.Management.Sharing;

namespace VideoPlatform.Management.Lti;

/// <summary>A video, a playlist or a channel.</summary>
public sealed record LtiTarget(Guid? VideoId = null, Guid? PlaylistId = null, string? ChannelId = null)
{
    internal GrantTarget OwnedBy(Guid ownerId) =>
        new(
            VideoId is not null ? SharedKind.Video
                : PlaylistId is not null ? SharedKind.Playlist
                : SharedKind.Channel,
            new(ownerId, Visibility.Private, ChannelId ?? $"{VideoId ?? PlaylistId}")
        );
}

/// <param name="State">Of its use in one course: active, requested or ended.</param>
public sealed record LtiLink(Guid Id, LtiTarget Target, Guid UseId, string State);

/// <summary>Keeps what the links in courses name, and follows them into copies of a course.</summary>
public sealed class LtiLinks(LifecycleDatabase database)
{
    private const string Uses = """
        lti_links l join lti_uses u on u.video_id = l.video_id or u.playlist_id = l.playlist_id or u.channel_id = l.channel_id
        """;

    /// <summary>Whether the course has had a column for the target.</summary>
    public Task<bool> IsGradedAsync(Guid groupId, LtiTarget target, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            "select is_graded from lti_uses where group_id = $1 and (video_id = $2::uuid or playlist_id = $3::uuid)",
            [groupId, target.VideoId, target.PlaylistId],
            ct
        );

    /// <summary>Lets a course watch the target, which the caller must be allowed to share.</summary>
    public async Task<(GrantOutcome Outcome, Guid LinkId)> CreateAsync(
        Guid ownerId,
        Guid groupId,
        LtiTarget target,
        bool isGraded,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        if (!await LtiUses.LockAsync(transaction, groupId, target.OwnedBy(ownerId), ct))
        {
            return (GrantOutcome.TargetChanged, Guid.Empty);
        }

        object?[] values = [target.VideoId, target.PlaylistId, target.ChannelId, isGraded];
        await transaction.Connection.ExecuteAsync(
            "insert into lti_links (video_id, playlist_id, channel_id, is_graded) values ($1, $2, $3, $4) on conflict do nothing",
            values,
            ct
        );
        var id = await transaction.Connection.ScalarAsync<Guid>(
            "select id from lti_links where (video_id = $1 or playlist_id = $2 or channel_id = $3) and is_graded = $4",
            values,
            ct
        );
        var link = await UseAsync(transaction.Connection, id, groupId, isGraded, ct);
        return (await LtiUses.DecideAndCommitAsync(transaction, link!.UseId, LtiUses.Allow, ct), id);
    }

    public async Task<LtiLink?> FindAsync(LtiSession session, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return await FindAsync(connection, session.LinkId, session.GroupId, ct);
    }

    /// <summary>Asks the owner about a link in a new course, unless the nearest original that was decided may watch.</summary>
    /// <returns>The use that may follow its original.</returns>
    internal static async Task<Guid?> FollowAsync(LifecycleTransaction transaction, LtiLaunch launch, Guid groupId, CancellationToken ct)
    {
        var connection = transaction.Connection;
        return
            launch.LinkId is { } id
            && await UseAsync(connection, id, groupId, launch.HasColumn, ct) is { State: LtiUses.Requested } link
            && await connection.ScalarAsync<bool>(
                $"""
                select {LtiUses.IsGranted} from {Uses} join lti_courses c on c.group_id = u.group_id
                where l.id = $1 and c.platform_id = $2 and c.deployment_id = $3 and c.context_id = any($4) and u.is_decided
                order by array_position($4, c.context_id) limit 1
                """,
                [id, launch.PlatformId, launch.DeploymentId, launch.History.ToArray()],
                ct
            )
            ? link.UseId
            : null;
    }

    private static async Task<LtiLink?> UseAsync(NpgsqlConnection connection, Guid id, Guid groupId, bool isGraded, CancellationToken ct)
    {
        await connection.ExecuteAsync(
            """
            insert into lti_uses (id, group_id, video_id, playlist_id, channel_id)
            select $3, $2, video_id, playlist_id, channel_id from lti_links where id = $1 on conflict do nothing
            """,
            [id, groupId, Guid.CreateVersion7()],
            ct
        );
        var link = await FindAsync(connection, id, groupId, ct);
        if (isGraded && link is { Target.ChannelId: null })
        {
            await connection.ExecuteAsync("update lti_uses set is_graded = true where id = $1 and not is_graded", [link.UseId], ct);
        }

        return link;
    }

    private static Task<LtiLink?> FindAsync(NpgsqlConnection connection, Guid? id, Guid groupId, CancellationToken ct) =>
        connection.FirstAsync(
            $"""
            select l.id, l.video_id, l.playlist_id, l.channel_id, u.id, {LtiUses.State}
            from {Uses} where l.id = $1::uuid and u.group_id = $2
            """,
            [id, groupId],
            row => new LtiLink(
                row.GetGuid(0),
                new(row.GetNullable<Guid?>(1), row.GetNullable<Guid?>(2), row.GetNullable<string>(3)),
                row.GetGuid(4),
                row.GetString(5)
            ),
            ct
        );
}
