namespace Streaming.Api.Live;

/// <summary>Collects the viewers that this replica has seen, and stores them together, so that their number costs no statements.</summary>
internal sealed class ViewerTally(LiveAudience audience)
{
    private const int MaxPending = 50_000;

    private readonly Lock _gate = new();
    private HashSet<(string, long)> _seen = [];

    public void See(string streamId, long viewer)
    {
        lock (_gate)
        {
            if (_seen.Count < MaxPending)
            {
                _seen.Add((streamId, viewer));
            }
        }
    }

    public Task FlushAsync(CancellationToken ct)
    {
        HashSet<(string, long)> seen;
        lock (_gate)
        {
            (seen, _seen) = (_seen, []);
        }

        return seen.Count > 0 ? audience.SeeAsync(seen, ct) : Task.CompletedTask;
    }
}
