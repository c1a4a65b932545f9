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
        var continues = await transaction.Connection.ScalarAsync<bool>(
            "select is_tus_recording from videos where id = $1",
            [upload.Id],
            ct
        );
        if (
            video is null
            || video.OwnerId != upload.OwnerId
            || !(continues ? VideoLifecycle.IsVisible(video.State) : video.State == VideoState.Ready)
            || (continues && await transaction.Connection.ScalarAsync<bool>(PendingEdits.WasReplaced, [videoId], ct))
        )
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
        if (video.State == VideoState.Ready)
        {
            await ReplaceAsync(transaction, video, upload.Id, key!, continues, ct);
        }
        else
        {
            await RestartAsync(transaction, video, key!, ct);
        }

        if (upload.OwnerId is { } issuer && transaction.Actor is { UserId: null })
        {
            transaction.ActingAs(issuer);
        }

        await transaction.AuditAsync("video.replace", videoId, [("upload", $"{upload.Id}")], ct);
    }

    /// <param name="continues">Whether the file begins with the video's own. Its times are then the same, and edits stay.</param>
    private static async Task ReplaceAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        Guid uploadId,
        string key,
        bool continues,
        CancellationToken ct
    )
    {
        var pending = await PendingEdits.FindAsync(transaction, video.Id, ct);
        // Captions that were sent for a file that has failed, or was the wrong one, are for its successor.
        await transaction.Connection.ExecuteAsync(
            """
            update captions c set source_key = $3 from video_sources s
            where c.video_id = $1 and c.source_key = $2 and s.video_id = $1 and s.source_key = $2 and not s.was_served
            """,
            [video.Id, pending is { Kind: EditKind.Replace } ? pending.Content.SourceKey : null, key],
            ct
        );
        VersionContent content = new(key, SourceRange.Whole, AudioCorrection.None);
        if (continues)
        {
            var served = await transaction.Connection.FirstAsync(
                $"select {VersionContent.ColumnsOf("p")} from video_versions p where p.video_id = $1 and p.version = $2",
                [video.Id, video.Version],
                row => VersionContent.Read(row, 0),
                ct
            );
            content = (pending?.Content ?? served ?? content) with { SourceKey = key };
        }

        var jobId = await StartAsync(transaction, video, EditKind.Replace, content, ct);
        await transaction.Connection.ExecuteAsync(
            "update jobs set removes_older = (select removes_older from videos where id = $2) where id = $1",
            [jobId, uploadId],
            ct
        );
    }

    /// <summary>Begins a video that has no version yet again, from another file.</summary>
    private static async Task RestartAsync(LifecycleTransaction transaction, LockedVideo video, string key, CancellationToken ct)
    {
        // No transition leads from DELETED to FAILED, so the cancelled job does not fail the video.
        await DiscardAsync(transaction, video with { State = VideoState.Deleted }, ct);
        if (video.State == VideoState.Failed)
        {
            await transaction.MoveAsync(video, VideoTrigger.Retried, null, ct);
        }

        // Players can have segments of the cancelled job, so the new one gets another version.
        var version = await transaction.Connection.ScalarAsync<int>(
            """
            with moved as (
                update captions c set source_key = $2 from videos v
                where v.id = $1 and c.video_id = $1 and c.source_key = coalesce(v.source_key, '')),
            switched as (
                update videos v set source_key = $2, source_bytes = s.bytes, source_sha256 = s.sha256
                from video_sources s where v.id = $1 and s.video_id = $1 and s.source_key = $2)
            select max(version) + 1 from jobs where video_id = $1
            """,
            [video.Id, key],
            ct
        );
        await JobStore.InsertAsync(transaction, video, JobTrigger.Created, new(JobKind.Ingest, version), ct);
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
