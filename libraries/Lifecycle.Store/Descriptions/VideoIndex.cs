namespace Lifecycle.Store.Descriptions;

public static class VideoIndexServices
{
    public static IServiceCollection AddVideoIndex(this IServiceCollection services)
    {
        services.AddOptions<VideoOptions>().BindConfiguration(VideoOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        return services.AddLifecycleDatabase();
    }
}

/// <summary>
/// Keeps the tables <c>video_order</c> and <c>video_words</c>, by which videos are listed and searched. Every transaction that changes a
/// video calls this. The tables contain only videos that clients can see.
/// </summary>
internal static class VideoIndex
{
    internal static Task MovedAsync(NpgsqlConnection connection, Guid videoId, VideoState state, CancellationToken ct) =>
        VideoLifecycle.IsVisible(state) ? KeepAsync(connection, [videoId], ct)
        : state == VideoState.Deleted ? RemoveAsync(connection, videoId, ct)
        : Task.CompletedTask;

    /// <summary>Writes the rows of videos that the transaction has locked.</summary>
    internal static async Task KeepAsync(NpgsqlConnection connection, Guid[] videoIds, CancellationToken ct)
    {
        var videos = await connection.ListAsync(
            $"select v.id, v.file_name, {OwnerFields.Columns} from videos v where v.id = any($1)",
            [videoIds],
            row => (Id: row.GetGuid(0), FileName: row.GetNullable<string>(1), Fields: OwnerFields.Read(row)),
            ct
        );
        string[] titles = [.. videos.Select(video => video.Fields.TitleOr(video.FileName))];
        await connection.ExecuteAsync(
            """
            with kept as materialized (
                select v.id, v.owner_id, v.updated_at, t.title,
                    setweight(to_tsvector('simple', t.title_words), 'A') || setweight(to_tsvector('simple', t.tag_words), 'B')
                        || to_tsvector('simple', t.description_words) || t.file_words::tsvector
                        || array_to_tsvector(('+' || v.privacy) || array(select '#' || tag from unnest(v.tags) tag)) as words
                from unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[])
                    t (id, title, title_words, tag_words, description_words, file_words)
                join videos v on v.id = t.id),
            ordered as (
                insert into video_order (video_id, owner_id, title, updated_at) select id, owner_id, title, updated_at from kept
                on conflict (video_id) do update set title = excluded.title, updated_at = excluded.updated_at)
            insert into video_words (video_id, owner_id, words) select id, owner_id, words from kept
            on conflict (video_id) do update set words = excluded.words where video_words.words <> excluded.words
            """,
            [
                videos.Select(video => video.Id).ToArray(),
                titles.Select(TitleOrder.KeyOf).ToArray(),
                titles.Select(SearchText.Normalize).ToArray(),
                videos.Select(video => SearchText.Normalize(string.Join(' ', video.Fields.Tags))).ToArray(),
                videos.Select(video => SearchText.Normalize(video.Fields.Description)).ToArray(),
                videos.Select(video => SearchText.FileVector(video.FileName)).ToArray(),
            ],
            ct
        );
    }

    private static Task RemoveAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct) =>
        connection.ExecuteAsync(
            "with ordered as (delete from video_order where video_id = $1) delete from video_words where video_id = $1",
            [videoId],
            ct
        );
}
