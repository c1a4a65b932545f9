using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Workers;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Lifecycle.Store.Tasks;

public static class TaskStoreServices
{
    /// <summary>Adds the task queue. A worker can add its own <see cref="RetrySchedule"/>.</summary>
    public static IServiceCollection AddTaskStore(this IServiceCollection services)
    {
        services.TryAddSingleton<RetrySchedule>();
        return services
            .AddJobStore()
            .AddStore<TaskQueue>()
            .AddStore<TaskOutcomes>()
            .AddStore<SourceDigests>()
            .AddStore<StalledWorkRecovery>();
    }
}

/// <summary>A task that this worker has claimed. Every later write carries <paramref name="LeaseToken"/>.</summary>
/// <param name="Attempt">1 for the first run.</param>
/// <param name="Version">The version of the video that an ingest job produces; 0 for a transcode job.</param>
/// <param name="TraceParent">The trace that began with the upload.</param>
/// <param name="Slots">The worker slots that it takes, never more than the worker has.</param>
public sealed record ClaimedTask(
    Guid TaskId,
    Guid JobId,
    Guid VideoId,
    TaskKind Kind,
    int Ordinal,
    int Attempt,
    int Version,
    long LeaseToken,
    string? TraceParent,
    JobKind Job,
    int Slots
)
{
    /// <summary>The job's priority; 10 is the highest. A live session displaces tasks of the highest priority last.</summary>
    public int Priority { get; init; } = NewJob.DefaultPriority;

    /// <summary>The time between the task becoming due and its claim.</summary>
    public TimeSpan Waited { get; init; }

    /// <summary>Null for the first upload.</summary>
    public string? ReplacementKey { get; init; }

    /// <summary>The file that the job reads, even if the video has got another since.</summary>
    public string SourceKey => ReplacementKey ?? ObjectKeys.Source(VideoId);

    public SourceRange Range { get; init; }

    /// <summary><see langword="null"/> if the file never had one.</summary>
    public AudioCorrection? AudioCorrection { get; init; }

    /// <summary>Why the job makes a later version of a READY video, or <see langword="null"/> if it does not.</summary>
    public EditKind? Edit { get; init; }

    /// <summary>The tracks for which viewers have moved it ahead. Empty if it runs in its own place.</summary>
    public IReadOnlyList<string> WantedTracks { get; init; } = [];

    /// <summary>Whether the video was uploaded as a tus recording.</summary>
    public bool IsRecording { get; init; }

    /// <summary>Whether a viewer's request is waiting for it.</summary>
    public bool IsAwaited { get; init; }

    /// <summary>What earlier runs of a chunk have made for viewers, or how far those of a search for slides got, as JSON.</summary>
    public string? EarlierOutput { get; init; }

    /// <summary>Those of the worker that has claimed it.</summary>
    internal string[] Capabilities { get; init; } = [];

    internal const string Columns = $"""
        t.id as task_id, t.job_id, t.video_id, t.kind, t.ordinal, t.attempt, j.version, t.lease_token, j.trace_parent, j.kind as job,
        t.slots, j.priority, j.source_key as replacement_key, j.range_start as range, j.range_end, j.range_cuts, j.edit,
        j.audio_correction, now() - t.run_after as waited, {TaskQueue.IsAwaited} as is_awaited, t.output::text as earlier_output,
        (select is_tus_recording from videos recorded where recorded.id = t.video_id) as is_recording,
        case when t.wanted_at is null then array[]::text[] else t.wanted_tracks end as wanted_tracks
        """;

    internal static ClaimedTask Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<ClaimedTask>());
}

/// <summary>The capacity of a worker and of the whole pool.</summary>
/// <param name="Free">The worker's free slots.</param>
/// <param name="Slots">All slots of the worker. A task that needs more takes all of them.</param>
/// <param name="MaxJobs">The maximum number of jobs in the whole pool with running tasks.</param>
public sealed record ClaimRoom(int Free, int Slots, int MaxJobs)
{
    /// <summary>The encoders of the worker's ffmpeg. Tasks that need another are left to other workers.</summary>
    public IReadOnlyList<string> Encoders { get; init; } = [];

    /// <summary>The slots that the worker offers to idle work, which it preempts for any other.</summary>
    public int FreeForIdleWork { get; init; }

    /// <summary>
    /// An awaited task of these kinds needs no free slot, if the worker runs only tasks of the same owner. It slows no other owner then.
    /// </summary>
    public IReadOnlyList<TaskKind> Extra { get; init; } = [];

    /// <summary>Lists what a worker of this version can do. It claims a task only if the list has all that the task needs.</summary>
    internal static string[] CapabilitiesOf(IEnumerable<string> encoders) =>
        [.. JobKind.All.Select(kind => kind.Capability), .. WorkerFeatures.All, .. encoders];
}

public enum HeartbeatResponse
{
    Continue,

    /// <summary>The job is paused, cancelled, failed or deleted, or another owner needs the slot. Stop and release the task.</summary>
    Stop,

    /// <summary>Another worker holds the task. Stop and write nothing more.</summary>
    Lost,
}

/// <param name="Task">The claimed task, or <see langword="null"/> if there is none.</param>
/// <param name="NextDue">When the next task becomes due, or <see langword="null"/> if time alone makes none claimable.</param>
/// <param name="IsFull">Whether the next task in order needs more slots than are free. Smaller tasks do not overtake it.</param>
public sealed record ClaimResult(ClaimedTask? Task, DateTimeOffset? NextDue, bool IsFull = false);

/// <summary>
/// Claims tasks and renews their leases. Owners take turns (<see cref="FairQueueing"/>). The tasks of one owner are ordered by priority
/// (highest first), job sequence and task ordinal, after those that viewers want. Claims lock video, job and task in this order.
/// </summary>
public sealed class TaskQueue(LifecycleDatabase database, IOptions<LeaseOptions> leases)
{
    /// <summary>The lease's duration without a heartbeat.</summary>
    public TimeSpan Lease => leases.Value.Lease;

    /// <summary>The interval at which a worker renews the lease and checks whether the job continues.</summary>
    public TimeSpan HeartbeatInterval =>
        TimeSpan.FromTicks(Math.Min(leases.Value.HeartbeatInterval.Ticks, WorkerRegistry.HeartbeatInterval.Ticks));

    /// <summary>An arbitrary constant that identifies the advisory lock for counting running jobs.</summary>
    private const long ConcurrencyLock = 0x56_50_4d_43; // "VPMC"

    /// <summary>A priority above that of any job. next_task.sql has it too.</summary>
    internal const int BeforeAllTurns = 11;

    /// <summary>SQL: whether a viewer's request is waiting for task <c>t</c>.</summary>
    internal const string IsAwaited = "(t.wanted_at is not null and coalesce(t.awaited_until > now(), false))";

    private const string CountOpen =
        "select count(*) from tasks t join jobs j on j.id = t.job_id where t.state = 'runnable' and j.state in ('queued', 'processing')";

    private static readonly string _nextTask = typeof(TaskQueue).Assembly.ReadSql("next_task.sql");

    /// <summary>Claims the first task in order that the worker can do, if it has enough free slots.</summary>
    public async Task<ClaimResult> ClaimAsync(string workerId, ClaimRoom room, CancellationToken ct)
    {
        var capabilities = ClaimRoom.CapabilitiesOf(room.Encoders);
        var extra = room.Extra.Select(TaskLifecycle.NameOf).ToArray();
        while (true)
        {
            await using var transaction = await database.BeginAsync(ct);
            // The candidate is read without a lock, because the video must be locked first. After a lost race, the loop tries again.
            if (
                await transaction.Connection.FirstAsync(
                    _nextTask,
                    [room.MaxJobs, room.Slots, FairQueueing.Seconds, capabilities, extra, workerId],
                    row => new Candidate(
                        row.GetGuid(0),
                        row.GetGuid(1),
                        row.GetGuid(2),
                        row.GetInt32(3),
                        row.GetBoolean(4),
                        row.GetBoolean(5)
                    ),
                    ct
                )
                    is not { } candidate
                || (candidate.IsIdle && candidate.Slots > room.FreeForIdleWork)
            )
            {
                return new(null, await NextDueAsync(transaction.Connection, ct));
            }

            if (candidate.Slots > room.Free && !candidate.CanBeExtra)
            {
                return new(null, null, IsFull: true);
            }

            if (
                await transaction.LockVideoAsync(candidate.VideoId, ct) is { } video
                && await transaction.LockJobAsync(candidate.JobId, ct) is { } job
                && (candidate.IsIdle || await HasRoomAsync(transaction, job, room.MaxJobs, ct))
                && await TryLeaseAsync(transaction, video, job, candidate, workerId, ct) is { } task
            )
            {
                await transaction.CommitAsync(ct);
                return new(task with { Capabilities = capabilities }, null);
            }
        }
    }

    /// <summary>Checks whether a viewer waits for an unclaimed task. Far cheaper than a claim.</summary>
    public Task<bool> IsAnyAwaitedAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>($"select exists (select from tasks t where t.state = 'runnable' and {IsAwaited})", [], ct);

    /// <summary>Counts the tasks that can be claimed now or later, except idle work.</summary>
    public Task<long> DepthAsync(CancellationToken ct) => database.Source.ScalarAsync<long>($"{CountOpen} and not t.is_idle", [], ct);

    /// <summary>Whether any task can be claimed now or later.</summary>
    public async Task<bool> HasWorkAsync(CancellationToken ct) => await database.Source.ScalarAsync<long>(CountOpen, [], ct) > 0;

    /// <summary>Handles a heartbeat: renews the lease, stores the progress (0 to 1), and returns whether to continue.</summary>
    public async Task<HeartbeatResponse> RenewAsync(ClaimedTask task, double progress, CancellationToken ct)
    {
        var job = await database.Source.ScalarAsync<string>(
            """
            update tasks t set lease_until = now() + $3, progress = greatest(t.progress, $4) from jobs j
            where t.id = $1 and t.lease_token = $2 and j.id = t.job_id returning j.state
            """,
            [task.TaskId, task.LeaseToken, Lease, (float)progress],
            ct
        );
        return job is null ? HeartbeatResponse.Lost
            : JobLifecycle.Table.Parse(job) != JobState.Processing
            || await database.Source.ScalarAsync<bool>(FairQueueing.YieldsSql, [task.TaskId, FairQueueing.Seconds, task.Capabilities], ct)
                ? HeartbeatResponse.Stop
            : HeartbeatResponse.Continue;
    }

    private async Task<ClaimedTask?> TryLeaseAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        LockedJob job,
        Candidate candidate,
        string workerId,
        CancellationToken ct
    )
    {
        if (job.State is not (JobState.Queued or JobState.Processing))
        {
            return null;
        }

        var task = await transaction.Connection.FirstAsync(
            $"""
            with claimed as (
                update tasks t set state = $2, lease_token = nextval('lease_tokens'), lease_until = now() + $3, worker_id = $4,
                    started_at = now()
                from jobs j where t.id = $1 and t.state = 'runnable' and t.run_after <= now() and j.id = t.job_id
                returning {ClaimedTask.Columns}),
            noted as (insert into task_runs (task_id, lease_token, attempt, worker_id)
                select task_id, lease_token, attempt, $4 from claimed)
            select * from claimed
            """,
            [candidate.TaskId, TaskLifecycle.Table.NameAfter(TaskState.Runnable, TaskTrigger.Claimed), Lease, workerId],
            row => ClaimedTask.Map(row) with { Slots = candidate.Slots },
            ct
        );
        if (task is not null)
        {
            await transaction.MoveAsync(job, video, JobTrigger.WorkClaimed, null, ct);
        }

        return task;
    }

    /// <summary>Counts the running jobs again under a lock. Otherwise, two workers could both claim the last place.</summary>
    private static async Task<bool> HasRoomAsync(LifecycleTransaction transaction, LockedJob job, int mostJobs, CancellationToken ct)
    {
        if (mostJobs == int.MaxValue)
        {
            return true;
        }

        await transaction.Connection.ExecuteAsync("select pg_advisory_xact_lock($1)", [ConcurrencyLock], ct);
        return await transaction.Connection.ScalarAsync<bool>(
            "select count(distinct job_id) < $1 or coalesce(bool_or(job_id = $2), false) from tasks where state = 'leased' and not is_idle",
            [mostJobs, job.Id],
            ct
        );
    }

    private static Task<DateTimeOffset?> NextDueAsync(NpgsqlConnection connection, CancellationToken ct) =>
        connection.FirstAsync(
            """
            select min(t.run_after) from tasks t join jobs j on j.id = t.job_id
            where t.state = 'runnable' and t.run_after > now() and j.state in ('queued', 'processing')
            """,
            [],
            row => row.GetNullable<DateTimeOffset?>(0),
            ct
        );

    private sealed record Candidate(Guid TaskId, Guid JobId, Guid VideoId, int Slots, bool IsIdle, bool CanBeExtra);
}
