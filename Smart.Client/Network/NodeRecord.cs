namespace Smart.Client.Network;

/// <summary>A node's measurements at one moment.</summary>
/// <param name="WasPinged"><see langword="false"/> if the node's health is still unknown.</param>
public sealed record NodeReading(
    string NodeUrl,
    double LatencyMs,
    double BandwidthMbps,
    double Reliability,
    double Score,
    bool IsHealthy,
    bool WasPinged,
    int ActiveDownloads,
    int Downloads,
    long Bytes
)
{
    public double SelectionScore => NodeScore.ForSelection(Score, ActiveDownloads);

    /// <summary>Rounds the values to the precision with which they are measured.</summary>
    public NodeReading Rounded() =>
        this with
        {
            LatencyMs = Math.Round(LatencyMs, 2),
            BandwidthMbps = Math.Round(BandwidthMbps, 2),
            Reliability = Math.Round(Reliability, 4),
            Score = Math.Round(Score, 2),
        };
}

/// <summary>The latest measurements of one node. Thread-safe.</summary>
public sealed class NodeRecord(string nodeUrl, TimeProvider time)
{
    public const int Latencies = 10;
    public const int Bandwidths = 10;
    public const int Outcomes = 20;

    /// <summary>The assumed bandwidth of a node without transfers.</summary>
    public const double FirstBandwidthMbps = 50;

    private const int RecentOutcomes = 5;

    private static readonly TimeSpan _goodFor = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly RollingWindow _latencies = new(Latencies);
    private readonly RollingWindow _bandwidths = new(Bandwidths, FirstBandwidthMbps);
    private readonly RollingWindow _outcomes = new(Outcomes);
    private long? _goodPing;
    private long _lastNamed = time.GetTimestamp();
    private int _active;
    private int _downloads;
    private long _bytes;

    public string NodeUrl => nodeUrl;

    /// <summary>Whether the node has answered all recent pings.</summary>
    public bool IsSteady
    {
        get
        {
            lock (_lock)
            {
                return _outcomes.MeanOfLast(RecentOutcomes) >= 1;
            }
        }
    }

    public void PingAnswered(double latencyMs)
    {
        lock (_lock)
        {
            _latencies.Add(latencyMs);
            _outcomes.Add(1);
            _goodPing = time.GetTimestamp();
        }
    }

    public void PingFailed()
    {
        lock (_lock)
        {
            _outcomes.Add(0);
        }
    }

    /// <summary>Records a transfer's bandwidth. A failed transfer counts as 0.</summary>
    public void Transferred(TimeSpan duration, int bytes, bool succeeded)
    {
        lock (_lock)
        {
            if (succeeded)
            {
                AddBandwidth(duration, bytes);
                _downloads++;
                _bytes += bytes;
            }
            else
            {
                _bandwidths.Add(0);
            }
        }
    }

    /// <summary>Records an upper bound of the bandwidth, after another node returned the chunk first although it was asked later.</summary>
    public void Overtaken(TimeSpan duration, int bytes)
    {
        lock (_lock)
        {
            AddBandwidth(duration, bytes);
        }
    }

    public void DownloadStarted()
    {
        lock (_lock)
        {
            _active++;
        }
    }

    public void DownloadEnded()
    {
        lock (_lock)
        {
            _active--;
        }
    }

    /// <summary>Records that a manifest or the list of nodes contains this node.</summary>
    public void Named()
    {
        lock (_lock)
        {
            _lastNamed = time.GetTimestamp();
        }
    }

    public bool IsForgettable(TimeSpan after)
    {
        lock (_lock)
        {
            return _active == 0 && time.GetElapsedTime(_lastNamed) > after;
        }
    }

    public NodeReading Read()
    {
        lock (_lock)
        {
            var latency = _latencies.Mean();
            var bandwidth = _bandwidths.Mean();
            var reliability = _outcomes.Mean();
            var isHealthy = _goodPing is { } at && time.GetElapsedTime(at) <= _goodFor && _outcomes.MeanOfLast(RecentOutcomes) > 0.5;
            return new(
                nodeUrl,
                latency,
                bandwidth,
                reliability,
                NodeScore.Of(bandwidth, reliability, latency),
                isHealthy,
                _outcomes.Count > 0,
                _active,
                _downloads,
                _bytes
            );
        }
    }

    private void AddBandwidth(TimeSpan duration, int bytes)
    {
        if (duration > TimeSpan.Zero)
        {
            _bandwidths.Add(bytes * 8.0 / duration.TotalSeconds / 1e6);
        }
    }
}
