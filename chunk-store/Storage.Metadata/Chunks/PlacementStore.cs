using NpgsqlTypes;
using Storage.Metadata.Database;

namespace Storage.Metadata.Chunks;

internal sealed class PlacementStore(NpgsqlDataSource database)
{
    private const string Columns =
        "p.chunk_id, d.video_id, d.sequence, d.size_bytes, d.checksum, p.version, p.mode, p.nodes, p.fragments::text, p.moved_at";

    private const string Select = $"select {Columns} from chunk_placements p join chunk_decisions d using (chunk_id)";

    public Task<ChunkPlacement?> FindAsync(string chunkId, CancellationToken ct) =>
        database.FirstAsync($"{Select} where p.chunk_id = $1", [chunkId], Map, ct);

    public Task<List<ChunkPlacement>> OfVideoAsync(string videoId, CancellationToken ct) =>
        database.ListAsync($"{Select} where d.video_id = $1 order by d.sequence, p.chunk_id", [videoId], Map, ct);

    /// <summary>
    /// Finds chunks that are due for repair: with a copy on one of <paramref name="lostNodes"/>, too few replicas, or a missing fragment.
    /// Longest due first.
    /// </summary>
    public Task<List<ChunkPlacement>> DamagedAsync(string[] lostNodes, int copies, int max, CancellationToken ct) =>
        database.ListAsync(
            $"""
            {Select}
            where (p.nodes && $1 or (p.mode = 'replication' and cardinality(p.nodes) < 3 and cardinality(p.nodes) < $2))
                and p.repair_after <= now()
            order by p.repair_after, p.chunk_id limit $3
            """,
            [(string[])[.. lostNodes, ""], copies, max],
            Map,
            ct
        );

    /// <summary>Claims the chunks with the oldest audit, only on <paramref name="suspects"/> if there are any.</summary>
    public Task<List<ChunkPlacement>> ClaimForAuditAsync(string[] suspects, int max, CancellationToken ct) =>
        database.ListAsync(
            $"""
            with taken as (
                update chunk_placements set audited_at = now() where chunk_id in (
                    select chunk_id from chunk_placements where cardinality($1::text[]) = 0 or nodes && $1
                    order by audited_at limit $2 for no key update skip locked)
                returning *)
            select {Columns} from taken p join chunk_decisions d using (chunk_id)
            """,
            [suspects, max],
            Map,
            ct
        );

    /// <summary>Counts the objects that each node should have.</summary>
    public async Task<Dictionary<string, long>> ObjectsByNodeAsync(CancellationToken ct) =>
        (
            await database.ListAsync(
                "select node, count(*) from chunk_placements, unnest(nodes) as node where node <> '' group by node",
                [],
                row => (row.GetString(0), row.GetInt64(1)),
                ct
            )
        ).ToDictionary();

    public Task PostponeAsync(string chunkId, TimeSpan pause, CancellationToken ct) =>
        database.ExecuteAsync("update chunk_placements set repair_after = now() + $2 where chunk_id = $1", [chunkId, pause], ct);

    /// <summary>Moves a chunk unless it has changed meanwhile, and queues the copies that are no longer needed for removal.</summary>
    /// <param name="nodes">Ordered by fragment index if the chunk is erasure-coded.</param>
    /// <param name="fragments"><see langword="null"/> for a replicated chunk.</param>
    /// <param name="removedAfter">How long the old copies stay.</param>
    /// <returns><see langword="false"/> if the chunk has been moved or deleted meanwhile, or a new copy may have been removed.</returns>
    public Task<bool> MoveAsync(
        ChunkPlacement placement,
        string mode,
        IReadOnlyList<string> nodes,
        IReadOnlyList<PlacedFragment>? fragments,
        TimeSpan removedAfter,
        CancellationToken ct
    )
    {
        var next = placement with { Mode = mode, Nodes = nodes, Fragments = fragments };
        var kept = next.Objects.Select(placed => (placed.ObjectId, placed.NodeId)).ToHashSet();
        var left = placement.Objects.Where(placed => placed.NodeId != "" && !kept.Contains((placed.ObjectId, placed.NodeId))).ToList();
        var added = kept.Except(placement.Objects.Select(placed => (placed.ObjectId, placed.NodeId))).ToList();
        return database.InTransactionAsync(
            async connection =>
            {
                // A new copy is safe only until its removal is due, and this process can have been suspended for longer.
                var safe = await connection.ScalarAsync<long>(
                    """
                    select count(*) from (
                        select from removals r join unnest($1, $2) as o (object_id, node_id)
                            on r.object_id = o.object_id and r.node_id = o.node_id
                        where r.due > clock_timestamp() and r.attempts = 0 for update of r) locked
                    """,
                    [added.Select(copy => copy.ObjectId).ToArray(), added.Select(copy => copy.NodeId).ToArray()],
                    ct
                );
                if (safe < added.Count)
                {
                    return false;
                }

                await using var command = connection.Command(
                    """
                    update chunk_placements
                    set version = version + 1, mode = $3, nodes = $4, fragments = $5, moved_at = now(), repair_after = '-infinity'
                    where chunk_id = $1 and version = $2
                    """,
                    placement.ChunkId,
                    placement.Version,
                    mode,
                    nodes.ToArray()
                );
                command.Parameters.Add(Json(fragments));
                var moved = await command.ExecuteNonQueryAsync(ct) > 0;
                if (moved)
                {
                    await connection.ExecuteAsync(
                        """
                        insert into removals (object_id, node_id, chunk_id, fragment_index, due)
                        select o.object_id, o.node_id, $1, nullif(o.fragment, -1), now() + $5
                        from unnest($2, $3, $4) as o (object_id, node_id, fragment)
                        on conflict (object_id, node_id) do update set due = excluded.due
                        """,
                        [
                            placement.ChunkId,
                            left.Select(placed => placed.ObjectId).ToArray(),
                            left.Select(placed => placed.NodeId).ToArray(),
                            left.Select(placed => (short)(placed.FragmentIndex ?? -1)).ToArray(),
                            removedAfter,
                        ],
                        ct
                    );
                }

                return moved;
            },
            ct
        );
    }

    private static NpgsqlParameter Json(IReadOnlyList<PlacedFragment>? fragments) =>
        new()
        {
            NpgsqlDbType = NpgsqlDbType.Jsonb,
            Value = fragments is null
                ? DBNull.Value
                : JsonSerializer.Serialize(fragments, DecisionJson.Default.IReadOnlyListPlacedFragment),
        };

    private static ChunkPlacement Map(NpgsqlDataReader row) =>
        new(
            row.GetString(0),
            row.GetString(1),
            row.GetInt32(2),
            row.GetInt32(3),
            row.GetString(4),
            row.GetInt64(5),
            row.GetString(6),
            row.GetFieldValue<string[]>(7),
            PlacedFragment.Parse(row.GetNullable<string>(8)),
            row.GetDateTime(9)
        );
}
