using System.Collections.Frozen;

namespace Storage.Metadata.Nodes;

/// <summary>A recent snapshot of the nodes, by id and by address.</summary>
internal sealed class NodeSet(IReadOnlyList<KnownNode> nodes, MetadataOptions options)
{
    private readonly FrozenDictionary<string, KnownNode> _byId = nodes.ToFrozenDictionary(node => node.Id);
    private readonly FrozenDictionary<string, KnownNode> _byUrl = nodes
        .Where(node => node.Url is not null)
        .ToFrozenDictionary(node => node.Url!, StringComparer.OrdinalIgnoreCase);

    public IReadOnlyList<KnownNode> All => nodes;

    /// <summary>Excludes degraded, leaving and down nodes.</summary>
    public IEnumerable<KnownNode> Healthy => nodes.Where(node => node.StateBy(options) == NodeState.Healthy);

    public KnownNode? ById(string id) => _byId.GetValueOrDefault(id);

    public KnownNode? ByUrl(string url) => _byUrl.GetValueOrDefault(url);

    public string StateOf(string id) => ById(id)?.StateBy(options) ?? NodeState.Down;

    /// <summary>Healthy nodes first.</summary>
    public IReadOnlyList<string> UrlsOf(IEnumerable<string> ids) =>
        [
            .. ids.Select(ById)
                .OfType<KnownNode>()
                .Where(node => node.Url is not null)
                .OrderBy(node => Rank(node.StateBy(options)))
                .Select(node => node.Url!),
        ];

    private static int Rank(string state) =>
        state switch
        {
            NodeState.Healthy => 0,
            NodeState.Down => 2,
            _ => 1,
        };
}

/// <summary>Caches the nodes for a second. Every commit and manifest needs them, and they change rarely.</summary>
internal sealed class NodeDirectory(NodeRegistry registry, IOptions<MetadataOptions> options, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan _fresh = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _reading = new(1);
    private volatile Snapshot? _snapshot;
    private int _changes;

    public async ValueTask<NodeSet> CurrentAsync(CancellationToken ct)
    {
        if (_snapshot is { } known && IsFresh(known))
        {
            return known.Nodes;
        }

        await _reading.WaitAsync(ct);
        try
        {
            if (_snapshot is { } read && IsFresh(read))
            {
                return read.Nodes;
            }

            var (at, changes) = (time.GetTimestamp(), Volatile.Read(ref _changes));
            Snapshot next = new(new(await registry.ListAsync(ct), options.Value), at, changes);
            _snapshot = next;
            return next.Nodes;
        }
        finally
        {
            _reading.Release();
        }
    }

    /// <summary>Invalidates the cache after a change, and also the result of a read that is in progress.</summary>
    public void Forget() => Interlocked.Increment(ref _changes);

    public void Dispose() => _reading.Dispose();

    private bool IsFresh(Snapshot snapshot) => snapshot.Changes == Volatile.Read(ref _changes) && time.GetElapsedTime(snapshot.At) < _fresh;

    private sealed record Snapshot(NodeSet Nodes, long At, int Changes);
}
