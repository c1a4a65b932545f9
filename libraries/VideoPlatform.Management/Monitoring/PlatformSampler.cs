using System.Diagnostics.Metrics;

namespace VideoPlatform.Management.Monitoring;

public sealed record HealthSample(IReadOnlyList<WorkerStatistics> Workers, IReadOnlyList<Alert> Alerts);

/// <summary>
/// Keeps the latest metrics and health in memory, so that requests need no query. Two periodic services refresh them; a request before the
/// first sample reads them itself. While the database is unavailable the last sample is served, and its timestamp shows its age.
/// </summary>
public sealed partial class PlatformSampler : IDisposable
{
    private readonly StatisticsReader _read;
    private readonly MonitoringThresholds _thresholds;
    private readonly ILogger<PlatformSampler> _logger;
    private readonly SemaphoreSlim _one = new(1);

    public PlatformSampler(
        StatisticsReader figures,
        IOptions<MonitoringOptions> options,
        IMeterFactory meters,
        ILogger<PlatformSampler> logger
    )
    {
        (_read, _thresholds, _logger) = (figures, options.Value.Thresholds, logger);
        PlatformMeter.Register(meters, this);
    }

    /// <summary>The latest metrics, or <see langword="null"/> before the first sample.</summary>
    public PlatformStatistics? LastFigures { get; private set; }

    /// <summary>The latest health, or <see langword="null"/> before the first sample.</summary>
    public HealthSample? LastHealth { get; private set; }

    public async Task<PlatformStatistics> FiguresAsync(CancellationToken ct) => LastFigures ?? await ReadFiguresAsync(ct);

    public async Task<HealthSample> HealthAsync(CancellationToken ct) => LastHealth ?? await ReadHealthAsync(ct);

    public async Task<PlatformStatistics> ReadFiguresAsync(CancellationToken ct) => LastFigures = await _read.ReadAsync(ct);

    /// <summary>Reads workers and metrics, and logs which alerts were raised or resolved.</summary>
    public async Task<HealthSample> ReadHealthAsync(CancellationToken ct)
    {
        await _one.WaitAsync(ct); // concurrent reads would both log a new alert
        try
        {
            var alerts = AlertRules.AlertsOf(await _read.ReadAsync(ct), _thresholds);
            HealthSample next = new(await _read.ReadWorkersAsync(ct), alerts);
            var before = LastHealth?.Alerts ?? [];
            foreach (var alert in alerts.ExceptBy(before.Select(old => old.Key), alert => alert.Key))
            {
                Log.Begun(_logger, alert.Code, alert.Severity, alert.Message);
            }

            foreach (var alert in before.ExceptBy(alerts.Select(now => now.Key), alert => alert.Key))
            {
                Log.Ended(_logger, alert.Code, alert.Severity);
            }

            return LastHealth = next;
        }
        finally
        {
            _one.Release();
        }
    }

    public void Dispose() => _one.Dispose();

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Alert {Code} ({Severity}) raised: {Reason}")]
        public static partial void Begun(ILogger logger, string code, string severity, string reason);

        [LoggerMessage(LogLevel.Information, "Alert {Code} ({Severity}) resolved")]
        public static partial void Ended(ILogger logger, string code, string severity);
    }
}
