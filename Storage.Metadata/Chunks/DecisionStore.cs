using Storage.Metadata.Batching;
using Storage.Metadata.Database;

namespace Storage.Metadata.Chunks;

/// <param name="Acceptors">Their names, or <see langword="null"/> if they are not fixed yet.</param>
/// <param name="IsMine">Whether this query fixed them. Its caller then owns the first ballot, once.</param>
/// <param name="Decision"><see langword="null"/> if none is recorded.</param>
internal sealed record ChunkKnowledge(
    bool IsVideoDeleted,
    IReadOnlyList<string>? Acceptors,
    bool IsMine,
    ChunkDecision? Decision,
    long Ballot,
    bool IsPlaced
);

/// <summary>
/// Stores each chunk's acceptors and decision; neither ever changes. Concurrent commits share transactions, and so the fsync of Postgres.
/// </summary>
internal sealed class DecisionStore : IAsyncDisposable
{
    private const string Insert = """
        insert into chunk_decisions (chunk_id, video_id, sequence, size_bytes, checksum, mode, nodes, urls, ballot, fragments)
        select $1, $2, $3, $4, $5, $6, $7, $8, $9, $10
        """;

    /// <summary>The first write of a commit. It can wait as long as a commit takes, so that two groups of callers become one.</summary>
    private static readonly BatchLimits _queryLimits = new(MaxItems: 64, Linger: TimeSpan.FromMilliseconds(12));

    private static readonly BatchLimits _recordLimits = _queryLimits with { Linger = TimeSpan.FromMilliseconds(4) };

    private readonly NpgsqlDataSource _database;
    private readonly Batcher<Query, ChunkKnowledge> _queries;
    private readonly Batcher<(ChunkDecision Decision, long Ballot), bool> _records;

    public DecisionStore(NpgsqlDataSource database, TimeProvider time)
    {
        _database = database;
        _queries = new(_queryLimits, time, QueryAsync, BatchFailures.IsOfOneStatement);
        _records = new(_recordLimits, time, InsertAsync, BatchFailures.IsOfOneStatement);
    }

    /// <summary>
    /// Returns everything that a commit needs before it proposes. If the chunk has no acceptors yet and its video is not deleted, first
    /// fixes <paramref name="acceptors"/> durably.
    /// </summary>
    public async Task<ChunkKnowledge> KnownAsync(string chunkId, string? videoId, IReadOnlyList<string>? acceptors, CancellationToken ct)
    {
        Query query = new(chunkId, videoId, acceptors);
        var known = await _queries.DoAsync(query, ct);
        // A concurrent commit fixed the acceptors while this statement ran. The next statement sees them.
        return acceptors is not null && known is { IsVideoDeleted: false, Acceptors: null } ? await _queries.DoAsync(query, ct) : known;
    }

    /// <summary>
    /// Records a decision and the chunk's placement. Does nothing if both are already recorded. If the video has been deleted meanwhile,
    /// queues the copies for removal instead of placing them.
    /// </summary>
    /// <returns>The recorded decision, which without acceptors can be another commit's, and whether the video is deleted.</returns>
    public async Task<(ChunkDecision Recorded, bool IsVideoDeleted)> RecordAsync(
        ChunkDecision decision,
        long ballot,
        CancellationToken ct
    ) => await _records.DoAsync((decision, ballot), ct) ? (decision, false) : await RecordRareCaseAsync(decision, ballot, ct);

    public async ValueTask DisposeAsync()
    {
        await _queries.DisposeAsync();
        await _records.DisposeAsync();
    }

    private Task<IReadOnlyList<ChunkKnowledge>> QueryAsync(IReadOnlyList<Query> queries, CancellationToken ct) =>
        _database.BatchAsync(
            """
            with known as (
                select exists (select from videos where id = $2 and status = 'deleted') as is_deleted, g.acceptors,
                    d.video_id, d.sequence, d.size_bytes, d.checksum, d.mode, d.nodes, d.urls, d.fragments::text, d.ballot,
                    p.chunk_id is not null as is_placed
                from (select $1::text as chunk_id) asked
                left join chunk_groups g on g.chunk_id = asked.chunk_id
                left join chunk_decisions d on d.chunk_id = asked.chunk_id
                left join chunk_placements p on p.chunk_id = asked.chunk_id),
            fixed as (
                insert into chunk_groups (chunk_id, acceptors)
                select $1::text, $3 from known where $3 is not null and acceptors is null and not is_deleted
                on conflict do nothing returning acceptors)
            select known.*, (select acceptors from fixed) from known
            """,
            queries,
            query => query.ChunkId,
            query => [Typed(query.ChunkId), Typed(query.VideoId), Typed(query.Acceptors?.ToArray())],
            (row, query) =>
                new ChunkKnowledge(
                    row.GetBoolean(0),
                    row.GetNullable<string[]>(1) ?? row.GetNullable<string[]>(12),
                    !row.IsDBNull(12),
                    row.IsDBNull(2) ? null : Decision(query.ChunkId, row, 2),
                    row.GetNullable<long?>(10) ?? 0,
                    row.GetBoolean(11)
                ),
            ct
        );

    /// <summary>The usual case: nothing is recorded yet and the video is neither deleted nor locked.</summary>
    /// <returns><see langword="false"/> for each record that is another case.</returns>
    private Task<IReadOnlyList<bool>> InsertAsync(IReadOnlyList<(ChunkDecision Decision, long Ballot)> records, CancellationToken ct) =>
        _database.BatchAsync(
            $"""
            with video as (select status from videos where id = $2 for share skip locked), -- one deletion must not delay all videos
            decided as (
                {Insert} where coalesce((select status <> 'deleted' from video), not exists (select from videos where id = $2))
                on conflict do nothing returning chunk_id, mode, nodes, fragments),
            placed as (insert into chunk_placements (chunk_id, mode, nodes, fragments) select chunk_id, mode, nodes, fragments from decided)
            select exists (select from decided)
            """,
            records,
            record => record.Decision.ChunkId,
            record => Row(record.Decision, record.Ballot),
            (row, _) => row.GetBoolean(0),
            ct
        );

    /// <summary>The rare cases: the decision is recorded, perhaps without its placement, or the video is deleted or locked.</summary>
    private Task<(ChunkDecision Recorded, bool IsVideoDeleted)> RecordRareCaseAsync(
        ChunkDecision decision,
        long ballot,
        CancellationToken ct
    ) =>
        _database.InTransactionAsync(
            async connection =>
            {
                // Waits for a concurrent deletion, so that the next statement sees it.
                var deleted =
                    await connection.ScalarAsync<string>("select status from videos where id = $1 for share", [decision.VideoId], ct)
                    == "deleted";
                await using var insert = connection.Command(Insert + " on conflict do nothing");
                insert.Parameters.AddRange(Row(decision, ballot));
                var recorded =
                    await insert.ExecuteNonQueryAsync(ct) > 0
                        ? decision
                        : await connection.FirstAsync(
                            """
                            select video_id, sequence, size_bytes, checksum, mode, nodes, urls, fragments::text
                            from chunk_decisions where chunk_id = $1
                            """,
                            [decision.ChunkId],
                            row => Decision(decision.ChunkId, row, 0),
                            ct
                        );
                await connection.ExecuteAsync(
                    deleted
                        ? """
                        insert into removals (object_id, node_id, chunk_id)
                        select chunk_id, node.id, chunk_id from chunk_decisions join nodes node on node.id = any(nodes)
                        where chunk_id = $1 and mode = 'replication'
                        union all
                        select f ->> 'id', node.id, chunk_id from chunk_decisions, jsonb_array_elements(fragments) f, nodes node
                        where chunk_id = $1 and mode = 'erasure_coding' and node.id = nodes[(f ->> 'index')::integer + 1]
                        on conflict do nothing
                        """
                        : """
                        insert into chunk_placements (chunk_id, mode, nodes, fragments)
                        select chunk_id, mode, nodes, fragments from chunk_decisions where chunk_id = $1 on conflict do nothing
                        """,
                    [decision.ChunkId],
                    ct
                );
                return (recorded!, deleted);
            },
            ct
        );

    /// <summary>
    /// Claims groups that have had no recorded decision for a while, as after a crash. Each is claimed again after a growing backoff.
    /// </summary>
    public Task<List<(string ChunkId, IReadOnlyList<string> Acceptors)>> ClaimUnrecordedAsync(int max, CancellationToken ct) =>
        _database.ListAsync(
            """
            update chunk_groups
            set looked = looked + 1, look_at = now() + least(interval '30 seconds' * 2 ^ least(looked, 12), interval '1 day')
            where chunk_id in (
                select chunk_id from chunk_groups g
                where look_at <= now() and cardinality(acceptors) > 0
                    and not exists (select from chunk_decisions d where d.chunk_id = g.chunk_id)
                order by look_at limit $1 for update skip locked)
            returning chunk_id::text, acceptors
            """,
            [max],
            row => (row.GetString(0), (IReadOnlyList<string>)row.GetFieldValue<string[]>(1)),
            ct
        );

    /// <summary>The parameters of <see cref="Insert"/>.</summary>
    private static NpgsqlParameter[] Row(ChunkDecision decision, long ballot) =>
        [
            Typed(decision.ChunkId),
            Typed(decision.VideoId),
            Typed(decision.Sequence),
            Typed(decision.SizeBytes),
            Typed(decision.Checksum),
            Typed(decision.Mode),
            Typed(decision.Nodes.ToArray()),
            Typed(decision.Urls.ToArray()),
            Typed(ballot),
            PlacementStore.Json(decision.Fragments),
        ];

    private static NpgsqlParameter<T> Typed<T>(T value) => new() { TypedValue = value };

    private static ChunkDecision Decision(string chunkId, NpgsqlDataReader row, int at) =>
        new(
            chunkId,
            row.GetString(at),
            row.GetInt32(at + 1),
            row.GetInt32(at + 2),
            row.GetString(at + 3),
            row.GetString(at + 4),
            row.GetFieldValue<string[]>(at + 5),
            row.GetFieldValue<string[]>(at + 6),
            PlacedFragment.Parse(row.GetNullable<string>(at + 7))
        );

    private sealed record Query(string ChunkId, string? VideoId, IReadOnlyList<string>? Acceptors);
}
