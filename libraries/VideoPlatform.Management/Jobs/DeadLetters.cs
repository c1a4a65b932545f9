using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Transitions;

namespace VideoPlatform.Management.Jobs;

/// <summary>A task that failed permanently.</summary>
/// <param name="Detail">The tail of ffmpeg's stderr, or the exception.</param>
/// <param name="Attempts">The number of runs.</param>
public sealed record DeadLetter(
    Guid Id,
    Guid TaskId,
    Guid JobId,
    Guid VideoId,
    Guid? OwnerId,
    string Category,
    string Reason,
    string? Detail,
    int Attempts,
    DateTimeOffset FailedAt
);

/// <summary>The dead letter queue. Its entries are rows, so each can be found, replayed and deleted by id.</summary>
public sealed class DeadLetters(LifecycleDatabase database)
{
    private const string Select = """
        select d.id, d.task_id, d.job_id, d.video_id, v.owner_id, d.category, d.reason, d.detail, d.attempts, d.failed_at
        from dead_letters d join videos v on v.id = d.video_id
        """;

    /// <summary>Lists dead letters, newest first. Ids are UUIDv7, and a page starts below the last id of the previous one.</summary>
    /// <param name="ownerId">The owner, or <see langword="null"/> for all owners.</param>
    /// <param name="below">The last id of the previous page, or <see langword="null"/> for the first page.</param>
    public async Task<IReadOnlyList<DeadLetter>> ListAsync(Guid? ownerId, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            {Select} where v.state = any($1) and ($2::uuid is null or v.owner_id = $2) and ($3::uuid is null or d.id < $3)
            order by d.id desc limit $4
            """,
            [VideoLifecycle.VisibleNames, ownerId, below, most],
            Map,
            ct
        );

    public Task<DeadLetter?> FindAsync(Guid deadLetterId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where d.id = $1 and v.state = any($2)", [deadLetterId, VideoLifecycle.VisibleNames], Map, ct);

    /// <summary>Gives up the job: it stays failed and can no longer be replayed, and the outputs of its tasks are swept.</summary>
    /// <returns><see langword="false"/> if there is no such dead letter.</returns>
    public async Task<bool> DeleteAsync(Guid deadLetterId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        // Locks the video first, like a concurrent replay.
        var videoId = await transaction.Connection.ScalarAsync<Guid>("select video_id from dead_letters where id = $1", [deadLetterId], ct);
        await transaction.LockVideoAsync(videoId, ct);
        var jobId = await transaction.Connection.ScalarAsync<Guid>(
            "delete from dead_letters where id = $1 returning job_id",
            [deadLetterId],
            ct
        );
        if (jobId == default)
        {
            return false;
        }

        await transaction.CloseTasksAsync([jobId], ct);
        await transaction.SweepAsync(videoId, ct);
        await transaction.AuditAsync("job.give_up", jobId, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>
    /// Runs all failed tasks of the dead letter's job again, with new attempts. The job becomes queued and the video UPLOADED; finished
    /// tasks stay done. Only the first failed task has a dead letter, but fan-in waits for all of them.
    /// </summary>
    public async Task<TransitionOutcome> ReplayAsync(Guid deadLetterId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var letter = await transaction.Connection.FirstAsync(
            "select job_id, video_id from dead_letters where id = $1",
            [deadLetterId],
            row => (JobId: row.GetGuid(0), VideoId: row.GetGuid(1)),
            ct
        );
        if (
            letter == default
            || await transaction.LockVideoAsync(letter.VideoId, ct) is not { } video
            || await transaction.LockJobAsync(letter.JobId, ct) is not { } job
            || video.State == VideoState.Deleted
        )
        {
            return TransitionOutcome.Missing;
        }

        var outcome = await transaction.MoveAsync(job, video, JobTrigger.Replayed, null, ct);
        if (outcome == TransitionOutcome.Moved)
        {
            var runnable = await transaction.Connection.ExecuteAsync(
                """
                update tasks set state = $2, attempt = 1, run_after = now(), failure_category = null, failure_reason = null,
                    failure_detail = null
                where job_id = $1 and state = 'failed'
                """,
                [job.Id, TaskLifecycle.Table.NameAfter(TaskState.Failed, TaskTrigger.Replayed)],
                ct
            );
            await transaction.Connection.ExecuteAsync("delete from dead_letters where job_id = $1", [job.Id], ct);
            await PendingEdits.OvertakeAsync(transaction, video, job.Id, ct);
            await transaction.PermitAsync(job, Math.Max(1, runnable), ct); // a postponed edit's only task is runnable already
            await transaction.AuditAsync("job.retry", job.Id, ct);
            if (job.Kind == JobKind.Transcode)
            {
                await transaction.EnforceStorageQuotaAsync(video.OwnerId, 1, ct);
            }

            await transaction.CommitAsync(ct);
        }

        return outcome;
    }

    private static DeadLetter Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<DeadLetter>());
}
