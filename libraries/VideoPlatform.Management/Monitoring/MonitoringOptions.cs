using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.Management.Monitoring;

/// <summary>Section <c>monitoring</c>, named as in the Transcoding API.</summary>
public sealed class MonitoringOptions
{
    public const string Section = "monitoring";

    /// <summary>Seconds between two reads of the metrics.</summary>
    [Range(1, 3600, ErrorMessage = "monitoring:metricsInterval must be between 1 and 3600 seconds.")]
    public int MetricsInterval { get; set; } = 10;

    /// <summary>Seconds between two checks of workers and alerts.</summary>
    [Range(1, 3600, ErrorMessage = "monitoring:healthCheckInterval must be between 1 and 3600 seconds.")]
    public int HealthCheckInterval { get; set; } = 30;

    [ValidateObjectMembers]
    public MonitoringThresholds Thresholds { get; set; } = new();
}

/// <summary>Section <c>monitoring:thresholds</c>. An alert is raised beyond its threshold, not at it.</summary>
public sealed class MonitoringThresholds
{
    /// <summary>Critical if the dead letter queue has more entries.</summary>
    [Range(0, long.MaxValue, ErrorMessage = "monitoring:thresholds:dlqCritical must not be negative.")]
    public long DlqCritical { get; set; } = 100;

    /// <summary>Warning if more jobs are queued.</summary>
    [Range(0, long.MaxValue, ErrorMessage = "monitoring:thresholds:queueWarning must not be negative.")]
    public long QueueWarning { get; set; } = 1000;

    /// <summary>Critical if a smaller percentage of workers is healthy, or if there are none.</summary>
    [Range(0, 100, ErrorMessage = "monitoring:thresholds:healthyWorkersCriticalPercent must be between 0 and 100.")]
    public double HealthyWorkersCriticalPercent { get; set; } = 50;

    /// <summary>Warning if a smaller percentage of workers is healthy.</summary>
    [Range(0, 100, ErrorMessage = "monitoring:thresholds:healthyWorkersWarningPercent must be between 0 and 100.")]
    public double HealthyWorkersWarningPercent { get; set; } = 80;

    /// <summary>Warning if a larger percentage of the jobs that ended in the last 24 h failed.</summary>
    [Range(0, 100, ErrorMessage = "monitoring:thresholds:failureRateWarningPercent must be between 0 and 100.")]
    public double FailureRateWarningPercent { get; set; } = 10;

    /// <summary>Warning if more live streams failed in the last hour.</summary>
    [Range(0, long.MaxValue, ErrorMessage = "monitoring:thresholds:failedStreamsWarning must not be negative.")]
    public long FailedStreamsWarning { get; set; }
}
