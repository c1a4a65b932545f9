namespace VideoPlatform.Management.Trash;

/// <summary>Who would lose something by a deletion. Each list has its first 20 names.</summary>
/// <param name="Groups">The classes, and the courses of learning platforms, that can watch it.</param>
/// <param name="Playlists">The titles of the playlists that would lose a video, or be lost to a group.</param>
/// <param name="People">The number of people with a grant of their own, or a group's members.</param>
/// <param name="TrashDays">How long it could be restored. Nothing of a deleted account can be.</param>
public sealed record DeletionPreview(
    IReadOnlyList<string> Groups,
    int GroupCount,
    IReadOnlyList<string> Playlists,
    int PlaylistCount,
    int People,
    double TrashDays
);

/// <summary>Follows grants and playlists from what is about to be deleted.</summary>
public sealed class DeletionPreviews(LifecycleDatabase database)
{
    /// <summary>$1 is the kind, $2 and $3 are the ids, and $4 is the caller unless it is an admin.</summary>
    private const string Query = """
        with doomed_videos as (
            select id from videos where state <> 'DELETED' and ($4::uuid is null or owner_id = $4)
                and (id = any(case $1 when 'video' then $2 end) or owner_id = any(case $1 when 'account' then $2 end))),
        lists as (
            select id, title, owner_id from playlists
            where id in (select playlist_id from playlist_videos join doomed_videos on id = video_id)
            union select id, title, owner_id from playlists where ($4 is null or owner_id = $4)
                and (id = any(case $1 when 'playlist' then $2 end) or owner_id = any(case $1 when 'account' then $2 end))),
        lives as (
            select channel_id as id from channel_videos join doomed_videos on id = video_id
            union select id from channels where ($4 is null or owner_id = $4)
                and (id = any(case $1 when 'channel' then $3 end) or owner_id = any(case $1 when 'account' then $2 end))),
        audience as ( -- who watches another account's playlist is that account's secret
            select group_id, user_id from grants where video_id in (table doomed_videos)
            union select group_id, user_id from grants where playlist_id in (select id from lists where $4 is null or owner_id = $4)
            union select group_id, user_id from grants where channel_id in (table lives)
            union select null, user_id from group_members where group_id = any(case when $1 = 'group' and $4 is null then $2 end)),
        classes as (select name from groups where id in (select group_id from audience)),
        courses as (
            select title from lists where $1 <> 'playlist'
            union all select title from playlists
            where id in (select playlist_id from grants where group_id = any(case when $1 = 'group' and $4 is null then $2 end)))
        select array(select name from classes order by 1 limit 20), (select count(*)::int from classes),
            array(select title from courses order by 1 limit 20), (select count(*)::int from courses),
            (select count(user_id)::int from audience)
        """;

    /// <param name="ownerId">Null for an admin. What another account owns counts as nothing.</param>
    public async Task<DeletionPreview> ReadAsync(string kind, string[] ids, Guid? ownerId, TimeSpan period, CancellationToken ct) =>
        (
            await database.Source.FirstAsync(
                Query,
                [kind, ids.Select(id => Guid.TryParse(id, out var uuid) ? uuid : Guid.Empty).ToArray(), ids, ownerId],
                row => new DeletionPreview(
                    row.GetFieldValue<string[]>(0),
                    row.GetInt32(1),
                    row.GetFieldValue<string[]>(2),
                    row.GetInt32(3),
                    row.GetInt32(4),
                    period.TotalDays
                ),
                ct
            )
        )!;
}
