using Lifecycle.Store.Captions;
using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>Renews what an earlier release has derived from its videos: their words, their order, summaries and durations.</summary>
public sealed class Reindexing(LifecycleDatabase database)
{
    /// <summary>Videos in one transaction. Their rows are locked meanwhile.</summary>
    private const int Batch = 100;

    /// <summary>Those of them with captions, which take far longer.</summary>
    private const int MaxCaptioned = 10;

    /// <summary>Can be stopped at any time. One replica at a time does it.</summary>
    public async Task FillAsync(CancellationToken ct)
    {
        while (await database.Source.ScalarAsync<bool>("select exists (select from unindexed_videos)", [], ct) && await FillBatchAsync(ct))
        { }
    }

    private async Task<bool> FillBatchAsync(CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await connection.ScalarAsync<Guid?>("select below from unindexed_videos for update skip locked", [], ct) is not { } below)
        {
            return false;
        }

        var videos = await connection.ListAsync(
            """
            select id, exists (select from captions where video_id = v.id) from videos v
            where id < $1 and state = any($2) order by id desc limit $3 for no key update
            """,
            [below, VideoLifecycle.VisibleNames, (long)Batch],
            row => (Id: row.GetGuid(0), HasCaptions: row.GetBoolean(1)),
            ct
        );
        var captioned = videos.Where(video => video.HasCaptions).Select(video => video.Id).ToList();
        Guid[] ids = [.. videos.Select(video => video.Id).TakeWhile(id => id != captioned.ElementAtOrDefault(MaxCaptioned))];
        await VideoIndex.KeepAsync(connection, ids, ct);
        foreach (var id in captioned.Take(MaxCaptioned))
        {
            await CaptionVersions.IndexAsync(connection, id, ct);
        }

        await connection.ExecuteAsync(
            $"update video_versions p set summary = {ServedVersion.SummarySql} where p.video_id = any($1) and p.summary is null",
            [ids],
            ct
        );
        await connection.ExecuteAsync(
            """
            update video_versions set media = jsonb_set(media, '{durationSeconds}', catalogue -> 'durationSeconds')
            where video_id = any($1) and abs((media ->> 'durationSeconds')::float8 - (catalogue ->> 'durationSeconds')::float8) > 0.5
            """,
            [ids],
            ct
        );
        await (
            ids.Length > 0
                ? connection.ExecuteAsync("update unindexed_videos set below = $1", [ids[^1]], ct)
                : connection.ExecuteAsync("delete from unindexed_videos", [], ct)
        );
        await transaction.CommitAsync(ct);
        return ids.Length > 0;
    }
}
