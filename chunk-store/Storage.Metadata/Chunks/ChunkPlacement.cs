using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

/// <summary>The current location of a chunk.</summary>
/// <param name="Version">For the compare-and-swap that moves the chunk.</param>
/// <param name="Nodes">Ids of the nodes with replicas, or with fragments by index. "" for a missing fragment.</param>
internal sealed record ChunkPlacement(
    string ChunkId,
    string VideoId,
    int Sequence,
    int SizeBytes,
    string Checksum,
    long Version,
    string Mode,
    IReadOnlyList<string> Nodes,
    IReadOnlyList<PlacedFragment>? Fragments,
    DateTime MovedAt
)
{
    public bool IsCoded => Mode == RedundancyMode.ErasureCoding;

    /// <summary>
    /// The objects that make up the chunk, with their nodes: the chunk itself for each replica, or one object per fragment.
    /// </summary>
    public IEnumerable<PlacedObject> Objects =>
        Fragments?.Select(fragment => PlacedObject.Of(fragment, Nodes[fragment.Index])) ?? Nodes.Select(ReplicaOn);

    public PlacedObject ReplicaOn(string nodeId) => new(ChunkId, nodeId, Checksum, SizeBytes, null);

    /// <summary>The fragments whose node has an address.</summary>
    public IEnumerable<FragmentPlace> PlacesOf(NodeSet nodes) =>
        from fragment in Fragments ?? []
        let url = nodes.ById(Nodes[fragment.Index])?.Url
        where url is not null
        select fragment.At(url);

    /// <summary>Converts the placement for a reader, without the objects in <paramref name="lost"/>.</summary>
    public ChunkPlace ToPlace(NodeSet nodes, IReadOnlySet<PlacedObject>? lost)
    {
        var held = Objects.Where(placed => lost?.Contains(placed) is not true).ToList();
        return new(
            ChunkId,
            Sequence,
            SizeBytes,
            Checksum,
            Mode,
            IsCoded ? [] : nodes.UrlsOf(held.Select(placed => placed.NodeId)),
            IsCoded ? [.. PlacesOf(nodes).Where(place => held.Any(placed => placed.FragmentIndex == place.Index))] : []
        );
    }
}

/// <param name="FragmentIndex"><see langword="null"/> for the whole chunk.</param>
internal sealed record PlacedObject(string ObjectId, string NodeId, string Checksum, int SizeBytes, int? FragmentIndex)
{
    public static PlacedObject Of(PlacedFragment fragment, string nodeId) =>
        new(fragment.Id, nodeId, fragment.Checksum, fragment.SizeBytes, fragment.Index);
}
