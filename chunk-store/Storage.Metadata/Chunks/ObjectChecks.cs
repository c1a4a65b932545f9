using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

/// <summary>Checks whether nodes have an object with the right checksum. Native nodes are asked in batches, others by HEAD.</summary>
internal sealed class ObjectChecks(AcceptorPeers peers, NodeProber prober, NodeClient client)
{
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(3);

    /// <returns><see langword="null"/> if the node did not answer.</returns>
    public async Task<bool?> HoldsAsync(KnownNode node, string objectId, string checksum, CancellationToken ct)
    {
        if (node.Url is not { } url)
        {
            return null;
        }

        using var limited = ct.Within(_within);
        try
        {
            return await prober.IsNativeAsync(node, limited.Token) is true
                ? await peers.To(node.Id).HoldsAsync(objectId, checksum, limited.Token)
                : await client.HasAsync(url, objectId, checksum, limited.Token);
        }
        catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
        {
            return null;
        }
    }
}
