namespace Storage.Metadata.Videos;

internal sealed record CreatedVideo(string VideoId, string UploadUrl);

internal sealed record VideoRow(string VideoId, string Title, int DurationSec, int TotalChunks, string Status, DateTime CreatedAt)
{
    public int ChunkSizeBytes { get; } = ChunkLimits.ChunkBytes;
}

internal sealed record VideoStatusBody(string Status, string Message, string VideoId);

internal sealed record PopularityBody(string VideoId, long ViewCount);

internal sealed record StatusMessageBody(string Status, string Message);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(CreatedVideo))]
[JsonSerializable(typeof(IReadOnlyList<VideoRow>))]
[JsonSerializable(typeof(VideoStatusBody))]
[JsonSerializable(typeof(PopularityBody))]
[JsonSerializable(typeof(StatusMessageBody))]
[JsonSerializable(typeof(ManifestBody))]
[JsonSerializable(typeof(DeletionsBody))]
internal sealed partial class StoredVideoJson : JsonSerializerContext;
