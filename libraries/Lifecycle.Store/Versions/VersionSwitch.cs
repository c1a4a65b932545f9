using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Jobs;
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
        await PendingEdits.MarkEditedAsync(transaction, video.Id, ct); // a job that was stored in format 2 has not done this
        await connection.ExecuteAsync(
            """
            with kept as (
                update video_versions set played_until = now() + make_interval(secs => (catalogue ->> 'durationSeconds')::float8),
                    replaced_at = clock_timestamp(), audience = (select privacy from videos where id = $1)
                where video_id = $1 and version = $2)
            update video_versions p
            set source_key = j.source_key, range_start = j.range_start, range_end = j.range_end, range_cuts = j.range_cuts,
                audio_correction = j.audio_correction
            from jobs j where j.id = $3 and p.video_id = $1 and p.version = j.version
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

        // An edit that has waited behind a repair reuses its frames, because the replaced version expires.
        await connection.ExecuteAsync(
            """
            update jobs w set base_version = j.version from jobs j
            where j.id = $1 and w.video_id = j.video_id and w.version > j.version and w.base_version = $2
                and w.state in ('paused', 'failed')
            """,
            [jobId, video.Version],
            ct
        );
        await PendingEdits.OvertakeAsync(transaction, video, jobId, ct); // release 1.0.0 continues an edit without this
        await FileSwitch.FollowAsync(transaction, video, jobId, ct);
        await SameContent.InheritAsync(transaction, jobId, ct);
        await DescribeJobs.FollowAsync(transaction, video, ct);
        if (await connection.ScalarAsync<bool>("select removes_older from jobs where id = $1", [jobId], ct))
        {
            await RemoveOlderAsync(transaction, video, ct);
        }

        var surplus = await connection.ScalarAsync<int>(
            $"select version from video_versions where video_id = $1 and played_until is not null order by version desc offset {MaxKept}",
            [video.Id],
            ct
        );
        await RemoveAsync(transaction, video, surplus, ct);
        await transaction.ContentChangedAsync(video, ct);
    }

    /// <summary>Removes all replaced versions, and the transcode jobs of another file, trim or cuts with their outputs.</summary>
    public static async Task RemoveOlderAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        var (versions, jobIds) = await transaction.Connection.FirstAsync(
            """
            select array(select version from video_versions where video_id = $1 and played_until is not null),
                array(select id from jobs j where video_id = $1 and kind = 'transcode'
                    and (j.source_key, j.range_start, j.range_end, j.range_cuts)
                        is distinct from (p.source_key, p.range_start, p.range_end, p.range_cuts))
            from videos v join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1
            """,
            [video.Id],
            row => (row.GetFieldValue<int[]>(0), row.GetFieldValue<Guid[]>(1)),
            ct
        );
        foreach (var version in versions)
        {
            await RemoveAsync(transaction, video, version, ct);
        }

        foreach (var jobId in jobIds)
        {
            TaskFailure edited = new(FailureCategory.Cancelled, "An edit has removed the older outputs.", null, IsPermanent: true);
            await transaction.MoveAsync((await transaction.LockJobAsync(jobId, ct))!, video, JobTrigger.Cancelled, edited, ct);
        }

        // Without its cancelled dependency, a waiting job would start.
        await transaction.Connection.ExecuteAsync(
            """
            delete from jobs j where id = any($1)
                and (state = 'completed' or not exists (select from job_dependencies where depends_on = j.id and job_id <> all($1)))
            """,
            [jobIds],
            ct
        );
        await transaction.SweepAsync(video.Id, ct);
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
