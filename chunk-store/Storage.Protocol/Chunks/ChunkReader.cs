using System.Collections.Concurrent;
using Storage.Protocol.Erasure;

namespace Storage.Protocol.Chunks;

/// <summary>The outcome of one request to a node, for rating nodes. Cancelled requests are not reported.</summary>
public sealed record TransferSample(string NodeUrl, TimeSpan Duration, int Bytes, bool Succeeded);

/// <summary>
/// Reads chunks from nodes that can be unavailable, slow, hung or wrong. Asks the preferred nodes first. Replaces a failed node
/// immediately, and asks the next one in parallel when a node is slower than usual. Returned bytes always match the chunk's checksum.
/// </summary>
/// <param name="http">Created by <see cref="ChunkHttp"/>.</param>
/// <param name="observe">Called from any thread. Must be fast and must not throw.</param>
public sealed class ChunkReader(HttpClient http, TimeProvider time, Action<TransferSample>? observe = null)
{
    /// <summary>Replicas to try at most. A manifest can list any number.</summary>
    private const int MaxReplicas = 8;

    private readonly ChunkFetch _fetch = new(http, time, observe);
    private readonly RecentDurations _wholeChunks = new();
    private readonly RecentDurations _fragments = new();

    /// <summary>
    /// Reads replicas in the given order. An erasure-coded chunk is read from its fragments, or else from the services that rebuild it.
    /// </summary>
    /// <exception cref="ChunkUnavailableException">
    /// No replica and too few fragments could be read. The message lists each node's failure.
    /// </exception>
    public async Task<byte[]> ReadAsync(ChunkPlace chunk, CancellationToken ct)
    {
        if (chunk.SizeBytes is <= 0 or > ChunkLimits.MaxBytes)
        {
            throw new ArgumentOutOfRangeException(nameof(chunk), chunk.SizeBytes, $"A chunk has 1 to {ChunkLimits.MaxBytes} bytes.");
        }

        ConcurrentQueue<string> failures = new();
        var bytes = chunk.Mode == RedundancyMode.ErasureCoding ? await ReadFragmentsAsync(chunk, failures, ct) : null;
        return bytes
            ?? await ReadReplicaAsync(chunk, failures, ct)
            ?? throw new ChunkUnavailableException(chunk.ChunkId, failures.IsEmpty ? "no known node has it" : string.Join("; ", failures));
    }

    private async Task<byte[]?> ReadReplicaAsync(ChunkPlace chunk, ConcurrentQueue<string> failures, CancellationToken ct)
    {
        var answers = await Hedge.RunAsync(
            chunk.Replicas.Distinct().Take(MaxReplicas),
            HedgePlan.For(1, _wholeChunks.HedgeAfter()),
            (node, within) => _fetch.GetAsync(new(node, chunk.ChunkId, chunk.SizeBytes, chunk.Checksum), _wholeChunks, failures, within),
            time,
            ct
        );
        return answers.FirstOrDefault();
    }

    /// <summary>Prefers the three data fragments, which need no decoding.</summary>
    private async Task<byte[]?> ReadFragmentsAsync(ChunkPlace chunk, ConcurrentQueue<string> failures, CancellationToken ct)
    {
        var shardBytes = ErasureCode.ShardBytes(chunk.SizeBytes);
        var usable = chunk
            .Fragments.Where(fragment => fragment.Index is >= 0 and < ChunkLimits.TotalShards && fragment.SizeBytes == shardBytes)
            .DistinctBy(fragment => fragment.Index)
            .OrderBy(fragment => fragment.Index);
        var answers = await Hedge.RunAsync(
            usable,
            HedgePlan.For(ChunkLimits.DataShards, _fragments.HedgeAfter()),
            async (fragment, within) =>
            {
                var bytes = await _fetch.GetAsync(
                    new(fragment.NodeUrl, fragment.FragmentId, shardBytes, fragment.Checksum),
                    _fragments,
                    failures,
                    within
                );
                return bytes is null ? null : new Shard(fragment.Index, bytes);
            },
            time,
            ct
        );
        if (answers.Count < ChunkLimits.DataShards)
        {
            return null;
        }

        var shards = new byte[]?[ChunkLimits.TotalShards];
        answers.ForEach(shard => shards[shard.Index] = shard.Bytes);
        var chunkBytes = ErasureCode.Decode(shards, chunk.SizeBytes);
        if (Checksum.HexOf(chunkBytes) == chunk.Checksum)
        {
            return chunkBytes;
        }

        failures.Enqueue("its fragments do not match its checksum");
        return null;
    }

    private sealed record Shard(int Index, byte[] Bytes);
}
