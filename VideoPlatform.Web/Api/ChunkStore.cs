namespace VideoPlatform.Web.Api;

public sealed record StorageNodeInfo(string NodeId, string Status, double DiskUsagePercent, long ChunkCount, DateTimeOffset? LastHeartbeat);

public sealed record StorageNodes(IReadOnlyList<StorageNodeInfo> Nodes);

/// <param name="TotalLogicalBytes">The videos' size.</param>
/// <param name="TotalPhysicalBytes">The size of all copies and fragments.</param>
public sealed record StorageUsage(long TotalLogicalBytes, long TotalPhysicalBytes);
