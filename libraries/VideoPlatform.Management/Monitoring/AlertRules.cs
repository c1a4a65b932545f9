using Lifecycle.Contracts.Jobs;

namespace VideoPlatform.Management.Monitoring;

/// <param name="Severity">warning or critical.</param>
/// <param name="Code">Stable identifier of the alert's cause.</param>
/// <param name="Message">Human-readable description.</param>
/// <param name="Value">The measured value: a count or a percentage.</param>
/// <param name="Threshold">The limit for the value.</param>
public sealed record Alert(string Severity, string Code, string Message, double Value, double Threshold)
{
    public const string Warning = "warning";

    public const string Critical = "critical";

    /// <summary>Identifies the alert across samples, independent of its value.</summary>
    [JsonIgnore]
    public (string Severity, string Code) Key => (Severity, Code);
}

/// <summary>Derives alerts from the metrics and the configured thresholds.</summary>
public static class AlertRules
{
    /// <summary>The failure rate is evaluated only if at least this many jobs ended.</summary>
    private const long MinEnded = 10;

    public static string StatusOf(IReadOnlyList<Alert> alerts) =>
        alerts.Any(alert => alert.Severity == Alert.Critical) ? Alert.Critical
        : alerts.Count > 0 ? Alert.Warning
        : "healthy";

    public static IReadOnlyList<Alert> AlertsOf(PlatformStatistics figures, MonitoringThresholds thresholds)
    {
        List<Alert> alerts = [];
        AddAbove(
            thresholds.DlqCritical,
            figures.DeadLetters,
            Alert.Critical,
            "dlq-depth",
            $"{figures.DeadLetters} entries in the dead letter queue."
        );
        var queued = figures.In(JobState.Queued);
        AddAbove(thresholds.QueueWarning, queued, Alert.Warning, "queue-depth", $"{queued} jobs are queued.");
        if (figures.Workers == 0)
        {
            alerts.Add(new(Alert.Critical, "no-workers", "No worker is registered.", 0, 1));
        }
        else if (
            100.0 * figures.HealthyWorkers / figures.Workers is var percent
            && percent < Math.Max(thresholds.HealthyWorkersCriticalPercent, thresholds.HealthyWorkersWarningPercent)
        )
        {
            var (severity, threshold) =
                percent < thresholds.HealthyWorkersCriticalPercent
                    ? (Alert.Critical, thresholds.HealthyWorkersCriticalPercent)
                    : (Alert.Warning, thresholds.HealthyWorkersWarningPercent);
            var message = $"{figures.HealthyWorkers} of {figures.Workers} workers are healthy.";
            alerts.Add(new(severity, "unhealthy-workers", message, percent, threshold));
        }

        var ended = figures.FailedLately + figures.CompletedLately;
        AddAbove(
            thresholds.FailureRateWarningPercent,
            ended < MinEnded ? 0 : 100.0 * figures.FailedLately / ended,
            Alert.Warning,
            "failure-rate",
            $"{figures.FailedLately} of {ended} jobs of the last 24 h failed."
        );
        AddAbove(
            thresholds.FailedStreamsWarning,
            figures.FailedStreams,
            Alert.Warning,
            "failed-streams",
            $"{figures.FailedStreams} of the last hour's live streams failed."
        );
        return alerts;

        void AddAbove(double threshold, double value, string severity, string code, string message)
        {
            if (value > threshold)
            {
                alerts.Add(new(severity, code, message, value, threshold));
            }
        }
    }
}
