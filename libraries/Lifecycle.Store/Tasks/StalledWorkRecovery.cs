using Lifecycle.Store.Jobs;

namespace Lifecycle.Store.Tasks;

/// <summary>
/// Recovers stalled work: re-queues tasks with expired leases, repeats missed fan-ins, and decides jobs whose dependencies have ended. Any
/// number of instances can run.
/// </summary>
public sealed partial class StalledWorkRecovery(
    LifecycleDatabase database,
    TaskOutcomes outcomes,
    JobDependencies dependencies,
    ILogger<StalledWorkRecovery> logger
)
{
    /// <summary>Rows that one pass handles. The next pass continues.</summary>
    private const int Batch = 50;

    public Task ForgetTurnsAsync(CancellationToken ct) => FairQueueing.ForgetAsync(database, ct);

    public async Task PassAsync(CancellationToken ct)
    {
        foreach (var task in await ExpiredAsync(ct))
        {
            Log.LeaseExpired(logger, task.Kind, task.TaskId, task.VideoId, task.Attempt);
            await IsolateAsync(task.VideoId, () => outcomes.ExpireAsync(task, ct), ct);
        }

        foreach (var (jobId, videoId) in await MissedFanInsAsync(ct))
        {
            await IsolateAsync(videoId, () => FanInAsync(jobId, videoId, ct), ct);
        }

        foreach (var (jobId, videoId) in await dependencies.DecidedAsync(Batch, ct))
        {
            await IsolateAsync(videoId, () => dependencies.DecideAsync(jobId, videoId, ct), ct);
        }
    }

    /// <summary>
    /// Isolates failures, so that one row does not block the others. This includes a timeout, because a suspended process may hold the lock
    /// on one video.
    /// </summary>
    private async Task IsolateAsync(Guid videoId, Func<Task> rescue, CancellationToken ct)
    {
        try
        {
            await rescue();
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            Log.NotRescued(logger, exception, videoId);
        }
    }

    private async Task FanInAsync(Guid jobId, Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not null && await transaction.LockJobAsync(jobId, ct) is { } job)
        {
            Log.FanInMissed(logger, jobId);
            await TaskOutcomes.FanInAsync(transaction, job, ct);
            await transaction.CommitAsync(ct);
        }
    }

    private Task<List<ClaimedTask>> ExpiredAsync(CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select {ClaimedTask.Columns} from tasks t join jobs j on j.id = t.job_id
            where t.state = 'leased' and t.lease_until < now() order by t.lease_until limit $1
            """,
            [Batch],
            ClaimedTask.Map,
            ct
        );

    private Task<List<(Guid JobId, Guid VideoId)>> MissedFanInsAsync(CancellationToken ct) =>
        database.Source.ListAsync(
            """
            select t.job_id, t.video_id from tasks t join jobs j on j.id = t.job_id
            where t.kind = 'finalize' and t.state = 'waiting' and j.state in ('queued', 'processing')
            and not exists (select from tasks o where o.job_id = t.job_id and o.kind <> 'finalize' and o.state <> 'done') limit $1
            """,
            [Batch],
            row => (row.GetGuid(0), row.GetGuid(1)),
            ct
        );

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Lease of {Kind} task {TaskId} of video {VideoId} expired in attempt {Attempt}")]
        public static partial void LeaseExpired(ILogger logger, TaskKind kind, Guid taskId, Guid videoId, int attempt);

        [LoggerMessage(LogLevel.Warning, "Recovered the missed fan-in of job {JobId}")]
        public static partial void FanInMissed(ILogger logger, Guid jobId);

        [LoggerMessage(LogLevel.Error, "A task of video {VideoId} could not be recovered and will be retried")]
        public static partial void NotRescued(ILogger logger, Exception exception, Guid videoId);
    }
}
