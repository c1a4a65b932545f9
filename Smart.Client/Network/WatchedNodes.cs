using System.Collections.Concurrent;

namespace Smart.Client.Network;

/// <summary>The watched nodes, at most <see cref="Most"/>. Further nodes of a manifest are used without being measured.</summary>
public sealed class WatchedNodes(TimeProvider time)
{
    public const int Most = 64;

    /// <summary>How long a node is watched after a manifest or the list of nodes last contained it.</summary>
    private static readonly TimeSpan _forgetAfter = TimeSpan.FromMinutes(10);

    /// <summary>Longer than the pauses in which a playback uses up its buffer.</summary>
    private static readonly TimeSpan _restAfter = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, NodeRecord> _nodes = new();
    private readonly Lock _adding = new();
    private long _transferredAt = time.GetTimestamp();

    /// <summary>Whether nothing has been downloaded for a while, and no node has missed one of its recent pings.</summary>
    public bool AreResting =>
        time.GetElapsedTime(Volatile.Read(ref _transferredAt)) > _restAfter && _nodes.Values.All(node => node.IsSteady);

    public IReadOnlyList<NodeReading> Readings =>
        [.. _nodes.Values.Select(node => node.Read()).OrderBy(node => node.NodeUrl, StringComparer.Ordinal)];

    public ICollection<NodeRecord> Nodes => _nodes.Values;

    /// <returns>Whether at least one of the nodes was not watched before.</returns>
    public bool Watch(IEnumerable<string> nodeUrls)
    {
        var found = false;
        lock (_adding)
        {
            foreach (var url in nodeUrls.Where(NodeUrl.IsAllowed))
            {
                if (_nodes.TryGetValue(url, out var known))
                {
                    known.Named();
                }
                else if (_nodes.Count < Most)
                {
                    _nodes[url] = new(url, time);
                    found = true;
                }
            }
        }

        return found;
    }

    public void Forget()
    {
        foreach (var node in _nodes.Values.Where(node => node.IsForgettable(_forgetAfter)))
        {
            _nodes.TryRemove(node.NodeUrl, out _);
        }
    }

    public NodeRecord? Find(string nodeUrl) => _nodes.GetValueOrDefault(nodeUrl);

    /// <summary>
    /// Sorts nodes by preference: healthy ones, then unknown ones, then unhealthy ones, each by their selection score. Equal nodes keep the
    /// manifest's order, so the first chunk does not have to wait for a ping.
    /// </summary>
    public IReadOnlyList<string> BestFirst(IEnumerable<string> nodeUrls) =>
        [
            .. nodeUrls
                .Where(NodeUrl.IsAllowed)
                .Distinct()
                .Select(url => (Url: url, Reading: Find(url)?.Read()))
                .OrderBy(node =>
                    node.Reading switch
                    {
                        { IsHealthy: true } => 0,
                        null or { WasPinged: false } => 1,
                        _ => 2,
                    }
                )
                .ThenByDescending(node => node.Reading?.SelectionScore ?? 0)
                .Select(node => node.Url),
        ];

    public void Record(TransferSample sample)
    {
        Volatile.Write(ref _transferredAt, time.GetTimestamp());
        Find(sample.NodeUrl)?.Transferred(sample.Duration, sample.Bytes, sample.Succeeded);
    }
}
