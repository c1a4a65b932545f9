namespace Storage.Metadata.Videos;

/// <summary>The V-Stack API's states of a video.</summary>
internal static class StoredVideoStatus
{
    public const string Uploading = "uploading";
    public const string Active = "active";

    /// <summary>Permanent: the chunks are removed, and the id is never reused.</summary>
    public const string Deleted = "deleted";

    public static readonly string[] All = [Uploading, Active, Deleted];
}

internal sealed class StoredVideoStore(NpgsqlDataSource database)
{
    /// <summary>Idempotent: an existing video is not changed.</summary>
    /// <returns><see langword="false"/> if a video with this id was deleted.</returns>
    public async Task<bool> CreateAsync(string id, string title, int durationSec, bool isUnlisted, CancellationToken ct) =>
        await database.ScalarAsync<string>(
            """
            with made as (
                insert into videos (id, title, duration_sec, is_unlisted) values ($1, $2, $3, $4)
                on conflict (id) do nothing returning status)
            select status from made union all select status from videos where id = $1 limit 1
            """,
            [id, title, durationSec, isUnlisted],
            ct
        ) != StoredVideoStatus.Deleted;

    public async Task<IReadOnlyList<VideoRow>> ListAsync(int limit, int offset, CancellationToken ct) =>
        await database.ListAsync(
            """
            select v.id, v.title, v.duration_sec, v.status, v.created_at,
                (select count(*) from chunk_decisions d join chunk_placements p using (chunk_id) where d.video_id = v.id)::integer
            from videos v where v.status <> 'deleted' and not v.is_unlisted order by v.created_at desc, v.id desc limit $1 offset $2
            """,
            [limit, offset],
            row => new VideoRow(row.GetString(0), row.GetString(1), row.GetInt32(2), row.GetInt32(5), row.GetString(3), row.GetDateTime(4)),
            ct
        );

    /// <summary>Does not return deleted videos.</summary>
    /// <returns>The video without its number of chunks.</returns>
    public Task<VideoRow?> FindAsync(string id, CancellationToken ct) =>
        database.FirstAsync(
            "select id, title, duration_sec, status, created_at from videos where id = $1 and status <> 'deleted'",
            [id],
            row => new VideoRow(row.GetString(0), row.GetString(1), row.GetInt32(2), 0, row.GetString(3), row.GetDateTime(4)),
            ct
        );

    /// <returns><see langword="false"/> if there is no such video.</returns>
    public async Task<bool> SetStatusAsync(string id, string status, CancellationToken ct) =>
        await database.ExecuteAsync(
            """
            update videos set status = $2, status_since = case when status = $2 then status_since else now() end
            where id = $1 and status <> 'deleted'
            """,
            [id, status],
            ct
        ) > 0;
}
