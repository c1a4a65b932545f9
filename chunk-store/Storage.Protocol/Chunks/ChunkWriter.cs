using System.Collections.Concurrent;

namespace Storage.Protocol.Chunks;

/// <summary>
/// Writes a chunk to several nodes in parallel. Replaces a failed node with the next candidate, and adds the next candidate if a node has
/// not answered within 0.5 s. After 2 s, a majority of the copies is enough, so a hung node delays a write by no more than that.
/// </summary>
/// <param name="http">Created by <see cref="ChunkHttp"/>.</param>
public sealed class ChunkWriter(HttpClient http, TimeProvider time)
{
    /// <summary>Several times the duration of a durable 2 MiB PUT on a busy node.</summary>
    private static readonly TimeSpan _hedgeAfter = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan _patience = TimeSpan.FromSeconds(2);

    private readonly ChunkPut _put = new(http, time);

    /// <param name="candidates">Node URLs, preferred first. More than <paramref name="copies"/>, so that one can be unavailable.</param>
    /// <returns>
    /// The nodes that hold the chunk durably: <paramref name="copies"/>, or at least a majority of them. Repair adds the missing ones.
    /// Other nodes can hold the chunk too.
    /// </returns>
    /// <exception cref="ChunkUnavailableException">
    /// Fewer than a majority stored the chunk. The message lists each node's failure.
    /// </exception>
    public async Task<IReadOnlyList<string>> WriteAsync(
        string chunkId,
        ReadOnlyMemory<byte> bytes,
        IReadOnlyList<string> candidates,
        int copies,
        CancellationToken ct
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(copies);
        var majority = (copies / 2) + 1;
        var checksum = Checksum.HexOf(bytes.Span);
        ConcurrentQueue<string> failures = new();
        var holders = await Hedge.RunAsync(
            candidates.Distinct(),
            new(copies, _hedgeAfter, majority, _patience),
            (node, within) => _put.PutAsync(node, chunkId, bytes, checksum, failures, within),
            time,
            ct
        );
        return holders.Count >= majority
            ? holders
            : throw new ChunkUnavailableException(chunkId, $"{holders.Count} of {copies} copies written. {string.Join("; ", failures)}");
    }
}
