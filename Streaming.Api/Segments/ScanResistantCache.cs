using System.Diagnostics.CodeAnalysis;

namespace Streaming.Api.Segments;

/// <summary>
/// A cache of limited weight that one pass over cold keys does not flush: S3-FIFO (Yang et al., SOSP 2023). New keys enter a small queue, a
/// tenth of the whole. Only keys that are read again, or added again soon after eviction, reach the main queue. A hit takes no lock and
/// moves nothing.
/// </summary>
/// <param name="capacity">The maximum sum of weights.</param>
/// <param name="gone">Called for each value that leaves: <see langword="true"/> if it was evicted, <see langword="false"/> if it was
/// removed.</param>
public sealed class ScanResistantCache<TValue>(long capacity, Action<string, TValue, bool> gone)
    where TValue : class
{
    private const int MaxHits = 3;
    private const int SmallShare = 10;

    /// <summary>The minimum number of evicted keys to remember.</summary>
    private const int MinGhosts = 256;

    private readonly ConcurrentDictionary<string, Node> _nodes = new();
    private readonly Lock _gate = new();
    private readonly Queue<Node> _small = new();
    private readonly Queue<Node> _main = new();
    private readonly Queue<string> _ghostOrder = new();
    private readonly HashSet<string> _ghosts = [];
    private long _weight;
    private long _smallWeight;

    public bool Contains(string key) => _nodes.ContainsKey(key);

    public bool TryGet(string key, [NotNullWhen(true)] out TValue? value)
    {
        if (_nodes.TryGetValue(key, out var node) && node.Value is { } held)
        {
            if (node.Hits < MaxHits)
            {
                node.Hits++; // a lost update is harmless
            }

            value = held;
            return true;
        }

        value = null;
        return false;
    }

    /// <param name="isAhead">Whether it is added before its first use. That use is then not a hit.</param>
    /// <returns><see langword="false"/> if the key exists or weighs more than the capacity.</returns>
    public bool TryAdd(string key, TValue value, long weight, bool isAhead = false)
    {
        List<Node> leaving = [];
        lock (_gate)
        {
            Node node = new(key, weight, value) { Hits = isAhead ? -1 : 0 };
            if (weight > capacity || !_nodes.TryAdd(key, node))
            {
                return false;
            }

            _weight += weight;
            if (_ghosts.Remove(key))
            {
                node.InMain = true;
                _main.Enqueue(node);
            }
            else
            {
                _smallWeight += weight;
                _small.Enqueue(node);
            }

            while (_weight > capacity)
            {
                EvictOne(leaving);
            }
        }

        foreach (var node in leaving)
        {
            Leave(node, gaveWay: true);
        }

        return true;
    }

    public bool Remove(string key)
    {
        Node? node;
        lock (_gate)
        {
            if (!_nodes.TryRemove(key, out node))
            {
                return false;
            }

            // Its place in the queue is skipped when it reaches the front.
            Discount(node);
        }

        Leave(node, gaveWay: false);
        return true;
    }

    private void EvictOne(List<Node> leaving)
    {
        var isSmall = _small.Count > 0 && (_smallWeight > capacity / SmallShare || _main.Count == 0);
        var node = (isSmall ? _small : _main).Dequeue();
        if (node.IsGone)
        {
            return;
        }

        if (node.Hits > 0)
        {
            if (isSmall)
            {
                node.Hits = 0;
                node.InMain = true;
                _smallWeight -= node.Weight;
            }
            else
            {
                node.Hits--;
            }

            _main.Enqueue(node);
            return;
        }

        _nodes.TryRemove(node.Key, out _);
        Discount(node);
        leaving.Add(node);
        if (isSmall)
        {
            Remember(node.Key);
        }
    }

    private void Discount(Node node)
    {
        node.IsGone = true;
        _weight -= node.Weight;
        if (!node.InMain)
        {
            _smallWeight -= node.Weight;
        }
    }

    private void Remember(string key)
    {
        if (!_ghosts.Add(key))
        {
            return;
        }

        _ghostOrder.Enqueue(key);
        while (_ghostOrder.Count > Math.Max(MinGhosts, _nodes.Count))
        {
            _ghosts.Remove(_ghostOrder.Dequeue());
        }
    }

    private void Leave(Node node, bool gaveWay)
    {
        var value = node.Value!;
        node.Value = null; // the queue can hold the node for long, but must not hold its bytes
        gone(node.Key, value, gaveWay);
    }

    private sealed class Node(string key, long weight, TValue value)
    {
        public string Key => key;

        public long Weight => weight;

        public volatile TValue? Value = value;

        public volatile int Hits;

        public bool InMain;

        public bool IsGone;
    }
}
