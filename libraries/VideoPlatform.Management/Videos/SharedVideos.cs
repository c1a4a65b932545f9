namespace VideoPlatform.Management.Videos;

/// <summary>Finds the videos that others can watch through a grant or a share link: their own, a playlist's or a channel's.</summary>
internal sealed class SharedVideos(LifecycleDatabase database)
{
    public Task<List<Guid>> AmongAsync(Guid[] videoIds, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select shown.id from unnest($1) shown (id)
            where {IsShared("video_id", "shown.id")}
                or exists (select from playlist_videos p where video_id = shown.id and {IsShared("playlist_id", "p.playlist_id")} offset 0)
                or exists (select from channel_videos c where video_id = shown.id and {IsShared("channel_id", "c.channel_id")} offset 0)
            """,
            [videoIds],
            row => row.GetGuid(0),
            ct
        );

    private static string IsShared(string column, string id) =>
        $"(exists (select from grants where {column} = {id} offset 0) "
        + $"or exists (select from share_links where {column} = {id} and expires_at > now() offset 0))";
}
