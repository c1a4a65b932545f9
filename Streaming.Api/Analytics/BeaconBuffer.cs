using Lifecycle.Store.Analytics;

namespace Streaming.Api.Analytics;

/// <summary>
/// Sums beacons until the next flush. A batch that fails is sent again under its number, so an outage neither loses nor doubles it. Only a
/// killed process loses what it holds.
/// </summary>
public sealed partial class BeaconBuffer(ViewingStore store, TimeProvider time, ILogger<BeaconBuffer> logger) : IHostedService, IDisposable
{
    /// <summary>Each takes 1 kB.</summary>
    private const int MaxRows = 10_000;

    private readonly Guid _process = Guid.NewGuid();
    private readonly Lock _gate = new();
    private readonly SemaphoreSlim _flushing = new(1);
    private Dictionary<ViewingKey, ViewingCounts> _open = [];
    private Dictionary<ViewingKey, ViewingCounts> _unconfirmed = [];
    private long _number;

    /// <returns>False if the buffer is full.</returns>
    public bool TryAdd(Guid videoId, int version, Beacon beacon)
    {
        ViewingKey key = new(videoId, DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime), version);
        lock (_gate)
        {
            if (!_open.TryGetValue(key, out var counts))
            {
                if (_open.Count >= MaxRows)
                {
                    return false;
                }

                _open.Add(key, counts = new());
            }

            beacon.AddTo(counts);
            return true;
        }
    }

    public async Task FlushAsync(CancellationToken ct)
    {
        await _flushing.WaitAsync(ct);
        try
        {
            await SendAsync(ct);
            lock (_gate)
            {
                (_unconfirmed, _open) = (_open, _unconfirmed);
            }

            _number++;
            await SendAsync(ct);
        }
        finally
        {
            _flushing.Release();
        }
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Runs after the web server has stopped, which can have used up the host's time limit.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        using CancellationTokenSource within = new(TimeSpan.FromSeconds(2), time);
        try
        {
            await FlushAsync(within.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            Log.Lost(logger, exception.Message);
        }
    }

    public void Dispose() => _flushing.Dispose();

    private async Task SendAsync(CancellationToken ct)
    {
        if (_unconfirmed.Count > 0)
        {
            await store.AddAsync(_process, _number, _unconfirmed, ct);
            _unconfirmed.Clear();
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The last viewing figures were not stored before the shutdown: {Reason}")]
        public static partial void Lost(ILogger logger, string reason);
    }
}
