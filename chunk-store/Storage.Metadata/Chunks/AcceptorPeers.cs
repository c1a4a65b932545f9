using System.Collections.Concurrent;
using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

/// <summary>Finds acceptors by name. Each node keeps its queues as long as the service runs, so that commits share POSTs.</summary>
internal sealed class AcceptorPeers(NodeDirectory directory, NodeClient client, TimeProvider time) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Lazy<NodeMessages>> _nodes = new();

    /// <param name="name">An <see cref="AcceptorName"/>. A node id alone means any acceptor on that node.</param>
    public HttpAcceptorPeer Of(string name)
    {
        var acceptor = AcceptorName.Parse(name);
        return new(acceptor, To(acceptor.NodeId));
    }

    public NodeMessages To(string nodeId) =>
        _nodes.GetOrAdd(nodeId, static (id, of) => new(() => new(id, of.directory, of.client, of.time)), (directory, client, time)).Value;

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes.Values.Where(node => node.IsValueCreated))
        {
            await node.Value.DisposeAsync();
        }
    }
}
