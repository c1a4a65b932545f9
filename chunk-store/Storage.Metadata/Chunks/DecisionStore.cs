using Storage.Metadata.Batching;
using Storage.Metadata.Database;

namespace Storage.Metadata.Chunks;

/// <param name="Acceptors">To be fixed if the chunk has none yet.</param>
internal sealed record ChunkQuery(string ChunkId, string? VideoId, IReadOnlyList<string>? Acceptors);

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
/// Stores each chunk's acceptors and decision; neither ever changes. Concurrent commits share statements, and so the fsync of Postgres.
/// </summary>
/// <remarks>
/// A statement inserts in the order of the chunks' ids, so that two cannot deadlock, and only the first of its rows for one chunk. It reads
/// tables in subqueries for each row, because a join that is planned while they are small would go on reading them whole.
/// </remarks>
internal sealed class DecisionStore : IAsyncDisposable
{
    /// <summary>SQL: a row for each decision in the parameters that <see cref="ParametersOf"/> returns.</summary>
    private const string Records = """
        select *, ($2::bigint[])[ordinality] as ballot from rows from (
            jsonb_to_recordset($1::jsonb) as (chunk_id text, video_id text, sequence integer, size_bytes integer, checksum text, mode text,
                nodes text[], urls text[], fragments jsonb)) with ordinality
        """;

    private const string Insert = """
        insert into chunk_decisions (chunk_id, video_id, sequence, size_bytes, checksum, mode, nodes, urls, ballot, fragments)
        select chunk_id, video_id, sequence, size_bytes, checksum, mode, nodes, urls, ballot, fragments
        """;

    /// <summary>The first write of a commit. It can wait as long as a commit takes, so that two groups of callers become one.</summary>
    private static readonly BatchLimits _queryLimits = new(MaxItems: 64, Linger: TimeSpan.FromMilliseconds(16), HalvedFrom: 24);

    private static readonly BatchLimits _recordLimits = _queryLimits with { Linger = TimeSpan.FromMilliseconds(4) };

    private readonly NpgsqlDataSource _database;
    private readonly Batcher<ChunkQuery, ChunkKnowledge> _queries;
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
        ChunkQuery query = new(chunkId, videoId, acceptors);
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

    private async Task<IReadOnlyList<ChunkKnowledge>> QueryAsync(IReadOnlyList<ChunkQuery> queries, CancellationToken ct) =>
        await _database.ListAsync(
            """
            with known as materialized (
                select asked.*, (select status from videos where id = asked.video_id) is not distinct from 'deleted' as is_deleted,
                    (select acceptors from chunk_groups where chunk_id = asked.chunk_id) as earlier
                from rows from (jsonb_to_recordset($1::jsonb) as (chunk_id text, video_id text, acceptors text[])) with ordinality asked),
            firsts as (
                select distinct on (chunk_id) * from known where acceptors is not null and earlier is null and not is_deleted
                order by chunk_id, ordinality),
            fixed as (
                insert into chunk_groups (chunk_id, acceptors) select chunk_id, acceptors from firsts
                on conflict do nothing returning chunk_id)
            select k.chunk_id, k.is_deleted, coalesce(k.earlier, mine.acceptors), mine.acceptors is not null, d.*
            from known k left join (firsts join fixed using (chunk_id)) mine on mine.ordinality = k.ordinality
            left join lateral (
                select video_id, sequence, size_bytes, checksum, mode, nodes, urls, fragments::text, ballot,
                    (select true from chunk_placements where chunk_id = k.chunk_id) as is_placed
                from chunk_decisions where chunk_id = k.chunk_id offset 0) d on true
            order by k.ordinality
            """,
            [JsonSerializer.Serialize(queries, DecisionJson.Default.IReadOnlyListChunkQuery)],
            row => new ChunkKnowledge(
                row.GetBoolean(1),
                row.GetNullable<string[]>(2),
                row.GetBoolean(3),
                row.IsDBNull(4) ? null : Decision(row.GetString(0), row, 4),
                row.GetNullable<long?>(12) ?? 0,
                !row.IsDBNull(13)
            ),
            ct
        );

    /// <summary>The usual case: nothing is recorded yet and the video is neither deleted nor locked.</summary>
    /// <returns><see langword="false"/> for each record that is another case.</returns>
    private async Task<IReadOnlyList<bool>> InsertAsync(IReadOnlyList<(ChunkDecision, long)> records, CancellationToken ct) =>
        await _database.ListAsync(
            $"""
            with records as ({Records}),
            firsts as (
                select distinct on (chunk_id) * from records
                where coalesce( -- one deletion must not delay all videos
                    (select status <> 'deleted' from videos where id = video_id for share skip locked),
                    (select status from videos where id = video_id) is null)
                order by chunk_id, ordinality),
            decided as ({Insert} from firsts on conflict do nothing returning chunk_id, mode, nodes, fragments),
            placed as (insert into chunk_placements (chunk_id, mode, nodes, fragments) select chunk_id, mode, nodes, fragments from decided)
            select ordinality in (select ordinality from firsts join decided using (chunk_id)) from records order by ordinality
            """,
            ParametersOf(records),
            row => row.GetBoolean(0),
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
                var insert = $"{Insert} from ({Records}) records on conflict do nothing";
                var recorded =
                    await connection.ExecuteAsync(insert, ParametersOf([(decision, ballot)]), ct) > 0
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

    private static object?[] ParametersOf(IReadOnlyList<(ChunkDecision Decision, long Ballot)> records) =>
        [
            JsonSerializer.Serialize([.. records.Select(record => record.Decision)], DecisionJson.Default.IReadOnlyListChunkDecision),
            records.Select(record => record.Ballot).ToArray(),
        ];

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
}
