using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

/// <param name="Url">As written in the request.</param>
/// <param name="Node">The node at that address.</param>
/// <param name="FragmentIndex"><see langword="null"/> for the whole chunk.</param>
internal sealed record ChunkHolder(string Url, KnownNode Node, int? FragmentIndex);

/// <summary>Checks which of a commit's nodes really hold the chunk or its fragments.</summary>
internal sealed class ChunkHolders(NodeAddresses addresses, ObjectChecks checks)
{
    /// <summary>Returns each node once, even if the request names several of its addresses: they are one copy.</summary>
    public async Task<IReadOnlyList<ChunkHolder>> FindAsync(CommitRequest request, CancellationToken ct)
    {
        var found = await Task.WhenAll(
            request.Fragments?.Select(fragment => HolderAsync(fragment.NodeUrl, fragment.FragmentId, fragment.Checksum, fragment.Index, ct))
                ?? request.NodeUrls.Select(url => HolderAsync(url, request.ChunkId, request.Checksum, null, ct))
        );
        return [.. found.OfType<ChunkHolder>().DistinctBy(holder => holder.Node.Id)];
    }

    public static ChunkDecision Decision(CommitRequest request, IReadOnlyList<ChunkHolder> holders)
    {
        return new(
            request.ChunkId,
            request.VideoId,
            request.Sequence,
            request.SizeBytes,
            request.Checksum,
            request.Mode,
            [.. request.Fragments?.Select(fragment => NodeOf(fragment.Index)) ?? holders.Select(holder => holder.Node.Id)],
            [.. holders.Select(holder => holder.Node.Url!)],
            request.Fragments?.Select(place => new PlacedFragment(place.FragmentId, place.Index, place.SizeBytes, place.Checksum)).ToList()
        );

        string NodeOf(int index) => holders.FirstOrDefault(holder => holder.FragmentIndex == index)?.Node.Id ?? "";
    }

    private async Task<ChunkHolder?> HolderAsync(string url, string objectId, string checksum, int? index, CancellationToken ct) =>
        await addresses.ResolveAsync(url, ct) is { } node && await checks.HoldsAsync(node, objectId, checksum, ct) is true
            ? new(url, node, index)
            : null;
}
