namespace Storage.Protocol.Chunks;

/// <summary>
/// Converts the V-Stack API's manifest. Rejects sizes beyond the limit and invalid checksums, since such chunks could not be read.
/// </summary>
internal static class ManifestReading
{
    public static ChunkManifest Of(ManifestBody body) =>
        new(
            Guid.TryParse(body.VideoId, out var id) ? id : throw Wrong($"video_id {body.VideoId} is not a UUID"),
            body.Title ?? "",
            body.DurationSec,
            body.Status ?? "",
            [.. (body.Chunks ?? []).Select(chunk => Of(chunk ?? throw Wrong("a chunk is null"))).OrderBy(chunk => chunk.Sequence)]
        );

    private static ChunkPlace Of(ManifestChunk chunk) =>
        new(
            chunk.ChunkId,
            chunk.SequenceNum,
            Size(chunk.SizeBytes, chunk.ChunkId),
            Hex(chunk.Checksum, chunk.ChunkId),
            chunk.RedundancyMode ?? RedundancyMode.Replication,
            [.. (chunk.Replicas ?? []).OfType<string>()],
            [.. (chunk.Fragments ?? []).OfType<FragmentPlace>().Select(Of)]
        );

    private static FragmentPlace Of(FragmentPlace fragment) =>
        fragment with
        {
            SizeBytes = Size(fragment.SizeBytes, fragment.FragmentId),
            Checksum = Hex(fragment.Checksum, fragment.FragmentId),
        };

    private static int Size(int bytes, string id) =>
        bytes is > 0 and <= ChunkLimits.MaxBytes ? bytes : throw Wrong($"{id} has {bytes} bytes");

    private static string Hex(string checksum, string id) =>
        Checksum.TryParse(checksum, out var hex) ? hex : throw Wrong($"{id} has no SHA-256");

    private static HttpRequestException Wrong(string what) => new(HttpRequestError.InvalidResponse, $"The manifest is invalid: {what}.");
}
