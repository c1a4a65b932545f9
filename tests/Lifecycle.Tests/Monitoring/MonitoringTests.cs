using System.Diagnostics.Metrics;
using System.Net;
using System.Text.Json;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Workers;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using VideoPlatform.Management.Monitoring;

namespace Lifecycle.Tests.Monitoring;

/// <summary>The Transcoding API's metrics and alerts, computed from the database.</summary>
public sealed class MonitoringTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;

    public ValueTask InitializeAsync() => shared.EmptyAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task An_empty_system_has_figures_by_the_specification_s_names_and_all_are_0()
    {
        await using var host = await ApiHost.StartAsync(_store);
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        string[] counts =
        [
            "queue_depth",
            "dlq_depth",
            "active_jobs",
            "total_jobs",
            "completed_jobs",
            "failed_jobs",
            "cancelled_jobs",
            "average_wait_time_seconds",
            "average_process_time_seconds",
            "worker_count",
            "healthy_workers",
        ];
        var metrics = await GetAsync(client, "/api/v1/metrics");
        Assert.Equal([.. counts, "last_updated"], metrics.EnumerateObject().Select(property => property.Name));
        Assert.All(counts, name => Assert.Equal(0, metrics.GetProperty(name).GetDouble()));
        Assert.InRange(
            metrics.GetProperty("last_updated").GetDateTimeOffset(),
            DateTimeOffset.UnixEpoch.AddYears(50),
            TimeProvider.System.GetUtcNow().AddMinutes(1)
        );
        Assert.Equal("""{"queue_depth":0,"dlq_depth":0}""", (await GetAsync(client, "/api/v1/queue/stats")).ToString());
        Assert.Equal("""{"workers":[]}""", (await GetAsync(client, "/api/v1/workers/health")).ToString());
        var health = await GetAsync(client, "/api/v1/system/health");
        Assert.Equal("critical", health.GetProperty("status").GetString());
        var alert = Assert.Single(health.GetProperty("alerts").EnumerateArray());
        Assert.Equal(["severity", "code", "message", "value", "threshold"], alert.EnumerateObject().Select(property => property.Name));
        Assert.Equal(("critical", "no-workers"), (alert.GetProperty("severity").GetString(), alert.GetProperty("code").GetString()));
    }

    [Fact]
    public async Task Figures_are_those_of_the_rows()
    {
        await JobsAsync("queued", 3);
        await JobsAsync("processing", 2, startedAfter: 10);
        await JobsAsync("completed", 4, startedAfter: 20, endedAfter: 60);
        await JobsAsync("failed", 1, startedAfter: 30, endedAfter: 1000);
        await JobsAsync("cancelled", 5);
        await JobsAsync("completed", 2, startedAfter: 500, endedAfter: 5000, hoursAgo: 30); // too old for the averages
        await WorkersAsync(healthy: 2, silent: 1);
        await WorkersAsync(healthy: 0, silent: 1, silentMinutes: 11); // no longer listed
        await using var host = await ApiHost.StartAsync(_store);
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        var metrics = await GetAsync(client, "/api/v1/metrics");
        (string Name, double Value)[] expected =
        [
            ("queue_depth", 3),
            ("dlq_depth", 0),
            ("active_jobs", 2),
            ("total_jobs", 17),
            ("completed_jobs", 6),
            ("failed_jobs", 1),
            ("cancelled_jobs", 5),
            ("worker_count", 3),
            ("healthy_workers", 2),
            ("average_wait_time_seconds", (2 * 10 + 4 * 20 + 30) / 7.0),
            ("average_process_time_seconds", 60),
        ];
        Assert.All(expected, figure => Assert.Equal(figure.Value, metrics.GetProperty(figure.Name).GetDouble(), 0.01));
    }

    [Theory]
    [InlineData("dlq-depth", 100, 101, "critical")]
    [InlineData("queue-depth", 1000, 1001, "warning")]
    [InlineData("failure-rate", 2, 3, "warning")] // of 20 ended jobs
    public async Task An_alert_stands_beyond_its_threshold_and_not_at_it(string code, int at, int beyond, string severity)
    {
        await WorkersAsync(healthy: 1, silent: 0);
        using var sampler = Sampler();
        await ReachAsync(at);
        Assert.Equal("healthy", await StatusAsync(sampler));
        await _store.ExecuteAsync("delete from videos");
        await ReachAsync(beyond);
        Assert.Equal(severity, await StatusAsync(sampler));
        var alert = Assert.Single((await sampler.HealthAsync(Ct)).Alerts);
        Assert.Equal((code, severity), (alert.Code, alert.Severity));
        Assert.True(alert.Value > alert.Threshold);

        Task ReachAsync(int count) =>
            code switch
            {
                "dlq-depth" => DeadLettersAsync(count),
                "queue-depth" => JobsAsync("queued", count),
                _ => EndedAsync(completed: 20 - count, failed: count),
            };
    }

    [Fact]
    public async Task A_failure_rate_of_fewer_than_10_ended_jobs_or_of_older_ones_says_nothing()
    {
        await WorkersAsync(healthy: 1, silent: 0);
        using var sampler = Sampler();
        await EndedAsync(completed: 0, failed: 9);
        await JobsAsync("failed", 30, startedAfter: 1, endedAfter: 2, hoursAgo: 25);
        Assert.Equal("healthy", await StatusAsync(sampler));
        await EndedAsync(completed: 0, failed: 1);
        Assert.Equal("warning", await StatusAsync(sampler));
    }

    [Theory]
    [InlineData(5, 5, "healthy")]
    [InlineData(8, 10, "healthy")]
    [InlineData(79, 100, "warning")]
    [InlineData(1, 2, "warning")]
    [InlineData(49, 100, "critical")]
    [InlineData(0, 1, "critical")]
    [InlineData(0, 0, "critical")]
    public async Task The_share_of_healthy_workers_decides(int healthy, int all, string status)
    {
        await WorkersAsync(healthy, all - healthy);
        using var sampler = Sampler();
        Assert.Equal(status, await StatusAsync(sampler));
    }

    [Fact]
    public async Task Thresholds_are_settings()
    {
        await WorkersAsync(healthy: 6, silent: 4);
        await JobsAsync("queued", 3);
        await using var host = await ApiHost.StartAsync(
            _store,
            ("monitoring:thresholds:queueWarning", "2"),
            ("monitoring:thresholds:healthyWorkersWarningPercent", "60"),
            ("monitoring:thresholds:healthyWorkersCriticalPercent", "10")
        );
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        var health = await GetAsync(client, "/api/v1/system/health");
        Assert.Equal("warning", health.GetProperty("status").GetString());
        var alert = Assert.Single(health.GetProperty("alerts").EnumerateArray());
        Assert.Equal(
            ("queue-depth", 3, 2),
            (alert.GetProperty("code").GetString(), alert.GetProperty("value").GetInt32(), alert.GetProperty("threshold").GetInt32())
        );
    }

    [Fact]
    public async Task An_alert_is_logged_once_when_it_begins_and_once_when_it_ends()
    {
        LogLines lines = new();
        using var sampler = Sampler(lines);
        foreach (var workers in (int[])[0, 0, 1, 1, 0, 0])
        {
            await _store.ExecuteAsync("delete from workers");
            await WorkersAsync(workers, 0);
            await Task.WhenAll(sampler.ReadHealthAsync(Ct), sampler.ReadHealthAsync(Ct));
        }

        Assert.Equal(
            [
                "Alert no-workers (critical) raised: No worker is registered.",
                "Alert no-workers (critical) resolved",
                "Alert no-workers (critical) raised: No worker is registered.",
            ],
            lines.All.Select(line => line.Split(' ', 2)[1].TrimEnd()) // without the level
        );
    }

    [Fact]
    public async Task A_worker_s_job_is_shown_to_its_owner_and_the_admin_and_what_it_finished_to_all()
    {
        await using var host = await ApiHost.StartAsync(_store);
        var (owner, token) = await host.RegisterAsync(Ct);
        await WorkersAsync(healthy: 2, silent: 1);
        var outcomes = _store.Get<TaskOutcomes>();
        await _store.UploadedAsync();
        await outcomes.CompletePlanAsync(await _store.ClaimAsync("worker-1"), "{}", PlannedWork.Of(1, false), Ct);
        await outcomes.CompletePartAsync(await _store.ClaimAsync("worker-1"), "{}", null, Ct);
        await outcomes.CompleteFinalAsync(await _store.ClaimAsync("worker-0"), new("{}", "{}", "{}"), Ct);
        await _store.UploadedAsync(owner);
        var job = (await _store.ClaimAsync()).JobId;
        await host.Get<PlatformSampler>().ReadHealthAsync(Ct);

        var (own, admin, other) = (
            await ShownAsync(token),
            await ShownAsync((await host.AdminAsync(Ct)).Token),
            await ShownAsync((await host.RegisterAsync(Ct)).Token)
        );
        Assert.Equal(
            ["worker-0 healthy 1", "worker-1 healthy 0", "worker-2 unhealthy 0"],
            other.Select(worker =>
                $"{worker.GetProperty("worker_id")} {worker.GetProperty("status")} {worker.GetProperty("processed_jobs")}"
            )
        );
        Assert.All(other, worker => Assert.Equal(JsonValueKind.Null, worker.GetProperty("current_job").ValueKind));
        Assert.All([own, admin], workers => Assert.Equal(job, workers[0].GetProperty("current_job").GetGuid()));
        Assert.All([own, admin], workers => Assert.Equal(JsonValueKind.Null, workers[1].GetProperty("current_job").ValueKind));
        Assert.True(
            other[0].GetProperty("last_heartbeat").GetDateTimeOffset() > other[2].GetProperty("last_heartbeat").GetDateTimeOffset()
        );

        async Task<List<JsonElement>> ShownAsync(string token)
        {
            using var client = host.Client(token);
            return [.. (await GetAsync(client, "/api/v1/workers/health")).GetProperty("workers").EnumerateArray()];
        }
    }

    [Theory]
    [InlineData("/api/v1/metrics")]
    [InlineData("/api/v1/workers/health")]
    [InlineData("/api/v1/system/health")]
    [InlineData("/api/v1/queue/stats")]
    public async Task Every_account_may_ask_and_a_stranger_may_not(string path)
    {
        var host = await shared.HostAsync();
        using var stranger = await host.Http.GetAsync(path, Ct);
        await stranger.ProblemAsync(401, "unauthorized");
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        using var answer = await client.GetAsync(path, Ct);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Fact]
    public async Task The_figures_are_read_again_as_often_as_the_settings_say()
    {
        await using var host = await ApiHost.StartAsync(
            _store,
            ("monitoring:metricsInterval", "1"),
            ("monitoring:healthCheckInterval", "1")
        );
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        Assert.Equal(0, (await GetAsync(client, "/api/v1/queue/stats")).GetProperty("queue_depth").GetInt32());
        await JobsAsync("queued", 2);
        await WorkersAsync(healthy: 1, silent: 0);
        await Poll.UntilAsync(
            async () =>
                $"{await GetAsync(client, "/api/v1/queue/stats")} "
                + $"{(await GetAsync(client, "/api/v1/system/health")).GetProperty("status")}",
            seen => seen == """{"queue_depth":2,"dlq_depth":0} healthy""",
            TimeSpan.FromSeconds(20),
            "the next readings"
        );
    }

    [Fact]
    public async Task The_same_figures_are_OpenTelemetry_gauges()
    {
        await JobsAsync("queued", 3);
        await JobsAsync("completed", 2, startedAfter: 20, endedAfter: 60);
        await DeadLettersAsync(4);
        await WorkersAsync(healthy: 2, silent: 1);
        await using var host = await ApiHost.StartAsync(_store);
        var sampler = host.Get<PlatformSampler>();
        using Readings readings = new(host.Get<IMeterFactory>());
        await sampler.ReadFiguresAsync(Ct);
        await sampler.ReadHealthAsync(Ct);
        readings.ReadGauges();
        var seen = readings.All;
        (string Name, double Value)[] expected =
        [
            ("videoplatform.job.count{queued} {job}", 3),
            ("videoplatform.job.count{completed} {job}", 2),
            ("videoplatform.job.count{paused} {job}", 0),
            ("videoplatform.dead_letter.count {entry}", 4),
            ("videoplatform.job.wait.time s", 20),
            ("videoplatform.job.process.time s", 60),
            ("videoplatform.worker.count{healthy} {worker}", 2),
            ("videoplatform.worker.count{unhealthy} {worker}", 1),
            ("videoplatform.alert.count{warning} {alert}", 1),
            ("videoplatform.alert.count{critical} {alert}", 0),
        ];
        Assert.All(expected, figure => Assert.Equal(figure.Value, seen[figure.Name], 0.01));
        Assert.Equal(
            Enum.GetValues<JobState>().Length,
            seen.Keys.Count(name => name.StartsWith("videoplatform.job.count", StringComparison.Ordinal))
        );

        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        Assert.Equal(
            seen["videoplatform.job.count{queued} {job}"],
            (await GetAsync(client, "/api/v1/metrics")).GetProperty("queue_depth").GetDouble()
        );
    }

    private static async Task<JsonElement> GetAsync(HttpClient client, string path)
    {
        using var answer = await client.GetAsync(path, Ct);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.JsonAsync();
    }

    private static async Task<string> StatusAsync(PlatformSampler sampler)
    {
        await sampler.ReadHealthAsync(Ct);
        return AlertRules.StatusOf((await sampler.HealthAsync(Ct)).Alerts);
    }

    private PlatformSampler Sampler(LogLines? lines = null)
    {
        ServiceCollection services = new();
        services.AddMetrics();
        return new(
            _store.Get<StatisticsReader>(),
            Options.Create(new MonitoringOptions()),
            services.BuildServiceProvider().GetRequiredService<IMeterFactory>(),
            new Logger<PlatformSampler>(new LoggerFactory([lines ?? new()]))
        );
    }

    /// <summary>Inserts jobs of one video, created <paramref name="hoursAgo"/> + 2 hours ago. Times are in seconds.</summary>
    private async Task JobsAsync(string state, int count, int? startedAfter = null, int? endedAfter = null, int hoursAgo = 0) =>
        await _store.ExecuteAsync(
            """
            with video as (insert into videos (id, state) values (gen_random_uuid(), 'UPLOADED') returning id)
            insert into jobs (id, video_id, state, version, created_at, started_at, finished_at)
            select gen_random_uuid(), video.id, $1, n, born, born + make_interval(secs => nullif($3, 0)),
            born + make_interval(secs => nullif($3, 0)) + make_interval(secs => nullif($4, 0))
            from video, generate_series(1, $2) n, (select now() - make_interval(hours => $5 + 2) as born) times
            """,
            state,
            count,
            startedAfter ?? 0,
            endedAfter ?? 0,
            hoursAgo
        );

    private async Task EndedAsync(int completed, int failed)
    {
        await JobsAsync("completed", completed, startedAfter: 1, endedAfter: 1);
        await JobsAsync("failed", failed, startedAfter: 1, endedAfter: 1);
    }

    private async Task DeadLettersAsync(int count) =>
        await _store.ExecuteAsync(
            """
            with video as (insert into videos (id, state) values (gen_random_uuid(), 'FAILED') returning id),
            job as (insert into jobs (id, video_id, state, version) select gen_random_uuid(), id, 'cancelled', 1
                from video returning id, video_id),
            failed as (
                insert into tasks (id, job_id, video_id, kind, ordinal, state, priority, job_sequence)
                select gen_random_uuid(), job.id, job.video_id, 'chunk', n, 'failed', 5, 1 from job, generate_series(1, $1) n
                returning id, job_id, video_id)
            insert into dead_letters (id, task_id, job_id, video_id, category, reason, attempts)
            select gen_random_uuid(), id, job_id, video_id, 'crash', 'a test', 6 from failed
            """,
            count
        );

    private async Task WorkersAsync(int healthy, int silent, int silentMinutes = 1)
    {
        var known = await _store.ScalarAsync<long>("select count(*) from workers");
        string[] beating = [.. Enumerable.Range(0, healthy).Select(i => $"worker-{known + i}")];
        foreach (var worker in beating)
        {
            await using var connection = await _store.Database.Source.OpenConnectionAsync(Ct);
            await WorkerRegistry.RecordHeartbeatAsync(connection, worker, Guid.NewGuid(), new(1, 0, [], null), Ct);
        }

        // These stay healthy, however long the test takes.
        await _store.ExecuteAsync("update workers set last_seen = now() + interval '10 minutes' where id = any($1)", [beating]);

        await _store.ExecuteAsync(
            """
            insert into workers (id, instance, slots, last_seen)
            select 'worker-' || $1 + n - 1, gen_random_uuid(), 1, now() - make_interval(mins => $3) from generate_series(1, $2) n
            """,
            (int)known + healthy,
            silent,
            silentMinutes
        );
    }
}
