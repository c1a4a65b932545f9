using Storage.Metadata.Database;

namespace Storage.Metadata.Nodes;

internal sealed class NodeRegistry(NpgsqlDataSource database, IOptions<MetadataOptions> options)
{
    /// <summary>Must precede a change of several nodes in its transaction: two such changes could deadlock.</summary>
    public const string LockSql = "select pg_advisory_xact_lock(hashtext('nodes'))";

    private const string Select = """
        select id, url, version, greatest(last_heartbeat, last_probe), now() - greatest(last_heartbeat, last_probe),
            disk_usage_percent, chunk_count, is_native, acceptor_id, is_leaving,
            case when last_heartbeat > registered_at then now() - last_heartbeat end
        from nodes
        """;

    /// <summary>
    /// Registers a node, or replaces its registration. A node that had the address before loses it and counts as down, so its chunks are
    /// repaired elsewhere. The id of a live node can move to another address only with the same acceptor id, which is on its disk.
    /// Otherwise anyone could take over its reads and writes.
    /// </summary>
    /// <returns><see langword="false"/> if the id belongs to another live node.</returns>
    public Task<bool> RegisterAsync(string id, string url, string version, string? acceptorId, CancellationToken ct) =>
        database.InTransactionAsync(
            async connection =>
            {
                // One registration at a time: two that swap addresses could deadlock.
                await connection.ExecuteAsync(LockSql, [], ct);
                var known = await connection.FirstAsync($"{Select} where id = $1", [id], Map, ct);
                if (
                    known is not null
                    && known.Url != url
                    && known.StateBy(options.Value) != NodeState.Down
                    && (acceptorId is null || acceptorId != known.AcceptorId)
                )
                {
                    return false;
                }

                await connection.ExecuteAsync("update nodes set url = null where url = $1 and id <> $2", [url, id], ct);
                await connection.ExecuteAsync(
                    """
                    insert into nodes (id, url, version, acceptor_id) values ($1, $2, $3, $4)
                    on conflict (id) do update
                    set url = $2, version = $3, acceptor_id = $4, last_heartbeat = now(), registered_at = now(), is_native = null
                    """,
                    [id, url, version, acceptorId],
                    ct
                );
                return true;
            },
            ct
        );

    /// <summary>Records an answered probe. Values that are <see langword="null"/> stay unchanged.</summary>
    public Task AnsweredAsync(string id, string url, double? diskUsagePercent, long? chunkCount, CancellationToken ct) =>
        database.ExecuteAsync(
            """
            update nodes set last_probe = now(), disk_usage_percent = coalesce($3::double precision, disk_usage_percent),
                chunk_count = coalesce($4::bigint, chunk_count)
            where id = $1 and url = $2
            """,
            [id, url, diskUsagePercent, chunkCount],
            ct
        );

    public Task SetNativeAsync(string id, string url, bool isNative, CancellationToken ct) =>
        database.ExecuteAsync("update nodes set is_native = $3 where id = $1 and url = $2", [id, url, isNative], ct);

    /// <returns>How many chunks the node still holds, or <see langword="null"/> if it does not exist.</returns>
    public Task<long?> SetLeavingAsync(string id, bool isLeaving, CancellationToken ct) =>
        database.InTransactionAsync<long?>(
            async connection =>
                await connection.ExecuteAsync("update nodes set is_leaving = $2 where id = $1", [id, isLeaving], ct) == 0
                    ? null
                    : await connection.ScalarAsync<long>("select count(*) from chunk_placements where nodes @> array[$1]", [id], ct),
            ct
        );

    /// <summary>Deletes decommissioned nodes that hold nothing and have stopped.</summary>
    public Task ForgetLeftAsync(CancellationToken ct) =>
        database.ExecuteAsync(
            """
            delete from nodes where is_leaving and greatest(last_heartbeat, last_probe) < now() - $1::interval
                and not exists (select from chunk_placements where nodes @> array[nodes.id])
            """,
            [TimeSpan.FromSeconds(options.Value.DownAfterSeconds)],
            ct
        );

    /// <summary>Includes nodes without an address.</summary>
    public Task<List<KnownNode>> ListAsync(CancellationToken ct) => database.ListAsync($"{Select} order by id", [], Map, ct);

    /// <summary>Lists the nodes that have an address, as clients see them.</summary>
    public async Task<IReadOnlyList<NodeEntry>> EntriesAsync(CancellationToken ct) =>
        [
            .. (await ListAsync(ct))
                .Where(node => node.Url is not null)
                .Select(node => new NodeEntry(
                    node.Url!,
                    node.Id,
                    node.LastSeen,
                    node.DiskUsagePercent,
                    node.ChunkCount,
                    node.StateBy(options.Value),
                    node.Version
                )),
        ];

    private static KnownNode Map(NpgsqlDataReader row) =>
        new(
            row.GetString(0),
            row.GetNullable<string>(1),
            row.GetString(2),
            row.GetDateTime(3),
            row.GetTimeSpan(4),
            row.GetDouble(5),
            row.GetInt64(6),
            row.GetNullable<bool?>(7),
            row.GetNullable<string>(8),
            row.GetBoolean(9),
            row.GetNullable<TimeSpan?>(10)
        );
}
