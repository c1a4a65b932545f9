namespace Lifecycle.Store.Lti;

/// <summary>A course that has a link to a video, a playlist or a channel.</summary>
/// <param name="Kind">video, playlist or channel.</param>
/// <param name="State">active, requested or ended.</param>
public sealed record LtiUse(Guid Id, string Kind, string ContentId, string Title, string Course, string Platform, string State);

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

    private const string Owned = """
        (select u.*, 'video' as kind, v.id::text as content_id, coalesce(v.title, v.file_name, '') as title, v.owner_id
         from lti_uses u join videos v on v.id = u.video_id and v.state <> 'DELETED'
         union all
         select u.*, 'playlist', l.id::text, l.title, l.owner_id from lti_uses u join playlists l on l.id = u.playlist_id
         union all
         select u.*, 'channel', c.id, c.title, c.owner_id from lti_uses u join channels c on c.id = u.channel_id) u
        """;

    /// <summary>Newest first.</summary>
    public Task<List<LtiUse>> ListAsync(Guid ownerId, string? state, Guid? below, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select u.id, u.kind, u.content_id, u.title, n.name, p.name, {State}
            from {Owned}
            join groups n on n.id = u.group_id join lti_courses c on c.group_id = u.group_id join lti_platforms p on p.id = c.platform_id
            where u.owner_id = $1 and ($2::text is null or {State} = $2) and ($3::uuid is null or u.id < $3) order by u.id desc limit $4
            """,
            [ownerId, state, below, most],
            row => new LtiUse(
                row.GetGuid(0),
                row.GetString(1),
                row.GetString(2),
                row.GetString(3),
                row.GetString(4),
                row.GetString(5),
                row.GetString(6)
            ),
            ct
        );

    public async Task<bool> MayDecideAsync(Principal caller, Guid id, CancellationToken ct) =>
        await database.Source.ScalarAsync<Guid?>($"select owner_id from {Owned} where id = $1", [id], ct) is { } ownerId
        && caller.May(AccessAction.Manage, new(ownerId, Visibility.Private));

    public async Task DecideAsync(Guid id, bool allows, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await DecideAsync(transaction, id, allows ? Allow : End, ct);
        await transaction.CommitAsync(ct);
    }

    internal static async Task DecideAsync(LifecycleTransaction transaction, Guid id, string action, CancellationToken ct)
    {
        var connection = transaction.Connection;
        var (group, content) = await connection.FirstAsync(
            """
            update lti_uses set is_decided = true where id = $1
            returning group_id::text, coalesce(video_id::text, playlist_id::text, channel_id)
            """,
            [id],
            row => (row.GetString(0), row.GetString(1)),
            ct
        );
        await (
            action != End
                ? connection.ExecuteAsync(
                    """
                    insert into grants (id, video_id, playlist_id, channel_id, group_id, role)
                    select $2, video_id, playlist_id, channel_id, group_id, 'viewer' from lti_uses where id = $1 on conflict do nothing
                    """,
                    [id, Guid.CreateVersion7()],
                    ct
                )
                : connection.ExecuteAsync($"delete from grants g using lti_uses u where u.id = $1 and {IsItsGrant}", [id], ct)
        );
        await transaction.AuditAsync(action, id, [("group_id", group), ("opens", content)], ct);
    }
}
