using Lifecycle.Contracts.Media;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Versions;

/// <param name="SourceKey"><see langword="null"/> for the first upload.</param>
internal sealed record VersionContent(string? SourceKey, SourceRange Range);

/// <summary>The job of a version that can still be published: it is open, or it failed and can be replayed.</summary>
internal sealed record PendingEdit(Guid JobId, int Version, EditKind Kind, bool IsOpen, VersionContent Content);

/// <summary>
/// Starts the jobs that make later versions of READY videos (ADR 50). Such a job changes nothing before its last transaction. A
/// video has one at most, so versions are published in the order of their numbers.
/// </summary>
internal static class VersionJobs
{
    /// <summary>SQL: whether job <c>j</c> makes a version that can still be published.</summary>
    public const string IsPendingSql = $"(j.kind = 'ingest' or j.edit is not null) and {ObjectReferences.KeepsResultsSql}";

    public static Task<PendingEdit?> PendingAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            $"""
            select j.id, j.version, j.edit, j.state <> 'failed', j.source_key, j.range_start, j.range_end
            from jobs j where j.video_id = $1 and {IsPendingSql} order by j.sequence desc
            """,
            [videoId],
            row => new PendingEdit(
                row.GetGuid(0),
                row.GetInt32(1),
                EditKinds.Of(row.GetNullable<string>(2)),
                row.GetBoolean(3),
                new(row.GetNullable<string>(4), new(row.GetDouble(5), row.GetNullable<double?>(6)))
            ),
            ct
        );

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
        await MarkEditedAsync(transaction, video.Id, ct);
        var version = await transaction.Connection.ScalarAsync<int>(
            "select greatest(max(version), $2) + 1 from jobs where video_id = $1",
            [video.Id, video.Version],
            ct
        );
        job ??= new(JobKind.Ingest, 0);
        job = job with { Version = version, Edit = (kind, content.SourceKey, content.Range) };
        return await JobStore.InsertAsync(transaction, video, JobTrigger.Created, job, ct);
    }

    /// <summary>Cancels the pending version. A failed one loses its dead letter, because a replay would undo later edits.</summary>
    public static async Task DiscardAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        while (await PendingAsync(transaction, video.Id, ct) is { } edit && await transaction.LockJobAsync(edit.JobId, ct) is { } job)
        {
            TaskFailure failure = new(FailureCategory.Cancelled, "The version is no longer wanted.", null, IsPermanent: true);
            await transaction.MoveAsync(job, video, JobTrigger.Cancelled, failure, ct);
            await transaction.Connection.ExecuteAsync("delete from dead_letters where job_id = $1", [job.Id], ct);
            await transaction.CloseTasksAsync([job.Id], ct);
            await transaction.SweepAsync(video.Id, ct);
        }
    }

    /// <summary>Must be committed before an edit writes an object. Only then does object cleanup look for its references.</summary>
    public static Task MarkEditedAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            """
            with marked as (update videos set is_edited = true where id = $1 and not is_edited returning *)
            insert into video_sources (video_id, file_name, bytes, sha256)
            select id, file_name, coalesce(source_bytes, 0), source_sha256 from marked
            """,
            [videoId],
            ct
        );

    /// <summary>Makes a finished upload the source of a new version of the video that it replaces.</summary>
    /// <returns>False if that video was deleted or given to another account meanwhile. Object cleanup then removes the file.</returns>
    public static async Task<bool> HandOverAsync(LifecycleTransaction transaction, LockedVideo upload, Guid videoId, CancellationToken ct)
    {
        var video = await transaction.LockVideoAsync(videoId, ct);
        await transaction.SweepAsync(videoId, ct);
        if (video is not { State: VideoState.Ready } || video.OwnerId != upload.OwnerId)
        {
            return false;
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
        await StartAsync(transaction, video, EditKind.Replace, new(key, SourceRange.Whole), ct);
        if (upload.OwnerId is { } issuer && transaction.Actor is { UserId: null })
        {
            transaction.ActingAs(issuer);
        }

        await transaction.AuditAsync("video.replace", videoId, [("upload", $"{upload.Id}")], ct);
        return true;
    }
}
