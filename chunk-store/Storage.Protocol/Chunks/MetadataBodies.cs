using System.Text.Json.Serialization;

namespace Storage.Protocol.Chunks;

/// <summary>A node in the metadata service's lists, for example <c>GET /nodes/healthy</c>.</summary>
/// <param name="DiskUsagePercent">0 to 100.</param>
public sealed record NodeEntry(
    string NodeUrl,
    string NodeId,
    DateTime? LastHeartbeat = null,
    double DiskUsagePercent = 0,
    long ChunkCount = 0,
    string Status = "healthy",
    string Version = "1.0.0"
);

/// <param name="AcceptorId">Not in the specification: the acceptor that keeps its promises in this node's folder.</param>
public sealed record RegistrationBody(string NodeUrl, string NodeId, string Version, string AcceptorId);

/// <param name="NodeUrl">Not in the specification: another node that registered with the same id does not get this heartbeat.</param>
public sealed record HeartbeatBody(double DiskUsagePercent, int ChunkCount, string NodeUrl);

/// <summary>The body of <c>POST /chunk/{chunk_id}/commit</c>.</summary>
/// <param name="NodeUrls">Nodes that hold the chunk, or its fragments ordered by index.</param>
/// <param name="Checksum">With or without <c>sha256:</c>.</param>
/// <param name="RedundancyMode">One of <see cref="Chunks.RedundancyMode"/>.</param>
/// <param name="FragmentsMetadata">Only for an erasure-coded chunk.</param>
public sealed record CommitBody(
    IReadOnlyList<string> NodeUrls,
    string Checksum,
    int SizeBytes,
    Guid VideoId,
    int SequenceNum,
    string RedundancyMode = Chunks.RedundancyMode.Replication,
    IReadOnlyList<FragmentPlace>? FragmentsMetadata = null
);

/// <param name="Detail">Only for errors: the message again, in the field that the V-Stack API uses for all errors.</param>
/// <param name="Conflict">Set by the client for 409: other content is permanently committed under this id.</param>
public sealed record CommitAnswer(
    bool Success,
    IReadOnlyList<string> CommittedNodes,
    string Message = "",
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Detail = null,
    [property: JsonIgnore] bool Conflict = false
);

/// <summary>The answer to <c>GET /manifest/{video_id}</c>. Clients accept manifests without the fields that have a default.</summary>
public sealed record ManifestBody(
    string VideoId,
    string? Title = null,
    int DurationSec = 0,
    int TotalChunks = 0,
    DateTime? CreatedAt = null,
    string? Status = null,
    IReadOnlyList<ManifestChunk?>? Chunks = null
)
{
    public int ChunkDurationSec { get; } = ChunkLimits.ChunkSeconds;

    public int ChunkSizeBytes { get; } = ChunkLimits.ChunkBytes;
}

/// <param name="Checksum">With <c>sha256:</c>.</param>
/// <param name="Replicas">URLs that return the whole chunk on <c>GET /chunk/{id}</c>.</param>
/// <param name="Fragments"><see langword="null"/> for a replicated chunk.</param>
public sealed record ManifestChunk(
    string ChunkId,
    int SequenceNum,
    int SizeBytes,
    string Checksum,
    string? RedundancyMode = null,
    IReadOnlyList<string?>? Replicas = null,
    IReadOnlyList<FragmentPlace?>? Fragments = null
);

/// <summary>The body of <c>POST /video</c>.</summary>
/// <param name="Kind">Extends the V-Stack API: <see cref="Unlisted"/>, or <see langword="null"/> for a video that appears in lists.</param>
public sealed record NewVideoBody(
    string Title,
    int DurationSec,
    Guid ClientVideoId,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Kind = null
)
{
    public const string Unlisted = "unlisted";
}

/// <summary>Extends the V-Stack API: deletions that the platform has not acknowledged yet.</summary>
public sealed record DeletionsBody(IReadOnlyList<string?>? VideoIds = null);

public sealed record NewStatusBody(string Status);

internal sealed record RefusalBody(string? Detail = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(ManifestBody))]
[JsonSerializable(typeof(IReadOnlyList<NodeEntry?>))]
[JsonSerializable(typeof(RegistrationBody))]
[JsonSerializable(typeof(HeartbeatBody))]
[JsonSerializable(typeof(CommitBody))]
[JsonSerializable(typeof(CommitAnswer))]
[JsonSerializable(typeof(NewVideoBody))]
[JsonSerializable(typeof(DeletionsBody))]
[JsonSerializable(typeof(NewStatusBody))]
[JsonSerializable(typeof(RefusalBody))]
internal sealed partial class MetadataJson : JsonSerializerContext;
