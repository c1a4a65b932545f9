using Storage.Metadata.Chunks;
using Storage.Metadata.Nodes;

namespace Storage.Metadata.Videos;

/// <summary>
/// Builds the manifests that clients need for playback. For an erasure-coded chunk, <c>replicas</c> names this service, which rebuilds it
/// on <c>GET /chunk/{id}</c>. Clients that know only replicas can therefore play it.
/// </summary>
internal sealed class Manifests(
    StoredVideoStore videos,
    PlacementStore placements,
    NodeDirectory directory,
    IOptions<MetadataOptions> options
)
{
    public async Task<ManifestBody?> OfAsync(string videoId, HttpRequest request, CancellationToken ct)
    {
        if (await videos.FindAsync(videoId, ct) is not { } video)
        {
            return null;
        }

        var chunks = await placements.OfVideoAsync(videoId, ct);
        var nodes = await directory.CurrentAsync(ct);
        var here = options.Value.PublicUrl?.TrimEnd('/') ?? $"{request.Scheme}://{request.Host}";
        return new(
            video.VideoId,
            video.Title,
            video.DurationSec,
            chunks.Count,
            video.CreatedAt,
            video.Status,
            [.. chunks.Select(chunk => Entry(chunk, nodes, here))]
        );
    }

    private static ManifestChunk Entry(ChunkPlacement chunk, NodeSet nodes, string here) =>
        new(
            chunk.ChunkId,
            chunk.Sequence,
            chunk.SizeBytes,
            Checksum.InJson(chunk.Checksum),
            chunk.Mode,
            chunk.IsCoded ? [here] : nodes.UrlsOf(chunk.Nodes),
            chunk.IsCoded ? [.. chunk.PlacesOf(nodes).Select(place => place with { Checksum = Checksum.InJson(place.Checksum) })] : null
        );
}
