using Lifecycle.Contracts.Storage;

namespace Lifecycle.Store.Tasks;

/// <summary>The state of SHA-256 after the first <paramref name="Bytes"/> of a source.</summary>
public sealed record DigestProgress(long Bytes, byte[] State);

/// <summary>Keeps the SHA-256 of sources whose upload did not compute it. Writes do nothing if the task's lease was lost.</summary>
public sealed class SourceDigests(LifecycleDatabase database)
{
    public Task<bool> IsMissingAsync(ClaimedTask task, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            """
            select source_sha256 is null from videos where id = $1 and coalesce(source_key, $2) = $3
            union all select sha256 is null from video_sources where video_id = $1 and coalesce(source_key, $2) = $3
            """,
            [task.VideoId, ObjectKeys.Source(task.VideoId), task.SourceKey],
            ct
        );

    /// <returns>The furthest that a task of the job has come, or <see langword="null"/> if none has begun.</returns>
    public Task<DigestProgress?> ProgressAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync(
            "select hashed_bytes, hash_state from tasks where job_id = $1 and hashed_bytes is not null order by hashed_bytes desc limit 1",
            [jobId],
            row => new DigestProgress(row.GetInt64(0), row.GetFieldValue<byte[]>(1)),
            ct
        );

    public Task AdvanceAsync(ClaimedTask task, DigestProgress progress, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update tasks set hashed_bytes = $3, hash_state = $4 where id = $1 and lease_token = $2",
            [task.TaskId, task.LeaseToken, progress.Bytes, progress.State],
            ct
        );

    public Task CompleteAsync(ClaimedTask task, byte[] sha256, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            with job as (
                select j.video_id, j.source_key from tasks t join jobs j on j.id = t.job_id where t.id = $1 and t.lease_token = $2),
            edited as (
                update video_sources s set sha256 = $3 from job
                where s.video_id = job.video_id and s.source_key is not distinct from job.source_key)
            update videos v set source_sha256 = $3 from job where v.id = job.video_id and v.source_key is not distinct from job.source_key
            """,
            [task.TaskId, task.LeaseToken, sha256],
            ct
        );
}
