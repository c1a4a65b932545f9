using Storage.Metadata.Chunks;
using Storage.Metadata.Nodes;

namespace Storage.Metadata.Repair;

/// <summary>
/// Continuously checks whether nodes still have the objects in their placements. A node that reports fewer objects than expected is checked
/// faster: its folder may have been emptied.
/// </summary>
internal sealed partial class Audit(
    PlacementStore placements,
    NodeDirectory directory,
    ObjectChecks checks,
    Repairs repairs,
    IOptions<MetadataOptions> options,
    TimeProvider time,
    ILogger<Audit> logger
)
{
    /// <summary>How many times more chunks are checked for suspect nodes.</summary>
    private const int SuspectFactor = 8;

    /// <summary>Interval of counting the expected objects, which reads every placement.</summary>
    private static readonly TimeSpan _countEvery = TimeSpan.FromMinutes(1);

    private Dictionary<string, long> _expected = [];
    private long? _countedAt;

    public async Task PassAsync(CancellationToken ct)
    {
        var nodes = await directory.CurrentAsync(ct);
        if (_countedAt is not { } at || time.GetElapsedTime(at) > _countEvery)
        {
            (_expected, _countedAt) = (await placements.ObjectsByNodeAsync(ct), time.GetTimestamp());
        }

        string[] suspects =
        [
            .. nodes.Healthy.Where(node => node.ChunkCount < _expected.GetValueOrDefault(node.Id)).Select(node => node.Id),
        ];
        await AuditAsync([], options.Value.AuditedPerLook, nodes, ct);
        if (suspects.Length > 0)
        {
            await AuditAsync(suspects, options.Value.AuditedPerLook * SuspectFactor, nodes, ct);
        }
    }

    private async Task AuditAsync(string[] suspects, int max, NodeSet nodes, CancellationToken ct)
    {
        var claimed = await placements.ClaimForAuditAsync(suspects, max, ct);
        var audited = await Task.WhenAll(
            claimed.Select(async placement => (Placement: placement, Missing: await MissingAsync(placement, nodes, ct)))
        );
        List<(ChunkPlacement, IReadOnlyList<PlacedObject>)> damaged = [.. audited.Where(one => one.Missing.Count > 0)];
        if (damaged.Count > 0)
        {
            Log.Missing(logger, damaged.Count);
            await repairs.RepairAsync(damaged, ct);
        }
    }

    /// <summary>Returns objects that a healthy node reports as missing. Nodes that do not answer are left to the health probes.</summary>
    private async Task<IReadOnlyList<PlacedObject>> MissingAsync(ChunkPlacement placement, NodeSet nodes, CancellationToken ct)
    {
        var held = await Task.WhenAll(
            placement.Objects.Select(async placed =>
                (
                    placed,
                    Holds: nodes.ById(placed.NodeId) is { } node && nodes.StateOf(node.Id) == NodeState.Healthy
                        ? await checks.HoldsAsync(node, placed.ObjectId, placed.Checksum, ct)
                        : null
                )
            )
        );
        return [.. held.Where(one => one.Holds is false).Select(one => one.placed)];
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "{Count} chunks have lost a copy on a healthy node; repairing them")]
        public static partial void Missing(ILogger logger, int count);
    }
}
