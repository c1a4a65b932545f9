using System.Collections.Concurrent;

namespace Storage.Metadata.Nodes;

/// <summary>
/// Probes the health of nodes that send no heartbeats, so that they stay alive. Also finds out once whether a node has an acceptor.
/// </summary>
internal sealed partial class NodeProber(
    NodeRegistry registry,
    NodeDirectory directory,
    NodeClient client,
    IOptions<MetadataOptions> options,
    ILogger<NodeProber> logger
)
{
    /// <summary>A <c>state</c> request changes nothing, whichever chunk it names.</summary>
    private static readonly AcceptorBatch _areYouNative = new([new(AcceptorRequest.State, "native-node-probe")]);

    private readonly ConcurrentDictionary<string, string> _states = new();

    public async Task PassAsync(CancellationToken ct)
    {
        var nodes = await registry.ListAsync(ct);
        foreach (var node in nodes)
        {
            var state = node.StateBy(options.Value);
            if (_states.TryGetValue(node.Id, out var before) && before != state)
            {
                Log.StateChanged(logger, node.Id, before, state);
            }

            _states[node.Id] = state;
        }

        ParallelOptions bounds = new() { MaxDegreeOfParallelism = options.Value.ConcurrentProbes, CancellationToken = ct };
        await Parallel.ForEachAsync(nodes.Where(NeedsProbe), bounds, ProbeAsync);
    }

    /// <summary>Whether the node has an acceptor. Asks the node if this is not known yet.</summary>
    /// <returns><see langword="null"/> if the node does not answer.</returns>
    public async ValueTask<bool?> IsNativeAsync(KnownNode node, CancellationToken ct)
    {
        if (node is { IsNative: { } known })
        {
            return known;
        }

        if (node.Url is not { } url)
        {
            return null;
        }

        try
        {
            var isNative = await client.ConsensusAsync(url, _areYouNative, ct) is not null;
            await registry.SetNativeAsync(node.Id, url, isNative, ct);
            directory.Forget();
            return isNative;
        }
        catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
        {
            Log.NotAsked(logger, node.Id, exception.Message);
            return null;
        }
    }

    /// <summary>A missed heartbeat leaves enough time to probe the node before it counts as degraded.</summary>
    private bool NeedsProbe(KnownNode node) =>
        node.Url is not null && (node.IsNative is null || !(node.HeartbeatAge?.TotalSeconds < options.Value.DegradedAfterSeconds / 2));

    private async ValueTask ProbeAsync(KnownNode node, CancellationToken ct)
    {
        try
        {
            if (await client.HealthAsync(node.Url!, TimeSpan.FromSeconds(options.Value.ProbeTimeoutSeconds), ct) is not { } health)
            {
                return;
            }

            var disk = health.DiskUsage is >= 0 and <= 100 ? health.DiskUsage : null;
            await registry.AnsweredAsync(node.Id, node.Url!, disk, health.ChunkCount is >= 0 ? health.ChunkCount : null, ct);
            await IsNativeAsync(node, ct);
        }
        catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
        {
            Log.NoAnswer(logger, node.Id, exception.Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Node {NodeId} changed from {Before} to {State}")]
        public static partial void StateChanged(ILogger logger, string nodeId, string before, string state);

        [LoggerMessage(LogLevel.Debug, "Node {NodeId} failed a health probe: {Reason}")]
        public static partial void NoAnswer(ILogger logger, string nodeId, string reason);

        [LoggerMessage(LogLevel.Debug, "Could not find out whether node {NodeId} has an acceptor: {Reason}")]
        public static partial void NotAsked(ILogger logger, string nodeId, string reason);
    }
}
