using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Workers;

namespace VideoPlatform.Management.Monitoring;

public static class MonitoringStoreServices
{
    public static IServiceCollection AddMonitoringStore(this IServiceCollection services) =>
        services.AddWorkerStore().AddStore<StatisticsReader>().AddStore<BacklogReader>();
}

/// <summary>Statistics of the platform. "Lately" is the last 24 h, also for the averages, which are 0 without jobs.</summary>
/// <param name="Jobs">By state. States without jobs are missing.</param>
/// <param name="AverageWaitSeconds">From a job's creation to its first start.</param>
/// <param name="AverageProcessSeconds">From start to end of completed jobs.</param>
/// <param name="Workers">Workers that are known.</param>
/// <param name="HealthyWorkers">Workers with a recent heartbeat.</param>
/// <param name="FailedStreams">Live streams that failed in the last hour.</param>
/// <param name="At">By the database's clock.</param>
public sealed record PlatformStatistics(
    IReadOnlyDictionary<JobState, long> Jobs,
    long DeadLetters,
    double AverageWaitSeconds,
    double AverageProcessSeconds,
    long CompletedLately,
    long FailedLately,
    long Workers,
    long HealthyWorkers,
    long FailedStreams,
    DateTimeOffset At
)
{
    public long In(JobState state) => Jobs.GetValueOrDefault(state);
}

/// <param name="JobId">The job that it has been working on longest, or null if it is idle.</param>
/// <param name="OwnerId">The owner of that job's video, if any.</param>
/// <param name="ProcessedJobs">Jobs that it finished.</param>
public sealed record WorkerStatistics(string Id, bool IsHealthy, DateTimeOffset LastSeen, Guid? JobId, Guid? OwnerId, long ProcessedJobs);

/// <summary>Calculates statistics from recent rows. Counts over all time are in <c>totals</c>, which triggers keep exact.</summary>
public sealed class StatisticsReader(LifecycleDatabase database)
{
    private static readonly TimeSpan _lately = TimeSpan.FromHours(24);

    public async Task<PlatformStatistics> ReadAsync(CancellationToken ct)
    {
        var jobs = await database.Source.ListAsync(
            """
            select name, sum(amount)::bigint from (
                select name, amount from totals where kind = 'jobs'
                union all select 'queued', -count(distinct j.id) from tasks t join jobs j on j.id = t.job_id
                    where t.is_idle and t.state = 'runnable' and j.state = 'queued') counted
            group by name having sum(amount) <> 0
            """,
            [],
            row => KeyValuePair.Create(JobLifecycle.Table.Parse(row.GetString(0)), row.GetInt64(1)),
            ct
        );
        return (
            await database.Source.FirstAsync(
                """
                select (select count(*) from dead_letters d where not exists (
                    select from restorable_videos r where r.video_id = d.video_id)) as dead_letters,
                    (select coalesce(avg(extract(epoch from started_at - created_at)), 0)::float8
                        from jobs j where started_at > now() - $1 and not is_idle) as average_wait_seconds,
                    ended.*, pool.*, now() as at,
                    (select count(*) from streams where status = 'FAILED' and ended_at > now() - interval '1 hour') as failed_streams
                from (
                    select coalesce(avg(extract(epoch from finished_at - started_at)) filter (where state = 'completed'),
                        0)::float8 as average_process_seconds,
                        count(*) filter (where state = 'completed') as completed_lately,
                        count(*) filter (where state = 'failed') as failed_lately
                    from jobs j where finished_at > now() - $1 and not is_idle) ended, (
                    select count(*) as workers, count(*) filter (where last_seen >= now() - $3) as healthy_workers
                    from workers where last_seen > now() - $2) pool
                """,
                [_lately, WorkerRegistry.ForgottenAfter, WorkerRegistry.OfflineAfter],
                row =>
                    row.Map(rows => rows.GetRowParser<PlatformStatistics>(), nameof(PlatformStatistics.Jobs)) with
                    {
                        Jobs = jobs.ToDictionary(),
                    },
                ct
            )
        )!;
    }

    /// <summary>Replaces the rows of each total with their sum. Rows that another replica is folding are skipped.</summary>
    public Task FoldTotalsAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            with folded as (
                delete from totals where ctid = any(array(
                    select ctid from totals where (kind, name) in (select kind, name from totals group by kind, name having count(*) > 1)
                    for update skip locked))
                returning kind, name, amount)
            insert into totals (kind, name, amount) select kind, name, sum(amount) from folded group by kind, name having sum(amount) <> 0
            """,
            [],
            ct
        );

    public async Task<IReadOnlyList<WorkerStatistics>> ReadWorkersAsync(CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select w.id, w.last_seen >= now() - $1 as is_healthy, w.last_seen, held.job_id, held.owner_id,
                coalesce(done.jobs, 0) as processed_jobs
            from workers w
            left join (
                select distinct on (t.worker_id) t.worker_id, t.job_id, v.owner_id from tasks t join videos v on v.id = t.video_id
                where t.state = 'leased' order by t.worker_id, t.started_at) held on held.worker_id = w.id
            left join (
                select name, sum(amount)::bigint as jobs from totals where kind = 'processed' group by name) done on done.name = w.id
            where w.last_seen > now() - $2 order by length(w.id), w.id
            """,
            [WorkerRegistry.OfflineAfter, WorkerRegistry.ForgottenAfter],
            row => row.Map(rows => rows.GetRowParser<WorkerStatistics>()),
            ct
        );
}
