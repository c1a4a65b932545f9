using System.Diagnostics.Metrics;

namespace VideoPlatform.Management.Monitoring;

/// <summary>Exposes what is overdue as gauges, for the rules in deploy/alerts. All replicas report the same values.</summary>
internal sealed class BacklogMeter
{
    private readonly BacklogReader _reader;
    private readonly Instrument[] _gauges;
    private volatile PlatformBacklog? _last;

    public BacklogMeter(BacklogReader reader, IMeterFactory factory)
    {
        _reader = reader;
        var meter = factory.Create(RateLimitMetrics.Meter);
        _gauges =
        [
            Gauge("queue.age", "s", "Longest wait of a task that could run.", backlog => backlog.QueueAge.TotalSeconds),
            Gauge("video.stuck", "{video}", "Unfinished videos without progress for an hour.", backlog => backlog.StuckVideos),
            Gauge("outbox.age", "s", "Age of the oldest unpublished message.", backlog => backlog.OutboxAge.TotalSeconds),
            Gauge("backup.age", "s", "Time since the last successful backup.", backlog => backlog.BackupAge.TotalSeconds),
            Gauge("backup.failed", "{backup}", "1 if the last backup failed.", backlog => backlog.HasBackupFailed ? 1 : 0),
        ];

        Instrument Gauge(string name, string unit, string description, Func<PlatformBacklog, double> read) =>
            meter.CreateObservableGauge(
                $"videoplatform.{name}",
                IEnumerable<Measurement<double>> () => _last is { } last ? [new(read(last))] : [],
                unit,
                description
            );
    }

    /// <summary>Reads the database only if metrics are exported.</summary>
    public async Task SampleAsync(CancellationToken ct)
    {
        try
        {
            _last = _gauges.Any(gauge => gauge.Enabled) ? await _reader.ReadAsync(ct) : null;
        }
        catch
        {
            _last = null; // old values would look healthy; missing ones raise an alert
            throw;
        }
    }
}
