using Storage.Metadata.Batching;
using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

/// <summary>Sends messages to one node, for any of its acceptors. Concurrent commits share POSTs, and so the node's fsync.</summary>
internal sealed class NodeMessages : IAsyncDisposable
{
    /// <summary>The weight is the length of the values in characters. A node accepts a body of 1 MiB.</summary>
    private static readonly BatchLimits _messageLimits = new(
        AcceptorBatch.MaxRequests,
        MaxWeight: 256 << 10,
        Linger: TimeSpan.FromMilliseconds(4)
    );

    /// <summary>Checks write nothing, so they wait neither for each other nor for the node's disk.</summary>
    private static readonly BatchLimits _checkLimits = new(AcceptorBatch.MaxRequests);

    private readonly string _nodeId;
    private readonly NodeDirectory _directory;
    private readonly NodeClient _client;
    private readonly Batcher<AcceptorRequest, AcceptorAnswer> _messages;
    private readonly Batcher<AcceptorRequest, AcceptorAnswer> _checks;

    public NodeMessages(string nodeId, NodeDirectory directory, NodeClient client, TimeProvider time)
    {
        (_nodeId, _directory, _client) = (nodeId, directory, client);
        _messages = new(_messageLimits, time, SendAsync, weightOf: request => request.Value?.Length ?? 0);
        _checks = new(_checkLimits, time, SendAsync);
    }

    /// <exception cref="IOException">The node did not answer. It may have processed the request.</exception>
    public Task<AcceptorAnswer> AskAsync(AcceptorRequest request, CancellationToken ct) => _messages.DoAsync(request, ct);

    /// <summary>Checks whether the node has the object intact, with that checksum. Involves no consensus.</summary>
    public async Task<bool> HoldsAsync(string objectId, string checksum, CancellationToken ct) =>
        (await _checks.DoAsync(new(AcceptorRequest.Holds, objectId, Checksum: checksum), ct)).Granted;

    public async ValueTask DisposeAsync()
    {
        await _messages.DisposeAsync();
        await _checks.DisposeAsync();
    }

    private async Task<IReadOnlyList<AcceptorAnswer>> SendAsync(IReadOnlyList<AcceptorRequest> requests, CancellationToken ct)
    {
        try
        {
            var url = (await _directory.CurrentAsync(ct)).ById(_nodeId)?.Url ?? throw new IOException("it has no address");
            return (await _client.ConsensusAsync(url, new(requests), ct) ?? throw new IOException("it has no acceptor")).Answers;
        }
        catch (Exception exception)
        {
            throw new IOException($"Node {_nodeId} did not answer: {exception.Message}", exception);
        }
    }
}
