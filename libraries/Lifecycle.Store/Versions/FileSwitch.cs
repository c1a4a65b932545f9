using Lifecycle.Store.Captions;
using Lifecycle.Store.Chapters;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Slides;

namespace Lifecycle.Store.Versions;

/// <summary>
/// Moves a video to another file. The old file keeps its captions, chapters, slides and poster, and has them again when it is restored.
/// A file that is served for the first time gets copies of what the owner has added, where viewers saw it.
/// </summary>
internal static class FileSwitch
{
    /// <summary>Does nothing if the job's version has the same file.</summary>
    /// <param name="video">With the version that is being replaced.</param>
    public static async Task FollowAsync(LifecycleTransaction transaction, LockedVideo video, Guid jobId, CancellationToken ct)
    {
        var connection = transaction.Connection;
        var next = await connection.FirstAsync(
            """
            select coalesce(s.source_key, ''), s.was_served, j.range_start, j.range_end, j.range_cuts, v.title, v.file_name
            from jobs j join videos v on v.id = j.video_id and v.source_key is distinct from j.source_key
            join video_sources s on s.video_id = v.id and s.source_key is not distinct from j.source_key where j.id = $1
            """,
            [jobId],
            row => new
            {
                File = row.GetString(0),
                WasServed = row.GetBoolean(1),
                Range = ServedRange.Read(row, 2),
                // A title from the file's name must not change.
                Title = OwnerFields.TitleOf(row.GetNullable<string>(5), row.GetNullable<string>(6)),
            },
            ct
        );
        if (next is null)
        {
            return;
        }

        await connection.ExecuteAsync(
            """
            update video_sources s set was_served = true, chapters = v.chapters, description_start = v.description_start,
                description_cuts = v.description_cuts, poster = v.poster, poster_at = v.poster_at,
                was_extracted = not exists (select from caption_jobs where video_id = $1 and subtitles is not null)
            from videos v where v.id = $1 and s.video_id = $1 and s.source_key is not distinct from v.source_key
            """,
            [video.Id],
            ct
        );
        await ChapterStore.CarryOverAsync(connection, video, next.Range, ct);
        if (!next.WasServed)
        {
            await CaptionVersions.CarryOverAsync(transaction, video, next.File, next.Range, ct);
        }

        await connection.ExecuteAsync(
            """
            with taken as (update video_sources set poster = null where video_id = $1 and coalesce(source_key, '') = $2)
            update videos v
            set source_key = s.source_key, file_name = s.file_name, source_bytes = s.bytes, source_sha256 = s.sha256, title = $3,
                chapters = case when s.was_served then s.chapters else v.chapters end,
                description_start = coalesce(s.description_start, v.description_start),
                description_cuts = case when s.description_start is null then v.description_cuts else s.description_cuts end,
                poster = case when s.was_served then s.poster when v.poster_at is null then v.poster end, poster_at = s.poster_at
            from video_sources s where v.id = $1 and s.video_id = $1 and coalesce(s.source_key, '') = $2
            """,
            [video.Id, next.File, next.Title],
            ct
        );
        await SlideJobs.CancelAsync(transaction, video, "The video's file was replaced.", ct);
        await CaptionJobs.SourcePublishedAsync(transaction, video, ct);
    }
}
