namespace VideoPlatform.Client;

public sealed record Metrics(
    long QueueDepth,
    long DlqDepth,
    long ActiveJobs,
    long TotalJobs,
    long CompletedJobs,
    long FailedJobs,
    long CancelledJobs,
    double? AverageWaitTimeSeconds,
    double? AverageProcessTimeSeconds,
    long WorkerCount,
    long HealthyWorkers
);

public sealed record Worker(string WorkerId, string Status, DateTimeOffset LastHeartbeat, Guid? CurrentJob, long ProcessedJobs);

public sealed record WorkerList(IReadOnlyList<Worker> Workers);

public sealed record SystemHealth(string Status, IReadOnlyList<SystemAlert> Alerts);

public sealed record SystemAlert(string Severity, string Code, string Message);

public sealed record PlatformHealth(string Status, IReadOnlyList<ServiceHealth> Services);

public sealed record ServiceHealth(string Name, string State);

/// <param name="Kind">video, job or stream; or resync, after which lists must be read again.</param>
public sealed record AccountChange(string Kind, string? Id, string? Status);
