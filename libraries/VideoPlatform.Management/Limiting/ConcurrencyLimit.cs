namespace VideoPlatform.Management.Limiting;

/// <summary>
/// Limits how many operations of one kind run at a time on this replica, in total and per client (<see cref="ClientKey"/>). A slow client
/// therefore cannot occupy all places.
/// </summary>
/// <param name="most">Places in total. One client can have half of them.</param>
public abstract class ConcurrencyLimit(int most)
{
    /// <summary>One client can have at least this many places.</summary>
    private const int MinShare = 8;

    private readonly int _share = Math.Min(most, Math.Max(MinShare, most / 2));
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _ofClient = [];
    private int _inside;

    /// <returns>A place that is released on disposal, or <see langword="null"/> if none is free for this client.</returns>
    public IDisposable? TryEnter(string client)
    {
        lock (_lock)
        {
            var own = _ofClient.GetValueOrDefault(client);
            if (_inside >= most || own >= _share)
            {
                return null;
            }

            _inside++;
            _ofClient[client] = own + 1;
            return new Place(this, client);
        }
    }

    private void Leave(string client)
    {
        lock (_lock)
        {
            _inside--;
            if (--_ofClient[client] == 0)
            {
                _ofClient.Remove(client);
            }
        }
    }

    private sealed class Place(ConcurrencyLimit gate, string client) : IDisposable
    {
        private int _left;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _left, 1) == 0)
            {
                gate.Leave(client);
            }
        }
    }
}
