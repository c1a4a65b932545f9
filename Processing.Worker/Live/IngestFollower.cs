using Lifecycle.Store.Live;

namespace Processing.Worker.Live;

/// <summary>Learns from heartbeats which of several ingests has the broadcaster, and ends the wait at any other (ADR 47).</summary>
internal sealed class IngestFollower(string ingest) : IDisposable
{
    private readonly Lock _gate = new();
    private CancellationTokenSource _moved = new();
    private string _latest = ingest;
    private string _used = ingest;

    /// <summary>Cancelled when the broadcaster is at another ingest than the current connection.</summary>
    public CancellationToken Moved => _moved.Token;

    /// <summary>Returns the ingest for a new connection.</summary>
    public string BeginConnection()
    {
        lock (_gate)
        {
            if (_moved.IsCancellationRequested)
            {
                _moved = new(); // the old one may still be running its callbacks, and holds no resource
            }

            return _used = _latest;
        }
    }

    public Task ObserveAsync(SessionHeartbeat heartbeat)
    {
        lock (_gate)
        {
            _latest = heartbeat.Ingest;
            // The common address can have led to the right ingest. The broadcaster is then already sending its first frames.
            return _used == _latest || (_used is "" && heartbeat.IsAtIngest) ? Task.CompletedTask : _moved.CancelAsync();
        }
    }

    public void Dispose() => _moved.Dispose();
}
