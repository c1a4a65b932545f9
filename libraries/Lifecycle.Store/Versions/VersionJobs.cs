using Lifecycle.Contracts.Media;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Versions;

/// <summary>
/// Starts the jobs that make later versions of READY videos (ADR 50). Such a job changes nothing before its last transaction. A
/// video has one at most, so versions are published in the order of their numbers.
/// </summary>
internal static class VersionJobs
{
    /// <summary>SQL: whether the finished upload <c>v</c> was meant as a new file, but its version was cancelled or never begun.</summary>
    public const string ReplacedNothingSql = """
        (v.replaces is not null and not exists (
            select from jobs j where j.video_id = v.replaces and j.source_key = v.source_key and j.state <> 'cancelled'))
        """;

    /// <summary>Starts a version in place of the pending one.</summary>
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
        await DiscardAsync(transaction, video, ct);
        await PendingEdits.MarkEditedAsync(transaction, video.Id, ct);
        var version = await transaction.Connection.ScalarAsync<int>(
            "select greatest(max(version), $2) + 1 from jobs where video_id = $1",
            [video.Id, video.Version],
            ct
        );
        job ??= new(JobKind.Ingest, 0);
        job = job with { Version = version, Edit = (kind, content) };
        var jobId = await JobStore.InsertAsync(transaction, video, JobTrigger.Created, job, ct);
        if (kind is not (EditKind.Optimize or EditKind.Encode))
        {
            await BaseVersions.ChooseAsync(transaction, video, jobId, ct);
        }

        return jobId;
    }

    /// <summary>Cancels the pending version. A failed one loses its dead letter, because a replay would undo later edits.</summary>
    public static async Task DiscardAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        while (
            await PendingEdits.FindAsync(transaction, video.Id, ct) is { } edit && await transaction.LockJobAsync(edit.JobId, ct) is { } job
        )
        {
            TaskFailure failure = new(FailureCategory.Cancelled, "The version is no longer wanted.", null, IsPermanent: true);
            await transaction.MoveAsync(job, video, JobTrigger.Cancelled, failure, ct);
            await transaction.Connection.ExecuteAsync("delete from dead_letters where job_id = $1", [job.Id], ct);
            await transaction.CloseTasksAsync([job.Id], ct);
            await transaction.SweepAsync(video.Id, ct);
        }
    }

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
}
