using System.Text.Json;
using System.Text.Json.Serialization;

namespace Storage.Protocol.Chunks;

/// <summary>A fragment of an erasure-coded chunk. Its node is in the placement.</summary>
/// <param name="Checksum">Lower-case hex without a prefix.</param>
public sealed record PlacedFragment(string Id, int Index, int SizeBytes, string Checksum)
{
    public FragmentPlace At(string nodeUrl) => new(Id, Index, nodeUrl, SizeBytes, Checksum);

    /// <param name="json">The value of a <c>fragments</c> column.</param>
    public static IReadOnlyList<PlacedFragment>? Parse(string? json) =>
        json is null ? null : JsonSerializer.Deserialize(json, FragmentJson.Default.PlacedFragmentArray);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(PlacedFragment[]))]
internal sealed partial class FragmentJson : JsonSerializerContext;
