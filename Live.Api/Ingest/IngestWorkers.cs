namespace Live.Api.Ingest;

/// <summary>
/// Tracks which streams a worker plays from the ingest. A broadcaster is admitted after the worker, because the ingest buffers nothing. The
/// state is only in memory: after a restart a broadcaster waits for the timeout once and is then admitted.
/// </summary>
internal sealed class IngestWorkers(TimeProvider time)
{
    /// <summary>Long enough for a worker to take over from one that died. Ingest:CallbackTimeoutSeconds is longer.</summary>
    private static readonly TimeSpan _arrivesWithin = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, int> _workers = [];
    private readonly ChangeSignal _arrival = new();

    public void Arrived(string streamId)
    {
        lock (_gate)
        {
            _workers[streamId] = _workers.GetValueOrDefault(streamId) + 1;
        }

        _arrival.Set();
    }

    /// <summary>Workers can overlap during a takeover. The stream counts as played until the last one has left.</summary>
    public void Left(string streamId)
    {
        lock (_gate)
        {
            if (_workers.GetValueOrDefault(streamId) is > 1 and var count)
            {
                _workers[streamId] = count - 1;
            }
            else
            {
                _workers.Remove(streamId);
            }
        }
    }

    /// <returns><see langword="false"/> if no worker arrived in time.</returns>
    public async Task<bool> WaitAsync(string streamId, CancellationToken ct)
    {
        using CancellationTokenSource deadline = new(_arrivesWithin, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, deadline.Token);
        try
        {
            await _arrival.UntilAsync(() => HasWorker(streamId), either.Token);
            return true;
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return false;
        }
    }

    private bool HasWorker(string streamId)
    {
        lock (_gate)
        {
            return _workers.ContainsKey(streamId);
        }
    }
}
