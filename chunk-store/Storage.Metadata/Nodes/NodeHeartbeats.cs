using Storage.Metadata.Batching;

namespace Storage.Metadata.Nodes;

/// <param name="Url">The node's address, or <see langword="null"/> if it reported none.</param>
internal sealed record ReceivedHeartbeat(string NodeId, string? Url, double DiskUsagePercent, long ChunkCount);

/// <summary>Records heartbeats. Nodes send theirs at the same moments, so one statement and one fsync serve all of them.</summary>
internal sealed class NodeHeartbeats : IAsyncDisposable
{
    private static readonly BatchLimits _limits = new(MaxItems: 256, Linger: TimeSpan.FromMilliseconds(100), AlwaysLingers: true);

    private readonly NpgsqlDataSource _database;
    private readonly Batcher<ReceivedHeartbeat, bool> _batcher;

    public NodeHeartbeats(NpgsqlDataSource database, TimeProvider time)
    {
        _database = database;
        _batcher = new(_limits, time, UpdateAsync, BatchFailures.IsOfOneStatement);
    }

    /// <returns><see langword="false"/> if there is no such node at this address.</returns>
    public Task<bool> RecordAsync(ReceivedHeartbeat heartbeat, CancellationToken ct) => _batcher.DoAsync(heartbeat, ct);

    public ValueTask DisposeAsync() => _batcher.DisposeAsync();

    private async Task<IReadOnlyList<bool>> UpdateAsync(IReadOnlyList<ReceivedHeartbeat> heartbeats, CancellationToken ct)
    {
        var updated = await _database.ListAsync(
            $"""
            with alone as materialized ({NodeRegistry.LockSql})
            update nodes n set last_heartbeat = now(), disk_usage_percent = h.disk, chunk_count = h.chunks
            from alone, unnest($1::text[], $2::text[], $3::float8[], $4::bigint[]) as h (id, url, disk, chunks)
            where n.id = h.id and n.url = coalesce(h.url, n.url) returning n.id, n.url
            """,
            [
                heartbeats.Select(each => each.NodeId).ToArray(),
                heartbeats.Select(each => each.Url).ToArray(),
                heartbeats.Select(each => each.DiskUsagePercent).ToArray(),
                heartbeats.Select(each => each.ChunkCount).ToArray(),
            ],
            row => (Id: row.GetString(0), Url: row.GetString(1)),
            ct
        );
        return [.. heartbeats.Select(each => updated.Exists(node => node.Id == each.NodeId && node.Url == (each.Url ?? node.Url)))];
    }
}
