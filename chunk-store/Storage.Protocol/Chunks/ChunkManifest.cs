using System.Text.Json.Serialization;

namespace Storage.Protocol.Chunks;

/// <summary>The location of one fragment of an erasure-coded chunk, also in the JSON of manifests and commits.</summary>
/// <param name="Index">0 to 2 for data, 3 and 4 for parity.</param>
/// <param name="Checksum">SHA-256 of the fragment, 64 lower-case hex digits. JSON can have it with <c>sha256:</c>.</param>
public sealed record FragmentPlace(
    string FragmentId,
    [property: JsonPropertyName("fragment_index")] int Index,
    string NodeUrl,
    int SizeBytes,
    string Checksum
);

/// <summary>The location of one chunk.</summary>
/// <param name="Sequence">Zero-based.</param>
/// <param name="Checksum">SHA-256 of the chunk, 64 lower-case hex digits.</param>
/// <param name="Mode">One of <see cref="RedundancyMode"/>.</param>
/// <param name="Replicas">
/// URLs that return the whole chunk on <c>GET /chunk/{id}</c>, preferred first. For an erasure-coded chunk, the services that rebuild it.
/// </param>
/// <param name="Fragments">Empty for a replicated chunk.</param>
public sealed record ChunkPlace(
    string ChunkId,
    int Sequence,
    int SizeBytes,
    string Checksum,
    string Mode,
    IReadOnlyList<string> Replicas,
    IReadOnlyList<FragmentPlace> Fragments
);

/// <summary>A video's chunks, ordered by sequence.</summary>
/// <param name="Status">uploading, active or deleted.</param>
public sealed record ChunkManifest(Guid VideoId, string Title, int DurationSeconds, string Status, IReadOnlyList<ChunkPlace> Chunks);
