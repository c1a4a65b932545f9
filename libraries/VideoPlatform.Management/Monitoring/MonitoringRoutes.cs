using Lifecycle.Contracts.Jobs;

namespace VideoPlatform.Management.Monitoring;

/// <summary>The Transcoding API's metrics. Averages cover the last 24 h and are 0 without data.</summary>
public sealed record MetricsBody(
    long QueueDepth,
    long DlqDepth,
    long ActiveJobs,
    long TotalJobs,
    long CompletedJobs,
    long FailedJobs,
    long CancelledJobs,
    double AverageWaitTimeSeconds,
    double AverageProcessTimeSeconds,
    long WorkerCount,
    long HealthyWorkers,
    DateTimeOffset LastUpdated
)
{
    public static MetricsBody Of(PlatformStatistics figures) =>
        new(
            figures.In(JobState.Queued),
            figures.DeadLetters,
            figures.In(JobState.Processing),
            figures.Jobs.Values.Sum(),
            figures.In(JobState.Completed),
            figures.In(JobState.Failed),
            figures.In(JobState.Cancelled),
            figures.AverageWaitSeconds,
            figures.AverageProcessSeconds,
            figures.Workers,
            figures.HealthyWorkers,
            figures.At
        );
}

/// <param name="Status">healthy or unhealthy.</param>
/// <param name="CurrentJob">Null if the worker is idle, or if the job's video is not the caller's.</param>
public sealed record WorkerBody(
    string WorkerId,
    string Status,
    DateTimeOffset LastHeartbeat,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] Guid? CurrentJob,
    long ProcessedJobs
);

public sealed record WorkersBody(IReadOnlyList<WorkerBody> Workers);

/// <param name="Status">healthy, warning or critical.</param>
public sealed record SystemHealthBody(string Status, IReadOnlyList<Alert> Alerts);

public sealed record QueueBody(long QueueDepth, long DlqDepth);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(MetricsBody))]
[JsonSerializable(typeof(WorkersBody))]
[JsonSerializable(typeof(SystemHealthBody))]
[JsonSerializable(typeof(QueueBody))]
[JsonSerializable(typeof(HealthBody))]
internal sealed partial class MonitoringJson : JsonSerializerContext;

/// <summary>Routes of <c>/health</c> and of the Transcoding API's monitoring, which every account can read.</summary>
internal static class MonitoringRoutes
{
    public static IServiceCollection AddMonitoring(this IServiceCollection services)
    {
        services.AddValidatedOptions<MonitoringOptions>(MonitoringOptions.Section);
        services.AddSingleton<PlatformSampler>();
        services.AddPeriodicService<StatisticsReader>("folding of totals", TimeSpan.FromSeconds(10), (reader, ct) =>
            reader.FoldTotalsAsync(ct)
        );
        services.AddPeriodicService<PlatformSampler>(
            "metrics-sampler",
            provider => TimeSpan.FromSeconds(provider.GetOptions<MonitoringOptions>().MetricsInterval),
            (sampler, ct) => sampler.ReadFiguresAsync(ct)
        );
        services.AddPeriodicService<PlatformSampler>(
            "health-check",
            provider => TimeSpan.FromSeconds(provider.GetOptions<MonitoringOptions>().HealthCheckInterval),
            (sampler, ct) => sampler.ReadHealthAsync(ct)
        );
        services.AddSingleton<BacklogMeter>();
        services.AddPeriodicService<BacklogMeter>(
            "backlog-sampler",
            provider => TimeSpan.FromSeconds(provider.GetOptions<MonitoringOptions>().MetricsInterval),
            (meter, ct) => meter.SampleAsync(ct)
        );
        services.AddSingleton<PlatformHealthMonitor>();
        return services.AddHostedService(provider => provider.GetRequiredService<PlatformHealthMonitor>());
    }

    public static void MapMonitoring(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Monitoring", "Metrics and health of the platform.");
        routes.MapHealth();
        var monitoring = routes.MapGroup("/api/v1").RequireAuthorization();
        monitoring
            .MapGet("/metrics", async (PlatformSampler sampler, CancellationToken ct) =>
                PlainJson.Answer(MetricsBody.Of(await sampler.FiguresAsync(ct)), MonitoringJson.Default.MetricsBody)
            )
            .Describe("getMetrics", "Get the metrics of the queue, the jobs and the workers")
            .Returns<MetricsBody>(200, "The metrics. Averages cover the last 24 h.")
            .WithExample(
                """
                {"queue_depth":45,"dlq_depth":3,"active_jobs":10,"total_jobs":1250,"completed_jobs":1180,
                 "failed_jobs":25,"cancelled_jobs":0,"average_wait_time_seconds":125.5,
                 "average_process_time_seconds":450.2,"worker_count":4,"healthy_workers":4,
                 "last_updated":"2025-01-17T10:45:00Z"}
                """
            );
        monitoring
            .MapGet("/workers/health", WorkersAsync)
            .Describe("getWorkers", "List the workers")
            .Returns<WorkersBody>(200, "The workers. `current_job` is null if the job is not the caller's.")
            .WithExample(
                $$"""
                {"workers":[{"worker_id":"worker-1","status":"healthy","last_heartbeat":"2025-01-17T10:44:50Z",
                  "current_job":"{{Example.Job}}","processed_jobs":125}]}
                """
            );
        monitoring
            .MapGet("/system/health", SystemAsync)
            .Describe("getSystemHealth", "Get the active alerts")
            .Returns<SystemHealthBody>(200, "The status (healthy, warning or critical) and the alerts that cause it.")
            .WithExample(
                """
                {"status":"warning","alerts":[{"severity":"warning","code":"queue-depth",
                  "message":"145 jobs are queued.","value":145,"threshold":100}]}
                """
            );
        monitoring
            .MapGet("/queue/stats", QueueAsync)
            .Describe("getQueue", "Get the depths of the job queue and the dead letter queue")
            .Returns<QueueBody>(200, "The depths.", """{"queue_depth":45,"dlq_depth":3}""");
    }

    private static async Task<IResult> WorkersAsync(Caller caller, PlatformSampler sampler, CancellationToken ct)
    {
        var workers = (await sampler.HealthAsync(ct)).Workers.Select(worker => new WorkerBody(
            worker.Id,
            worker.IsHealthy ? "healthy" : "unhealthy",
            worker.LastSeen,
            caller.MayUse(worker.OwnerId) ? worker.JobId : null,
            worker.ProcessedJobs
        ));
        return PlainJson.Answer(new WorkersBody([.. workers]), MonitoringJson.Default.WorkersBody);
    }

    private static async Task<IResult> SystemAsync(PlatformSampler sampler, CancellationToken ct)
    {
        var alerts = (await sampler.HealthAsync(ct)).Alerts;
        return PlainJson.Answer(new SystemHealthBody(AlertRules.StatusOf(alerts), alerts), MonitoringJson.Default.SystemHealthBody);
    }

    private static async Task<IResult> QueueAsync(PlatformSampler sampler, CancellationToken ct)
    {
        var figures = await sampler.FiguresAsync(ct);
        return PlainJson.Answer(new QueueBody(figures.In(JobState.Queued), figures.DeadLetters), MonitoringJson.Default.QueueBody);
    }
}
