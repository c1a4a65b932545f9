using System.Diagnostics.CodeAnalysis;

namespace Storage.Metadata.Chunks;

/// <summary>The permanent decision about a chunk: its content and first placement.</summary>
/// <param name="Checksum">Lower-case hex without a prefix.</param>
/// <param name="Nodes">Ids of the nodes with replicas, or with fragments by index. "" for a fragment that no node held.</param>
/// <param name="Urls">The addresses that those nodes had.</param>
internal sealed record ChunkDecision(
    string ChunkId,
    string VideoId,
    int Sequence,
    int SizeBytes,
    string Checksum,
    string Mode,
    IReadOnlyList<string> Nodes,
    IReadOnlyList<string> Urls,
    IReadOnlyList<PlacedFragment>? Fragments
)
{
    /// <summary>The value that acceptors store. The same decision always gives the same text.</summary>
    public string ToValue() => JsonSerializer.Serialize(this, DecisionJson.Default.ChunkDecision);

    /// <summary>Compares the content only. The first placement depends on which commit won.</summary>
    public bool IsSameContent(ChunkDecision other) =>
        (ChunkId, VideoId, Sequence, SizeBytes, Checksum, Mode)
        == (other.ChunkId, other.VideoId, other.Sequence, other.SizeBytes, other.Checksum, other.Mode);

    public static bool TryParse(string? value, [NotNullWhen(true)] out ChunkDecision? decision)
    {
        try
        {
            decision = value is null ? null : JsonSerializer.Deserialize(value, DecisionJson.Default.ChunkDecision);
        }
        catch (JsonException)
        {
            decision = null;
        }

        return decision is not null;
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ChunkDecision))]
[JsonSerializable(typeof(IReadOnlyList<ChunkDecision>))]
[JsonSerializable(typeof(IReadOnlyList<ChunkQuery>))]
[JsonSerializable(typeof(IReadOnlyList<PlacedFragment>))]
[JsonSerializable(typeof(IReadOnlyList<string>))]
internal sealed partial class DecisionJson : JsonSerializerContext;
