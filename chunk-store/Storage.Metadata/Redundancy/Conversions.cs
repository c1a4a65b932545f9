using Storage.Metadata.Chunks;
using Storage.Metadata.Nodes;
using Storage.Metadata.Repair;
using Storage.Protocol.Erasure;

namespace Storage.Metadata.Redundancy;

/// <summary>
/// Converts chunks between replication and erasure coding as their video's popularity changes. Stores and checks the new copies, then moves
/// the placement. The old copies stay for a while, because clients have manifests that name them.
/// </summary>
internal sealed partial class Conversions(
    RedundancyStore redundancy,
    PlacementStore placements,
    ChunkReads reads,
    ChunkCopies copies,
    NodeDirectory directory,
    LeaderLock leader,
    FaultPoints faults,
    IOptions<MetadataOptions> options,
    ILogger<Conversions> logger
)
{
    private const int MaxPerPass = 768;

    private static readonly TimeSpan _againAfter = TimeSpan.FromSeconds(30);

    public async Task PassAsync(CancellationToken ct)
    {
        if (!options.Value.Conversions)
        {
            return;
        }

        var canCode = (await directory.CurrentAsync(ct)).Healthy.Count(node => node.HasRoom) >= ChunkLimits.TotalShards;
        var settling = TimeSpan.FromSeconds(options.Value.SettlingSeconds);
        ParallelOptions bounds = new() { MaxDegreeOfParallelism = options.Value.ConcurrentRepairs, CancellationToken = ct };
        await leader.RunAsync(
            "conversion",
            () => redundancy.ToConvertAsync(settling, options.Value.CodedBelowViews, canCode, MaxPerPass, ct),
            chunks => Parallel.ForEachAsync(chunks, bounds, async (chunk, within) => await ConvertAsync(chunk.ChunkId, chunk.Mode, within)),
            ct
        );
    }

    private async Task ConvertAsync(string chunkId, string mode, CancellationToken ct)
    {
        if (await placements.FindAsync(chunkId, ct) is not { } placement || placement.Mode == mode)
        {
            return;
        }

        try
        {
            var bytes = await reads.ReadAsync(placement, lost: null, ct);
            var made =
                mode == RedundancyMode.ErasureCoding ? await CodeAsync(chunkId, bytes, ct) : await ReplicateAsync(placement, bytes, ct);
            await faults.PassAsync(FaultPoint.ChunkCopied, ct);
            var grace = TimeSpan.FromSeconds(options.Value.RemovalGraceSeconds);
            if (made is var (nodes, fragments) && await placements.MoveAsync(placement, mode, nodes, fragments, grace, ct))
            {
                Log.Converted(logger, chunkId, mode);
                return;
            }
        }
        catch (ChunkUnavailableException exception)
        {
            Log.Unavailable(logger, chunkId, exception.Message);
        }

        await placements.PostponeAsync(chunkId, _againAfter, ct);
    }

    /// <summary>Stores five fragments on five nodes.</summary>
    /// <returns><see langword="null"/> if not all could be stored.</returns>
    private async Task<(IReadOnlyList<string> Nodes, IReadOnlyList<PlacedFragment>? Fragments)?> CodeAsync(
        string chunkId,
        byte[] bytes,
        CancellationToken ct
    )
    {
        if (!ChunkNames.IsValid(ChunkNames.Fragment(chunkId, 0)))
        {
            return null; // the id is too long for a fragment's suffix
        }

        var candidates = await copies.CandidatesAsync(chunkId, ct);
        List<string> nodes = [];
        List<PlacedFragment> fragments = [];
        foreach (var (index, shard) in ErasureCode.Encode(bytes).Index())
        {
            PlacedFragment fragment = new(ChunkNames.Fragment(chunkId, index), index, shard.Length, Checksum.HexOf(shard));
            if (await copies.StoreAsync(chunkId, PlacedObject.Of(fragment, ""), shard, candidates, ct) is not { } node)
            {
                return null;
            }

            nodes.Add(node);
            fragments.Add(fragment);
        }

        return (nodes, fragments);
    }

    /// <summary>Stores three full copies, or as many as there are nodes.</summary>
    private async Task<(IReadOnlyList<string> Nodes, IReadOnlyList<PlacedFragment>? Fragments)?> ReplicateAsync(
        ChunkPlacement placement,
        byte[] bytes,
        CancellationToken ct
    )
    {
        var candidates = await copies.CandidatesAsync(placement.ChunkId, ct);
        var wanted = Math.Min(ChunkLimits.Replicas, candidates.Count);
        List<string> nodes = [];
        while (
            nodes.Count < wanted && await copies.StoreAsync(placement.ChunkId, placement.ReplicaOn(""), bytes, candidates, ct) is { } node
        )
        {
            nodes.Add(node);
        }

        return nodes.Count == wanted && wanted > 0 ? (nodes, null) : null;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Converted chunk {ChunkId} to {Mode}")]
        public static partial void Converted(ILogger logger, string chunkId, string mode);

        [LoggerMessage(LogLevel.Warning, "Could not convert chunk {ChunkId}, will retry: {Reason}")]
        public static partial void Unavailable(ILogger logger, string chunkId, string reason);
    }
}
