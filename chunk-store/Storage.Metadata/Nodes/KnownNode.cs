namespace Storage.Metadata.Nodes;

internal static class NodeState
{
    public const string Healthy = "healthy";
    public const string Degraded = "degraded";

    /// <summary>Being decommissioned: serves reads while its copies move to other nodes, and accepts nothing new.</summary>
    public const string Leaving = "leaving";

    /// <summary>Its copies count as lost and are recreated on other nodes.</summary>
    public const string Down = "down";
}

/// <param name="Url"><see langword="null"/> if another node has registered with its address.</param>
/// <param name="LastSeen">The last heartbeat or answered probe.</param>
/// <param name="Age">Time since <paramref name="LastSeen"/> by the database's clock, so that all replicas of this service agree.</param>
/// <param name="IsNative">Whether the node has an acceptor, or <see langword="null"/> if this is not known yet.</param>
/// <param name="AcceptorId"><see langword="null"/> if the node reported none.</param>
/// <param name="HeartbeatAge">Time since the last heartbeat. <see langword="null"/> if there was none since it registered.</param>
internal sealed record KnownNode(
    string Id,
    string? Url,
    string Version,
    DateTime LastSeen,
    TimeSpan Age,
    double DiskUsagePercent,
    long ChunkCount,
    bool? IsNative,
    string? AcceptorId,
    bool IsLeaving,
    TimeSpan? HeartbeatAge
)
{
    /// <summary>Above this, a node refuses to store.</summary>
    private const double FullPercent = 95;

    /// <summary>The acceptor's name in a chunk's group.</summary>
    public string Acceptor => new AcceptorName(Id, AcceptorId).ToString();

    public bool HasRoom => DiskUsagePercent < FullPercent;

    public string StateBy(MetadataOptions options) =>
        Url is null || Age.TotalSeconds > options.DownAfterSeconds ? NodeState.Down
        : IsLeaving ? NodeState.Leaving
        : Age.TotalSeconds > options.DegradedAfterSeconds ? NodeState.Degraded
        : NodeState.Healthy;
}
