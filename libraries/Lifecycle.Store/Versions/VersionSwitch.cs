using Lifecycle.Store.Chapters;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Versions;

/// <summary>Moves a video to a later version, and keeps the replaced one for its viewers.</summary>
internal static class VersionSwitch
{
    /// <summary>The replaced versions of one video. Streaming replicas hold them all in memory.</summary>
    private const int MaxKept = 10;

    /// <param name="video">As it was locked, with the version that is being replaced.</param>
    /// <param name="jobId">The job whose version has just been stored.</param>
    public static async Task CompleteAsync(LifecycleTransaction transaction, LockedVideo video, Guid jobId, CancellationToken ct)
    {
        var connection = transaction.Connection;
        await VersionJobs.MarkEditedAsync(transaction, video.Id, ct); // a job that was stored in format 2 has not done this
        await ChapterStore.CarryOverAsync(transaction, video, jobId, ct);
        await connection.ExecuteAsync(
            """
            with kept as (
                update video_versions set played_until = now() + make_interval(secs => (catalogue ->> 'durationSeconds')::float8)
                where video_id = $1 and version = $2),
            described as (
                update video_versions p set source_key = j.source_key, range_start = j.range_start, range_end = j.range_end
                from jobs j where j.id = $3 and p.video_id = $1 and p.version = j.version)
            -- A frame that the new version lacks must not stay its poster.
            update videos v set poster = null, poster_at = null from jobs j where v.id = $1 and j.id = $3 and v.poster_at is not null
                and (j.source_key is distinct from v.source_key or v.poster_at < j.range_start or v.poster_at >= j.range_end)
            """,
            [video.Id, video.Version, jobId],
            ct
        );

        await connection.ExecuteAsync(
            """
            update videos v set ready_at = p.created_at from video_versions p
            where v.id = $1 and v.ready_at is null and p.video_id = $1 and p.version = $2
            """,
            [video.Id, video.Version],
            ct
        );

        // A title that comes from the file's name must not change with the file.
        var title = await connection.FirstAsync(
            $"select v.file_name, {OwnerFields.Columns} from videos v where v.id = $1",
            [video.Id],
            row => OwnerFields.Read(row, 1).TitleOr(row.GetNullable<string>(0)),
            ct
        );
        await connection.ExecuteAsync(
            """
            update videos v
            set source_key = s.source_key, file_name = s.file_name, source_bytes = s.bytes, source_sha256 = s.sha256, title = $3
            from jobs j join video_sources s on s.video_id = j.video_id and s.source_key is not distinct from j.source_key
            where v.id = $1 and j.id = $2 and v.source_key is distinct from j.source_key
            """,
            [video.Id, jobId, title],
            ct
        );

        var surplus = await connection.ScalarAsync<int>(
            $"select version from video_versions where video_id = $1 and played_until is not null order by version desc offset {MaxKept}",
            [video.Id],
            ct
        );
        await RemoveAsync(transaction, video, surplus, ct);
        await transaction.ContentChangedAsync(video, ct);
    }

    /// <summary>Stops serving a replaced version. Object cleanup then removes its objects, also from a CDN.</summary>
    /// <returns>False if no such version is kept.</returns>
    public static async Task<bool> RemoveAsync(LifecycleTransaction transaction, LockedVideo video, int version, CancellationToken ct)
    {
        // The second purge is for what a CDN has fetched again from the gateway's cache.
        var removed = await transaction.Connection.ExecuteAsync(
            """
            with removed as (delete from video_versions where video_id = $1 and version = $2 and played_until is not null returning 1),
            swept as (
                insert into sweeps (video_id, due, purges)
                select $1, now() + after, true from removed, unnest('{5 s, 50 s}'::interval[]) after
                on conflict (video_id, due) do update set purges = true)
            update videos set revision = revision + 1 from removed where id = $1
            """,
            [video.Id, version],
            ct
        );
        if (removed == 1 && video.State == VideoState.Ready)
        {
            await transaction.PublishAsync(video, reason: null, ct);
        }

        return removed == 1;
    }
}
