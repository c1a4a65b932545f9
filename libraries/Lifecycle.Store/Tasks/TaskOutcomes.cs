using Lifecycle.Contracts.Media;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Slides;
using Lifecycle.Store.Transcripts;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Versions;

namespace Lifecycle.Store.Tasks;

public enum RunEnd
{
    Committed,

    /// <summary>Another worker holds the lease. Nothing was written.</summary>
    LeaseLost,
}

/// <summary>
/// Ends runs. Fan-in is derived from the task rows under the job's lock, never from a counter, so it is correct in any order and after any
/// crash.
/// </summary>
public sealed partial class TaskOutcomes(
    LifecycleDatabase database,
    JobDependencies dependencies,
    RetrySchedule schedule,
    IOptions<TranscriptionOptions> transcription,
    IOptions<SlideOptions> slides
)
{
    /// <summary>
    /// How long a task can be postponed before this counts as a failed attempt. The task itself may cause what looks like an outage, and it
    /// would be retried forever. Real outages are repaired far sooner.
    /// </summary>
    public static readonly TimeSpan MaxSnoozeTime = TimeSpan.FromHours(2);

    private const string EndRun = $"""
        with ended as (
            update tasks set state = $3, lease_token = null, lease_until = null, worker_id = null,
                attempt = attempt + $4, run_after = now() + $5, progress = $6, output = coalesce($7::jsonb, output),
                failure_category = $8, failure_reason = $9, failure_detail = $10, finished_at = case when $6 = 1 then now() end
            where id = $1),
        {FairQueueing.ChargeSql}
        update task_runs set ended_at = now(), outcome = $11 where task_id = $1 and lease_token = $2
        """;

    /// <summary>Completes a plan: stores its output and creates its tasks, in one transaction.</summary>
    public Task<RunEnd> CompletePlanAsync(ClaimedTask task, string output, PlannedWork work, CancellationToken ct) =>
        EndAsync(
            task,
            async run =>
            {
                var (transaction, _, video, job) = run;
                // The daily quota counts the minutes of a new file at its upload's row.
                await (
                    task.Edit is null
                        ? transaction.Connection.ExecuteAsync(
                            "update videos set probe = coalesce($2::jsonb, probe) where id = $1",
                            [video.Id, work.Probe],
                            ct
                        )
                        : transaction.Connection.ExecuteAsync(
                            "update videos set probe = $2::jsonb where replaces = $1 and source_key = $3 and probe is null",
                            [video.Id, work.Probe, task.SourceKey],
                            ct
                        )
                );
                await WriteEndAsync(run, TaskTrigger.Completed, TimeSpan.Zero, output, null, ct);
                await AddOutlineAsync(run, work.Outline, ct);
                var created = work.Tasks.ToList();
                await transaction.Connection.ExecuteAsync(
                    """
                    insert into tasks (
                        id, job_id, video_id, kind, ordinal, state, weight, slots, priority, job_sequence, owner, needs, is_idle)
                    select id, $1, $2, kind, ordinal, state, weight, slots, $3, $4, (select owner from tasks where id = $11),
                        case kind when 'chunk' then $12 when 'audio' then $13 else '{}' end || $14::text, $15
                    from unnest($5, $6, $7, $8, $9, $10) as task (id, kind, ordinal, state, weight, slots)
                    """,
                    [
                        job.Id,
                        video.Id,
                        job.Priority,
                        job.Sequence,
                        created.Select(_ => Guid.CreateVersion7()).ToArray(),
                        created.Select(each => TaskLifecycle.NameOf(each.Kind)).ToArray(),
                        created.Select(each => each.Ordinal).ToArray(),
                        created.Select(each => TaskLifecycle.Table.InitialName(each.Trigger)).ToArray(),
                        created.Select(each => (float)each.Weight).ToArray(),
                        created.Select(each => each.Slots).ToArray(),
                        task.TaskId,
                        work.VideoEncoders.Concat(work.VideoFeatures).ToArray(),
                        work.AudioEncoders.ToArray(),
                        job.Kind.Capability,
                        job.Kind.IsIdle,
                    ],
                    ct
                );
                var runnable = created.Count(each => each.Trigger == TaskTrigger.Created);
                await transaction.PermitAsync(job, runnable, ct);
            },
            ct
        );

    /// <summary>Completes a chunk or the audio. The last one makes the finalizing task runnable.</summary>
    /// <param name="early">Segments that players can load from now on.</param>
    public Task<RunEnd> CompletePartAsync(ClaimedTask task, string output, EarlySegments? early, CancellationToken ct) =>
        EndAsync(
            task,
            async run =>
            {
                await WriteEndAsync(run, TaskTrigger.Completed, TimeSpan.Zero, output, null, ct);
                await AddEarlyAsync(run, early, ct);
                await FanInAsync(run.Transaction, run.Job, ct);
            },
            ct
        );

    /// <summary>
    /// Completes the last task of a version: stores its documents, switches to it, and completes job and video, in one transaction.
    /// </summary>
    public Task<RunEnd> CompleteFinalAsync(ClaimedTask task, FinishedVersion version, CancellationToken ct) =>
        EndJobAsync(
            task,
            async run =>
            {
                await run.Transaction.Connection.ExecuteAsync(
                    $"""
                    with stored as (
                        insert into video_versions (video_id, version, catalogue, conformance, media, summary, needs_repair)
                        select $1, $2, p.catalogue, $4::jsonb, $5::jsonb, {ServedVersion.SummarySql}, {RepairJobs.IsNeededSql}
                        from (select $3::jsonb as catalogue) p),
                    replaced as (delete from early_segments where job_id = $6),
                    fulfilled as (delete from outlines where job_id = $6)
                    update videos set version = $2, is_archived = $3::jsonb ? 'isArchived' where id = $1
                    """,
                    [task.VideoId, task.Version, version.Catalogue, version.Conformance, version.Media, task.JobId],
                    ct
                );
                await (
                    run.Video.Version > 0
                        ? VersionSwitch.CompleteAsync(run.Transaction, run.Video, task.JobId, ct)
                        : CaptionJobs.SourcePublishedAsync(run.Transaction, run.Video, ct)
                );
                await CaptionVersions.IndexAsync(run.Transaction.Connection, task.VideoId, ct);
                var isNewFile = run.Video.Version == 0 || task.Edit == EditKind.Replace;
                if (transcription.Value.NewUploads && isNewFile)
                {
                    await CaptionJobs.TranscribeIfMissingAsync(run.Transaction, run.Video, ct);
                }

                if (slides.Value.NewUploads && isNewFile)
                {
                    await SlideJobs.StartIfPossibleAsync(run.Transaction, run.Video, ct);
                }
            },
            ct
        );

    /// <summary>Completes the last task of a transcode job: stores its output and completes the job, in one transaction.</summary>
    /// <param name="output"><see cref="JobOutput"/> as JSON.</param>
    public Task<RunEnd> CompleteOutputAsync(ClaimedTask task, string output, CancellationToken ct) =>
        EndJobAsync(
            task,
            run => run.Transaction.Connection.ExecuteAsync("update jobs set output = $2::jsonb where id = $1", [task.JobId, output], ct),
            ct
        );

    /// <summary>Completes the job of an audio description, and gives viewers its track.</summary>
    public Task<RunEnd> CompleteDescriptionAsync(ClaimedTask task, EncodedDescription result, CancellationToken ct) =>
        EndJobAsync(task, run => DescribeJobs.PublishAsync(run.Transaction, run.Video, task.JobId, result, ct), ct);

    /// <summary>Completes an optimisation that has nothing better to publish. Object cleanup removes what it has encoded.</summary>
    public Task<RunEnd> CompleteUnchangedAsync(ClaimedTask task, string reason, CancellationToken ct) =>
        EndJobAsync(
            task,
            run =>
                run.Transaction.Connection.ExecuteAsync("update optimizations set reason = $2 where job_id = $1", [task.JobId, reason], ct),
            ct
        );

    /// <summary>Completes the last task of a job that stores its result elsewhere, and the job.</summary>
    public Task<RunEnd> CompleteJobAsync(ClaimedTask task, CancellationToken ct) => EndJobAsync(task, _ => Task.CompletedTask, ct);

    /// <summary>Ends a failed run. Schedules another attempt, or puts the task into the dead letter queue.</summary>
    public Task<RunEnd> FailAsync(ClaimedTask task, TaskFailure failure, CancellationToken ct) =>
        EndAsync(task, run => SpendAttemptAsync(run, failure, TaskTrigger.Retried, schedule.DelayAfter(task.Attempt), ct), ct);

    /// <summary>
    /// Releases the task because a store is unavailable or the disk is full. It runs again after <paramref name="delay"/> without spending
    /// an attempt. If only this has happened for <see cref="MaxSnoozeTime"/>, the run fails with <paramref name="cause"/>.
    /// </summary>
    public Task<RunEnd> SnoozeAsync(ClaimedTask task, TimeSpan delay, TaskFailure cause, CancellationToken ct) =>
        EndAsync(
            task,
            async run =>
            {
                if (await IsSnoozedTooLongAsync(run, ct))
                {
                    await SpendAttemptAsync(run, cause, TaskTrigger.Retried, schedule.DelayAfter(task.Attempt), ct);
                    return;
                }

                await WriteEndAsync(run, TaskTrigger.Snoozed, delay, null, null, ct);
            },
            ct
        );

    /// <summary>Releases the task immediately without spending an attempt, because its job or this worker is stopping.</summary>
    public Task<RunEnd> PreemptAsync(ClaimedTask task, CancellationToken ct) =>
        EndAsync(
            task,
            async run =>
            {
                await WriteEndAsync(run, TaskTrigger.Preempted, TimeSpan.Zero, null, null, ct);
                await run.Transaction.PermitAsync(run.Job, 1, ct);
            },
            ct
        );

    /// <summary>Schedules object cleanup for the video, because one of its leases was lost.</summary>
    public async Task SweepAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.SweepAsync(videoId, ct);
        await transaction.CommitAsync(ct);
    }

    /// <summary>Returns the outputs of a job's finished tasks of one kind, as JSON, ordered by ordinal.</summary>
    public async Task<IReadOnlyList<string>> OutputsAsync(Guid jobId, TaskKind kind, CancellationToken ct) =>
        await database.Source.ListAsync(
            "select output::text from tasks where job_id = $1 and kind = $2 and state = 'done' and output is not null order by ordinal",
            [jobId, TaskLifecycle.NameOf(kind)],
            row => row.GetString(0),
            ct
        );

    /// <summary>Ends a run whose lease has expired, for task recovery.</summary>
    internal async Task ExpireAsync(ClaimedTask task, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await LockAsync(transaction, task, ct) is not { } run
            || !await transaction.Connection.ScalarAsync<bool>("select lease_until < now() from tasks where id = $1", [task.TaskId], ct)
        )
        {
            return; // a heartbeat arrived after all
        }

        if (run.Job.State == JobState.Cancelled)
        {
            await WriteEndAsync(run, TaskTrigger.Cancelled, TimeSpan.Zero, null, null, ct);
        }
        else
        {
            TaskFailure failure = new(
                FailureCategory.Crash,
                $"The worker stopped responding during attempt {task.Attempt}.",
                null,
                IsPermanent: false
            );
            // Runs again immediately, because the crash has already cost the lease's duration.
            TimeSpan? delay = schedule.DelayAfter(task.Attempt) is null ? null : TimeSpan.Zero;
            await SpendAttemptAsync(run, failure, TaskTrigger.LeaseExpired, delay, ct);
        }

        await transaction.CommitAsync(ct);
    }

    /// <summary>
    /// Makes the finalizing task runnable when all other tasks of the job are done. It precedes all turns, because it is short and
    /// completes the job.
    /// </summary>
    internal static async Task FanInAsync(LifecycleTransaction transaction, LockedJob job, CancellationToken ct)
    {
        var released = await transaction.Connection.ExecuteAsync(
            """
            update tasks set state = $2, run_after = now(), priority = $3 where job_id = $1 and kind = 'finalize' and state = 'waiting'
            and not exists (select from tasks o where o.job_id = $1 and o.kind <> 'finalize' and o.state <> 'done')
            """,
            [job.Id, TaskLifecycle.Table.NameAfter(TaskState.Waiting, TaskTrigger.InputsDone), TaskQueue.BeforeAllTurns],
            ct
        );
        await transaction.PermitAsync(job, released, ct);
    }

    /// <summary>Stores the result of one piece of a task, and releases the task for its next piece.</summary>
    private Task<RunEnd> EndPieceAsync(
        ClaimedTask task,
        string? output,
        double progress,
        Func<NpgsqlConnection, Task> store,
        CancellationToken ct
    ) =>
        EndAsync(
            task,
            async run =>
            {
                var connection = run.Transaction.Connection;
                await WriteEndAsync(run, TaskTrigger.Preempted, TimeSpan.Zero, output, null, ct);
                await connection.ExecuteAsync("update tasks set progress = $2 where id = $1", [task.TaskId, (float)progress], ct);
                await store(connection);
                await run.Transaction.PermitAsync(run.Job, 1, ct);
            },
            ct
        );

    private async Task<RunEnd> EndJobAsync(ClaimedTask task, Func<LockedRun, Task> publish, CancellationToken ct)
    {
        var end = await EndAsync(
            task,
            async run =>
            {
                if (JobLifecycle.Table.Next(run.Job.State, JobTrigger.LastTaskDone) is null)
                {
                    await WriteEndAsync(run, TaskTrigger.Preempted, TimeSpan.Zero, null, null, ct);
                    return; // paused while it ran: nothing is published
                }

                await WriteEndAsync(run, TaskTrigger.Completed, TimeSpan.Zero, null, null, ct);
                await publish(run);
                await run.Transaction.MoveAsync(run.Job, run.Video, JobTrigger.LastTaskDone, null, ct);
                await run.Transaction.SweepAsync(run.Video.Id, ct);
            },
            ct
        );
        try
        {
            await dependencies.DecideDependentsAsync(task.JobId, ct);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            // The run is already committed. Task recovery decides the dependent jobs.
        }

        return end;
    }

    /// <summary>Ends a run under the locks. If the job was cancelled, the run's result is discarded.</summary>
    private async Task<RunEnd> EndAsync(ClaimedTask task, Func<LockedRun, Task> end, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockAsync(transaction, task, ct) is not { } run)
        {
            return RunEnd.LeaseLost;
        }

        await (run.Job.State == JobState.Cancelled ? WriteEndAsync(run, TaskTrigger.Cancelled, TimeSpan.Zero, null, null, ct) : end(run));
        await transaction.CommitAsync(ct);
        return RunEnd.Committed;
    }

    /// <summary>Locks video, job and task.</summary>
    /// <returns>Null if the lease was lost.</returns>
    private static async Task<LockedRun?> LockAsync(LifecycleTransaction transaction, ClaimedTask task, CancellationToken ct)
    {
        if (
            await transaction.LockVideoAsync(task.VideoId, ct) is not { } video
            || await transaction.LockJobAsync(task.JobId, ct) is not { } job
        )
        {
            return null;
        }

        var token = await transaction.Connection.ScalarAsync<long>(
            "select lease_token from tasks where id = $1 for update",
            [task.TaskId],
            ct
        );
        return token == task.LeaseToken ? new(transaction, task, video, job) : null;
    }

    /// <summary>Counts from the first postponed run since a run ended in any other way. Preempted runs do not count as ended.</summary>
    private static Task<bool> IsSnoozedTooLongAsync(LockedRun run, CancellationToken ct) =>
        run.Transaction.Connection.ScalarAsync<bool>(
            """
            select min(started_at) < now() - $2 from task_runs where task_id = $1 and outcome = 'Snoozed' and lease_token > coalesce(
                (select max(lease_token) from task_runs where task_id = $1 and outcome not in ('Snoozed', 'Preempted')), 0)
            """,
            [run.Task.TaskId, MaxSnoozeTime],
            ct
        );

    /// <param name="again">Retried or LeaseExpired.</param>
    /// <param name="delay">Time until the next attempt, or <see langword="null"/> if this was the last one.</param>
    private async Task SpendAttemptAsync(LockedRun run, TaskFailure failure, TaskTrigger again, TimeSpan? delay, CancellationToken ct)
    {
        var (transaction, task, video, job) = run;
        if (!failure.IsPermanent && delay is { } wait)
        {
            await WriteEndAsync(run, again, wait, null, failure, ct);
            await transaction.PermitAsync(job, wait == TimeSpan.Zero ? 1 : 0, ct);
            return;
        }

        await WriteEndAsync(run, TaskTrigger.Exhausted, TimeSpan.Zero, null, failure, ct);
        if (await transaction.MoveAsync(job, video, JobTrigger.TaskFailed, failure, ct) == TransitionOutcome.Moved)
        {
            await transaction.Connection.ExecuteAsync(
                """
                insert into dead_letters (id, task_id, job_id, video_id, category, reason, detail, attempts)
                values ($1, $2, $3, $4, $5, $6, $7, $8) on conflict (task_id) do nothing
                """,
                [Guid.CreateVersion7(), task.TaskId, job.Id, video.Id, failure.CategoryName, failure.Reason, failure.Detail, task.Attempt],
                ct
            );
            await TranscribeAfterSubtitlesAsync(run, ct);
            await transaction.SweepAsync(video.Id, ct);
        }
    }

    private static Task WriteEndAsync(
        LockedRun run,
        TaskTrigger trigger,
        TimeSpan delay,
        string? output,
        TaskFailure? failure,
        CancellationToken ct
    )
    {
        var next = TaskLifecycle.Table.Next(TaskState.Leased, trigger)
            ?? throw new InvalidOperationException($"A leased task does not allow {trigger}.");
        return run.Transaction.Connection.ExecuteAsync(
            EndRun,
            [
                run.Task.TaskId,
                run.Task.LeaseToken,
                TaskLifecycle.Table.NameOf(next),
                trigger is TaskTrigger.Retried or TaskTrigger.LeaseExpired ? 1 : 0, // attempts spent
                delay,
                next == TaskState.Done ? 1f : 0f, // progress
                output,
                failure?.CategoryName,
                failure?.Reason,
                failure?.Detail is { Length: > Limits.FailureDetailChars } detail ? detail[^Limits.FailureDetailChars..] : failure?.Detail,
                trigger.ToString(),
            ],
            ct
        );
    }

    private sealed record LockedRun(LifecycleTransaction Transaction, ClaimedTask Task, LockedVideo Video, LockedJob Job);
}
