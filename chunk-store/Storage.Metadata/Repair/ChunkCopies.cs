using Storage.Metadata.Chunks;
using Storage.Metadata.Nodes;

namespace Storage.Metadata.Repair;

/// <summary>Creates copies on nodes and verifies them.</summary>
internal sealed partial class ChunkCopies(
    RemovalQueue removals,
    NodeDirectory directory,
    NodeClient client,
    ObjectChecks checks,
    ILogger<ChunkCopies> logger
)
{
    /// <summary>
    /// Returns healthy nodes with room, in the chunk's order of preference. A restarted repair therefore chooses the same nodes.
    /// </summary>
    public async Task<Queue<KnownNode>> CandidatesAsync(string chunkId, CancellationToken ct)
    {
        var nodes = await directory.CurrentAsync(ct);
        var ids = nodes.Healthy.Where(node => node.HasRoom).Select(node => node.Id).ToList();
        return new(Placement.Choose(chunkId, ids, ids.Count).Select(id => nodes.ById(id)!));
    }

    /// <summary>Stores a copy on the first candidate that accepts it, and removes the candidates that were tried.</summary>
    /// <returns>The node's id, or <see langword="null"/> if no candidate stored the copy.</returns>
    public async Task<string?> StoreAsync(
        string chunkId,
        PlacedObject copy,
        ReadOnlyMemory<byte> bytes,
        Queue<KnownNode> candidates,
        CancellationToken ct
    )
    {
        while (candidates.TryDequeue(out var node))
        {
            await removals.ExpectAsync(chunkId, copy with { NodeId = node.Id }, ct);
            try
            {
                await client.PutAsync(node.Url!, copy.ObjectId, bytes, copy.Checksum, ct);
            }
            catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
            {
                Log.NotStored(logger, copy.ObjectId, node.Id, exception.Message);
                continue;
            }

            // A node that already has this id answers 200 and keeps its content, so the checksum must be verified.
            if (await checks.HoldsAsync(node, copy.ObjectId, copy.Checksum, ct) is true)
            {
                return node.Id;
            }
        }

        return null;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Node {NodeId} did not store {ObjectId}: {Reason}")]
        public static partial void NotStored(ILogger logger, string objectId, string nodeId, string reason);
    }
}
