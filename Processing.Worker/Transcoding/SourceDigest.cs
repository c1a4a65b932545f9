using System.Security.Cryptography;

namespace Processing.Worker.Transcoding;

/// <summary>Computes the SHA-256 of a source if its upload did not. The last chunk does, so that playback does not wait for it.</summary>
internal static class SourceDigest
{
    /// <returns>The index of that chunk, or <see langword="null"/> if no chunk reads the source. The plan task computes it then.</returns>
    public static int? ChunkOf(MediaPlan plan) => plan is { Normalized: null, Chunks: [.., var last] } ? last.Index : null;

    /// <summary>Does nothing if the digest is known.</summary>
    public static async Task EnsureAsync(TaskOutcomes outcomes, ClaimedTask task, SourceFile source, CancellationToken ct)
    {
        if (!await outcomes.LacksSourceDigestAsync(task.VideoId, ct))
        {
            return;
        }

        await source.FetchAllAsync(ct);
        await using FileStream file = new(
            source.Path,
            new FileStreamOptions { BufferSize = 1 << 16, Options = FileOptions.Asynchronous | FileOptions.SequentialScan }
        );
        await outcomes.StoreSourceDigestAsync(task, await SHA256.HashDataAsync(file, ct), ct);
    }
}
