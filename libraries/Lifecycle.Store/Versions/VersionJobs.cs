using Lifecycle.Contracts.Media;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Versions;

/// <summary>
/// Starts the jobs that make later versions of READY videos (ADR 50). Such a job changes nothing before its last transaction. A
/// video runs one at most, so versions are published in the order of their numbers.
/// </summary>
internal static class VersionJobs
{
    /// <summary>SQL: whether the finished upload <c>v</c> was meant as a new file, but its version was cancelled or never begun.</summary>
    public const string ReplacedNothingSql = """
        (v.replaces is not null and not exists (
            select from jobs j where j.video_id = v.replaces and j.source_key = v.source_key and j.state <> 'cancelled'))
        """;

    /// <summary>Starts a version in place of the pending one. A repair postpones an edit instead.</summary>
    /// <param name="job">Gives the kind and the priority. Default: an ingest job.</param>
    /// <returns>Its job.</returns>
    public static async Task<Guid> StartAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        EditKind kind,
        VersionContent content,
        CancellationToken ct,
        NewJob? job = null
    )
    {
        var waiting = kind == EditKind.Repair ? await PendingEdits.FindAsync(transaction, video.Id, ct) : null;
        waiting = waiting is { Kind: EditKind.Archive or EditKind.Repair } or { Kind: EditKind.Optimize, IsOpen: false } ? null : waiting;
        await PendingEdits.DiscardAsync(transaction, video, edit => edit.JobId != waiting?.JobId, ct);
        await PendingEdits.MarkEditedAsync(transaction, video.Id, ct);
        var version = await transaction.Connection.ScalarAsync<int>(
            "select greatest(max(version), $2) + 1 from jobs where video_id = $1",
            [video.Id, video.Version],
            ct
        );
        job ??= new(JobKind.Ingest, 0);
        job = job with { Version = version, Edit = (kind, content) };
        var jobId = await JobStore.InsertAsync(transaction, video, JobTrigger.Created, job, ct);
        if (kind is not (EditKind.Archive or EditKind.Optimize or EditKind.Encode))
        {
            await BaseVersions.ChooseAsync(transaction, video, jobId, ct);
        }

        await (waiting is null ? Task.CompletedTask : PostponeAsync(transaction, video, waiting.JobId, ct));
        return jobId;
    }

    public static Task DiscardAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct) =>
        PendingEdits.DiscardAsync(transaction, video, static _ => true, ct);

    /// <summary>Makes a finished upload the source of a new version of the video that it replaces.</summary>
    /// <remarks>If that video was deleted or given to another account meanwhile, object cleanup removes the file.</remarks>
    public static async Task HandOverAsync(LifecycleTransaction transaction, LockedVideo upload, Guid videoId, CancellationToken ct)
    {
        var video = await transaction.LockVideoAsync(videoId, ct);
        await transaction.SweepAsync(videoId, ct);
        if (video is not { State: VideoState.Ready } || video.OwnerId != upload.OwnerId)
        {
            return;
        }

        // The file counts from this transaction, because the quota cannot wait for a listing.
        var key = await transaction.Connection.ScalarAsync<string>(
            """
            with upload as (select * from videos where id = $2),
            counted as (update video_usage set source = source + upload.source_bytes, due = now() from upload where video_id = $1),
            moved as (update video_usage set source = 0 where video_id = $2)
            insert into video_sources (video_id, source_key, file_name, bytes, sha256)
            select $1, source_key, file_name, source_bytes, source_sha256 from upload returning source_key
            """,
            [videoId, upload.Id],
            ct
        );
        // Captions that were sent for a file that has failed, or was the wrong one, are for its successor.
        await transaction.Connection.ExecuteAsync(
            """
            update captions c set source_key = $3 from video_sources s
            where c.video_id = $1 and c.source_key = $2 and s.video_id = $1 and s.source_key = $2 and not s.was_served
            """,
            [
                videoId,
                await PendingEdits.FindAsync(transaction, videoId, ct) is { Kind: EditKind.Replace } pending
                    ? pending.Content.SourceKey
                    : null,
                key,
            ],
            ct
        );
        var jobId = await StartAsync(transaction, video, EditKind.Replace, new(key, SourceRange.Whole, AudioCorrection.None), ct);
        await transaction.Connection.ExecuteAsync(
            "update jobs set removes_older = (select removes_older from videos where id = $2) where id = $1",
            [jobId, upload.Id],
            ct
        );
        if (upload.OwnerId is { } issuer && transaction.Actor is { UserId: null })
        {
            transaction.ActingAs(issuer);
        }

        await transaction.AuditAsync("video.replace", videoId, [("upload", $"{upload.Id}")], ct);
    }

    /// <summary>
    /// Gives a paused or failed edit a number after that of the repair. It stays paused or failed, and begins again when it is continued,
    /// because the keys of what it has encoded have the old number.
    /// </summary>
    private static async Task PostponeAsync(LifecycleTransaction transaction, LockedVideo video, Guid jobId, CancellationToken ct)
    {
        var connection = transaction.Connection;
        await connection.ExecuteAsync(
            """
            with job as (
                update jobs set version = (select max(version) + 1 from jobs where video_id = $2),
                    sequence = default -- 1.0.0 takes the newest job for the pending edit
                where id = $1 returning version),
            optimization as (update optimizations o set version = job.version from job where o.job_id = $1),
            letter as (update dead_letters set task_id = (select id from tasks where job_id = $1 and kind = 'plan') where job_id = $1),
            withdrawn as (delete from early_segments where job_id = $1),
            unplanned as (delete from outlines where job_id = $1)
            update tasks set state = $3, attempt = 1, progress = 0, output = null, finished_at = null
            where job_id = $1 and kind = 'plan' and state = 'done'
            """,
            [jobId, video.Id, TaskLifecycle.Table.NameAfter(TaskState.Done, TaskTrigger.Postponed)],
            ct
        );
        await connection.ExecuteAsync("delete from tasks where job_id = $1 and kind <> 'plan'", [jobId], ct);
        await transaction.SweepAsync(video.Id, ct);
    }
}
