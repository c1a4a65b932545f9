using System.Diagnostics.Metrics;
using Storage.Metadata.Chunks;
using Storage.Metadata.Nodes;
using Storage.Protocol.Erasure;

namespace Storage.Metadata.Repair;

/// <summary>
/// Recreates copies that are lost or on a node that leaves: a replica from another one, a fragment from any three. First makes the new
/// copies, then moves the placement, then removes the old copies. A crash in between wastes only the new copies.
/// </summary>
internal sealed partial class Repairs(
    PlacementStore placements,
    ChunkReads reads,
    ChunkCopies copies,
    NodeDirectory directory,
    NodeRegistry registry,
    LeaderLock leader,
    FaultPoints faults,
    IOptions<MetadataOptions> options,
    ILogger<Repairs> logger
)
{
    private const int MaxPerPass = 512;

    /// <summary>Fragments of one chunk per node if nodes are scarce. Losing such a node leaves three of five.</summary>
    private const int MaxFragmentsPerNode = ChunkLimits.ParityShards;

    private static readonly Gauge<int> _backlog = new Meter("VideoPlatform.Storage.Metadata").CreateGauge<int>(
        "storage.repair.backlog",
        "{chunk}",
        $"Chunks that need repair, at most {MaxPerPass}. Every replica reports the same chunks."
    );

    private static readonly TimeSpan _againAfter = TimeSpan.FromSeconds(10);

    public async Task PassAsync(CancellationToken ct)
    {
        var nodes = await directory.CurrentAsync(ct);
        string[] left = [.. nodes.All.Select(node => node.Id).Where(id => IsLeft(nodes, id))];
        await leader.RunAsync(
            "repair",
            FindAsync,
            damaged => RepairAsync(damaged.Select(placement => (placement, (IReadOnlyList<PlacedObject>)[])), ct),
            ct
        );
        if (nodes.All.Any(node => node.IsLeaving))
        {
            await registry.ForgetLeftAsync(ct);
        }

        async Task<List<ChunkPlacement>> FindAsync()
        {
            var damaged = await placements.DamagedAsync(left, nodes.Healthy.Count(), MaxPerPass, ct);
            _backlog.Record(damaged.Count);
            return damaged;
        }
    }

    /// <param name="damaged">Each with the objects that a healthy node turned out not to have.</param>
    public Task RepairAsync(IEnumerable<(ChunkPlacement Placement, IReadOnlyList<PlacedObject> Missing)> damaged, CancellationToken ct) =>
        Parallel.ForEachAsync(
            damaged,
            new ParallelOptions { MaxDegreeOfParallelism = options.Value.ConcurrentRepairs, CancellationToken = ct },
            async (one, within) => await RepairAsync(one.Placement, one.Missing, within)
        );

    private async Task RepairAsync(ChunkPlacement placement, IReadOnlyList<PlacedObject> missing, CancellationToken ct)
    {
        var nodes = await directory.CurrentAsync(ct);
        var lost = placement
            .Objects.Where(placed => missing.Contains(placed) || nodes.StateOf(placed.NodeId) == NodeState.Down)
            .ToHashSet();
        var left = placement.Objects.Where(placed => lost.Contains(placed) || IsLeft(nodes, placed.NodeId)).ToList();
        try
        {
            var next = placement.IsCoded
                ? await FragmentsAsync(placement, lost, left, ct)
                : await ReplicasAsync(placement, lost, left, nodes, ct);
            if (next is null)
            {
                await placements.PostponeAsync(placement.ChunkId, _againAfter, ct);
                return;
            }

            await faults.PassAsync(FaultPoint.ChunkCopied, ct);
            if (
                !next.SequenceEqual(placement.Nodes)
                && await placements.MoveAsync(placement, placement.Mode, next, placement.Fragments, TimeSpan.Zero, ct)
            )
            {
                Log.Repaired(logger, placement.ChunkId, string.Join(", ", placement.Nodes), string.Join(", ", next));
            }
        }
        catch (ChunkUnavailableException exception)
        {
            Log.Unavailable(logger, placement.ChunkId, exception.Message);
            await placements.PostponeAsync(placement.ChunkId, _againAfter, ct);
        }
    }

    private static bool IsLeft(NodeSet nodes, string nodeId) => nodes.StateOf(nodeId) is NodeState.Down or NodeState.Leaving;

    /// <param name="lost">Copies that cannot be read.</param>
    /// <param name="left">Copies to replace, including the lost ones.</param>
    /// <returns>The nodes of the new placement, or <see langword="null"/> if none could store a copy.</returns>
    private async Task<IReadOnlyList<string>?> ReplicasAsync(
        ChunkPlacement placement,
        HashSet<PlacedObject> lost,
        List<PlacedObject> left,
        NodeSet nodes,
        CancellationToken ct
    )
    {
        List<string> next = [.. placement.Objects.Where(placed => !left.Contains(placed)).Select(placed => placed.NodeId)];
        if (next.Count < ChunkLimits.Replicas)
        {
            var before = next.Count;
            Queue<KnownNode> candidates = new((await copies.CandidatesAsync(placement.ChunkId, ct)).Where(node => !next.Contains(node.Id)));
            var bytes = candidates.Count > 0 ? await reads.ReadAsync(placement, lost, ct) : [];
            while (
                next.Count < ChunkLimits.Replicas
                && await copies.StoreAsync(placement.ChunkId, placement.ReplicaOn(""), bytes, candidates, ct) is { } node
            )
            {
                next.Add(node);
            }

            if (next.Count == before)
            {
                return null;
            }
        }

        // A node that is down can return with its copy, and one that leaves still has it. They stay while there are too few replicas.
        return
        [
            .. next,
            .. left.Select(placed => placed.NodeId)
                .Where(id => IsLeft(nodes, id) && !next.Contains(id))
                .Take(Math.Max(0, ChunkLimits.Replicas - next.Count)),
        ];
    }

    /// <returns>The nodes of the new placement by index, or <see langword="null"/> if no fragment could be stored.</returns>
    private async Task<IReadOnlyList<string>?> FragmentsAsync(
        ChunkPlacement placement,
        HashSet<PlacedObject> lost,
        List<PlacedObject> left,
        CancellationToken ct
    )
    {
        var candidates = await copies.CandidatesAsync(placement.ChunkId, ct);
        var shards = ErasureCode.Encode(await reads.ReadAsync(placement, lost, ct));
        string[] next = [.. placement.Nodes];
        left.ForEach(fragment => next[fragment.FragmentIndex!.Value] = "");
        var isStored = false;
        foreach (var fragment in left.OrderBy(fragment => fragment.FragmentIndex))
        {
            var index = fragment.FragmentIndex!.Value;
            var free = candidates
                .Where(node => next.Count(id => id == node.Id) < MaxFragmentsPerNode)
                .OrderBy(node => next.Count(id => id == node.Id)); // stable: equal nodes stay in the chunk's order
            var home = await copies.StoreAsync(placement.ChunkId, fragment, shards[index], new(free), ct);
            isStored |= home is not null;
            next[index] = home ?? placement.Nodes[index];
        }

        return isStored ? next : null;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Chunk {ChunkId} moved from {Before} to {After}")]
        public static partial void Repaired(ILogger logger, string chunkId, string before, string after);

        [LoggerMessage(LogLevel.Error, "Could not repair chunk {ChunkId}, will retry: {Reason}")]
        public static partial void Unavailable(ILogger logger, string chunkId, string reason);
    }
}
