namespace Storage.Metadata.Videos;

/// <summary>Counts how often videos are played. Unknown videos have 0 views.</summary>
internal sealed class ViewCounts(NpgsqlDataSource database)
{
    public Task<long> OfAsync(string videoId, CancellationToken ct) =>
        database.ScalarAsync<long>("select count from views where video_id = $1", [videoId], ct);

    /// <summary>Ignores unknown and deleted videos.</summary>
    public Task AddAsync(string videoId, CancellationToken ct) =>
        database.ExecuteAsync(
            """
            insert into views (video_id, count) select id, 1 from videos where id = $1 and status <> 'deleted'
            on conflict (video_id) do update set count = views.count + 1, updated_at = now()
            """,
            [videoId],
            ct
        );
}
