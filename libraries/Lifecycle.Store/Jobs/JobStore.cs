using System.Diagnostics;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Jobs;

public static class JobStoreServices
{
    public static IServiceCollection AddJobStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<JobStore>().AddStore<JobDependencies>();
}

public sealed record NewJob(
    JobKind Kind,
    int Version,
    string? Config = null,
    int Priority = NewJob.DefaultPriority,
    string? RequestKey = null
)
{
    public const int DefaultPriority = 5;

    /// <summary>Why it makes a later version of a READY video, and of what. Other jobs read what the video serves.</summary>
    internal (EditKind Kind, VersionContent Content)? Edit { get; init; }
}

/// <summary>A job, as shown to its owner.</summary>
/// <param name="Progress">0 to 1.</param>
/// <param name="WorkerId">A worker that runs one of its tasks.</param>
/// <param name="Attempts">The highest among its tasks.</param>
public sealed record JobDetails(
    Guid Id,
    Guid VideoId,
    Guid? OwnerId,
    JobKind Kind,
    JobState State,
    int Priority,
    double Progress,
    string? WorkerId,
    int Attempts,
    string? Config,
    string? Output,
    string? FailureCategory,
    string? FailureReason,
    DateTimeOffset CreatedAt,
    DateTimeOffset? StartedAt,
    DateTimeOffset? FinishedAt,
    IReadOnlyList<Guid> DependsOn
);

/// <summary>A task of a job, as shown to its owner.</summary>
/// <param name="Progress">0 to 1.</param>
/// <param name="Attempt">The current or next run, from 1.</param>
/// <param name="FailureReason">Why its last run failed.</param>
public sealed record TaskDetails(
    TaskKind Kind,
    TaskState State,
    double Progress,
    int Attempt,
    string? WorkerId,
    string? FailureReason,
    DateTimeOffset? StartedAt,
    DateTimeOffset? FinishedAt
);

public enum JobCreation
{
    Created,

    /// <summary>The same request with this key has already created the job.</summary>
    Repeated,

    /// <summary>Another request with this key has already created a job.</summary>
    KeyReused,

    /// <summary>The video is in a state in which it cannot be transcoded.</summary>
    VideoNotUsable,

    /// <summary>A dependency has failed, was cancelled, or belongs to another owner.</summary>
    BadDependency,

    TooMany,
}

/// <summary>The result of a transition, with the job's current state.</summary>
public sealed record JobTransition(TransitionOutcome Outcome, JobState State);

public sealed class JobStore(LifecycleDatabase database)
{
    /// <summary>Maximum number of open jobs per video. More would indicate a client in a loop.</summary>
    public const int MaxOpenPerVideo = 500;

    private const string Select = $"""
        select j.id, j.video_id, v.owner_id, j.kind, j.state, j.priority, {JobProgress.Sql} as progress,
            (select t.worker_id from tasks t where t.job_id = j.id and t.state = 'leased' order by t.started_at desc limit 1) as worker_id,
            coalesce((select max(t.attempt) from tasks t where t.job_id = j.id), 0) as attempts,
            j.config::text, j.output::text, j.failure_category, j.failure_reason, j.created_at, j.started_at, j.finished_at,
            array(select d.depends_on from job_dependencies d where d.job_id = j.id) as depends_on
        from jobs j join videos v on v.id = j.video_id
        """;

    /// <param name="ownerId">Owner of all dependencies, or null for any.</param>
    /// <returns>The new job, or the one that the same key has already created.</returns>
    public async Task<(JobCreation Outcome, Guid JobId)> CreateAsync(
        Guid videoId,
        NewJob job,
        IReadOnlyCollection<Guid> dependsOn,
        Guid? ownerId,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (
            job.RequestKey is { } key
            && await connection.FirstAsync(
                """
                select id, config = $3::jsonb and priority = $4, array(select d.depends_on from job_dependencies d where d.job_id = jobs.id)
                from jobs where video_id = $1 and request_key = $2
                """,
                [videoId, key, job.Config, job.Priority],
                row => new
                {
                    Id = row.GetGuid(0),
                    Same = row.GetBoolean(1) && dependsOn.ToHashSet().SetEquals(row.GetFieldValue<Guid[]>(2)),
                },
                ct
            )
                is { } before
        )
        {
            return (before.Same ? JobCreation.Repeated : JobCreation.KeyReused, before.Id);
        }

        if (video is not { State: VideoState.Uploaded or VideoState.Processing or VideoState.Ready })
        {
            return (JobCreation.VideoNotUsable, default);
        }

        if (
            await connection.ScalarAsync<long>(
                "select count(*) from jobs where video_id = $1 and state = any($2)",
                [videoId, JobLifecycle.OpenNames],
                ct
            ) >= MaxOpenPerVideo
        )
        {
            return (JobCreation.TooMany, default);
        }

        var states = await connection.ListAsync(
            "select j.state from jobs j join videos v on v.id = j.video_id where j.id = any($1) and ($2::uuid is null or v.owner_id = $2)",
            [dependsOn.ToArray(), ownerId],
            row => JobLifecycle.Table.Parse(row.GetString(0)),
            ct
        );
        if (states.Count != dependsOn.Count || states.Any(JobLifecycle.IsLost))
        {
            return (JobCreation.BadDependency, default);
        }

        var waits = states.Any(state => state != JobState.Completed);
        var jobId = await InsertAsync(transaction, video, waits ? JobTrigger.CreatedWithDependencies : JobTrigger.Created, job, ct);
        await connection.ExecuteAsync(
            "insert into job_dependencies (job_id, depends_on) select $1, unnest($2)",
            [jobId, dependsOn.ToArray()],
            ct
        );
        await transaction.AuditAsync("job.create", jobId, [("video", $"{videoId}")], ct);
        if (job.Kind == JobKind.Transcode)
        {
            await transaction.EnforceStorageQuotaAsync(video.OwnerId, 1, ct);
        }

        await transaction.CommitAsync(ct);
        return (JobCreation.Created, jobId);
    }

    /// <returns>Null if the job does not exist or its video was deleted.</returns>
    public Task<JobDetails?> FindAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where j.id = $1 and v.state = any($2)", [jobId, VideoLifecycle.VisibleNames], Map, ct);

    /// <summary>A job's tasks in the order of their work.</summary>
    public async Task<IReadOnlyList<TaskDetails>> TasksAsync(Guid jobId, CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select kind, state, progress::float8, attempt, worker_id, failure_reason, started_at, finished_at
            from tasks where job_id = $1 order by ordinal
            """,
            [jobId],
            row => row.Map(rows => rows.GetRowParser<TaskDetails>()),
            ct
        );

    /// <summary>Newest first: ids are UUIDv7, which sort by time.</summary>
    /// <param name="below">The last id of the previous page, or null for the first page.</param>
    public async Task<IReadOnlyList<JobDetails>> ListAsync(
        Guid? ownerId,
        Guid? videoId,
        JobState? state,
        Guid? below,
        int most,
        CancellationToken ct
    ) =>
        await database.Source.ListAsync(
            $"""
            {Select} where v.state = any($1) and ($2::uuid is null or v.owner_id = $2) and ($3::uuid is null or j.video_id = $3)
            and ($4::text is null or j.state = $4) and ($5::uuid is null or j.id < $5) order by j.id desc limit $6
            """,
            [VideoLifecycle.VisibleNames, ownerId, videoId, state is { } one ? JobLifecycle.Table.NameOf(one) : null, below, most],
            Map,
            ct
        );

    /// <summary>Pauses, resumes or cancels a job. Running tasks learn of it with their next heartbeat, within 2 s, and stop.</summary>
    public async Task<JobTransition> MoveAsync(Guid jobId, JobTrigger trigger, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var videoId = await transaction.Connection.ScalarAsync<Guid>("select video_id from jobs where id = $1", [jobId], ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || await transaction.LockJobAsync(jobId, ct) is not { } job)
        {
            return new(TransitionOutcome.Missing, default);
        }

        TaskFailure? cancelled =
            trigger == JobTrigger.Cancelled ? new(FailureCategory.Cancelled, "The job was cancelled.", null, IsPermanent: true) : null;
        var outcome = await transaction.MoveAsync(job, video, trigger, cancelled, ct);
        if (outcome != TransitionOutcome.Moved)
        {
            return new(outcome, job.State);
        }

        if (cancelled is not null)
        {
            await transaction.SweepAsync(video.Id, ct);
        }

        if (trigger == JobTrigger.Resumed)
        {
            await PendingEdits.OvertakeAsync(transaction, video, jobId, ct);
            var runnable = await transaction.Connection.ScalarAsync<long>(
                "select count(*) from tasks where job_id = $1 and state = 'runnable'",
                [jobId],
                ct
            );
            await transaction.PermitAsync(job, (int)runnable, ct);
        }

        await transaction.AuditAsync("job.update", jobId, [("status", JobLifecycle.Table.NameAfter(job.State, trigger))], ct);
        await transaction.CommitAsync(ct);
        return new(outcome, JobLifecycle.Table.Next(job.State, trigger)!.Value);
    }

    /// <summary>Deletes a transcode job that has ended, with its output and history.</summary>
    /// <returns>NotAllowed if the job has not ended or is not a transcode job.</returns>
    public async Task<JobTransition> DeleteAsync(Guid jobId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var videoId = await transaction.Connection.ScalarAsync<Guid>("select video_id from jobs where id = $1", [jobId], ct);
        if (await transaction.LockVideoAsync(videoId, ct) is null || await transaction.LockJobAsync(jobId, ct) is not { } job)
        {
            return new(TransitionOutcome.Missing, default);
        }

        if (job.Kind != JobKind.Transcode || !JobLifecycle.IsOver(job.State))
        {
            return new(TransitionOutcome.NotAllowed, job.State);
        }

        await transaction.Connection.ExecuteAsync("delete from jobs where id = $1", [jobId], ct);
        await transaction.SweepAsync(videoId, ct);
        await transaction.AuditAsync("job.delete", jobId, [("video", $"{videoId}")], ct);
        await transaction.CommitAsync(ct);
        return new(TransitionOutcome.Moved, job.State);
    }

    /// <summary>The <see cref="TranscodeConfig"/> of a transcode job, as JSON.</summary>
    public Task<string?> ConfigAsync(Guid jobId, CancellationToken ct) =>
        database.Source.ScalarAsync<string>("select config::text from jobs where id = $1", [jobId], ct);

    /// <summary>
    /// Inserts the job with its first task, and a permit unless it waits for other jobs. The rows repeat what the kind defines, so that
    /// services which do not know the kind treat it correctly.
    /// </summary>
    internal static async Task<Guid> InsertAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        JobTrigger trigger,
        NewJob job,
        CancellationToken ct
    )
    {
        var jobId = Guid.CreateVersion7();
        var trace = Activity.Current?.Id ?? video.TraceParent;
        var state = JobLifecycle.Table.Initial(trigger);
        await transaction.Connection.ExecuteAsync(
            $"""
            with made as (
                insert into jobs (id, video_id, kind, state, priority, version, config, request_key, trace_parent, is_idle, sends_webhooks,
                    edit, source_key, range_start, range_end, audio_correction, range_cuts)
                select $1, $2, $3, $4, $5, $6, $7::jsonb, $8, $9, $13, $14,
                    lower($16), coalesce($17, p.source_key, case when v.state <> 'READY' then v.source_key end),
                    coalesce($18, p.range_start, 0), coalesce($19, p.range_end), $20::jsonb,
                    coalesce($21::float8[], p.range_cuts, array[]::float8[])
                from videos v left join video_versions p on p.video_id = v.id and p.version = v.version and $16::text is null
                where v.id = $2 returning *)
            insert into tasks (id, job_id, video_id, kind, ordinal, state, priority, job_sequence, owner, is_idle, needs)
            select $10, made.id, video_id, $11, 0, $12, priority, made.sequence, {FairQueueing.OwnerOf("v")}, is_idle, array[$15]
            from made join videos v on v.id = made.video_id
            """,
            [
                jobId,
                video.Id,
                job.Kind.Name,
                JobLifecycle.Table.NameOf(state),
                job.Priority,
                job.Version,
                job.Config,
                job.RequestKey,
                trace,
                Guid.CreateVersion7(),
                TaskLifecycle.NameOf(job.Kind.FirstTask),
                TaskLifecycle.Table.InitialName(TaskTrigger.Created),
                job.Kind.IsIdle,
                job.Kind.SendsWebhooks,
                job.Kind.Capability,
                job.Edit?.Kind.ToString(),
                job.Edit?.Content.SourceKey,
                job.Edit?.Content.Range.Start,
                job.Edit?.Content.Range.End,
                job.Edit?.Content.Audio.ToJson(),
                job.Edit?.Content.Range.Cuts.ToColumn(),
            ],
            ct
        );
        await FairQueueing.EnterAsync(transaction.Connection, video.Id, ct);
        await transaction.PermitAsync(jobId, video.Id, state == JobState.Queued ? 1 : 0, trace, ct);
        await transaction.PublishAsync(
            video,
            new JobStateChanged(jobId, JobLifecycle.Table.NameOf(state), new(await transaction.NowAsync(ct))),
            ct
        );
        return jobId;
    }

    private static JobDetails Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<JobDetails>());
}
