using Storage.Metadata.Chunks;
using Storage.Metadata.Database;
using Storage.Metadata.Nodes;

namespace Storage.Metadata.Repair;

/// <summary>
/// Removes copies that no placement names. A row is also written before a copy is made, so that the copy is removed if its creator crashes.
/// If a placement names the copy when the row is due, only the row is deleted.
/// </summary>
internal sealed partial class RemovalQueue(
    NpgsqlDataSource database,
    NodeDirectory directory,
    NodeClient client,
    ILogger<RemovalQueue> logger
)
{
    private const int MaxPerPass = 64;

    private static readonly TimeSpan _copiedWithin = TimeSpan.FromMinutes(10);

    /// <summary>Postpones the removal of a copy that is about to be made. Waits for a removal in progress.</summary>
    public Task ExpectAsync(string chunkId, PlacedObject copy, CancellationToken ct) =>
        database.ExecuteAsync(
            """
            insert into removals (object_id, node_id, chunk_id, fragment_index, due) values ($1, $2, $3, $4, now() + $5)
            on conflict (object_id, node_id) do update set due = excluded.due, attempts = 0
            """,
            [copy.ObjectId, copy.NodeId, chunkId, (short?)copy.FragmentIndex, _copiedWithin],
            ct
        );

    public async Task PassAsync(CancellationToken ct)
    {
        while (await RemoveSomeAsync(ct) == MaxPerPass)
        {
            // A video can have many chunks, so a pass continues while batches are full.
        }
    }

    /// <returns>How many rows were completed.</returns>
    private async Task<int> RemoveSomeAsync(CancellationToken ct)
    {
        var nodes = await directory.CurrentAsync(ct);
        var living = nodes.All.Where(node => nodes.StateOf(node.Id) != NodeState.Down).Select(node => node.Id).ToArray();
        if (
            !await database.ScalarAsync<bool>("select exists (select from removals where due <= now() and node_id = any($1))", [living], ct)
        )
        {
            return 0; // saves the statements of a transaction
        }

        return await database.InTransactionAsync(
            async connection =>
            {
                // The rows stay locked until their copies are removed, so making the same copy again waits.
                var due = await connection.ListAsync(
                    """
                    select r.object_id, r.node_id, exists (
                        select from chunk_placements p where p.chunk_id = r.chunk_id and case when r.fragment_index is null
                            then p.mode = 'replication' and r.node_id = any(p.nodes)
                            else p.mode = 'erasure_coding' and p.nodes[r.fragment_index + 1] = r.node_id end)
                    from removals r where r.due <= now() and r.node_id = any($1) order by r.due limit $2 for update of r skip locked
                    """,
                    [living, MaxPerPass],
                    row => (ObjectId: row.GetString(0), NodeId: row.GetString(1), IsPlaced: row.GetBoolean(2)),
                    ct
                );
                if (due.Count == 0 || !await DeletionHold.AllowsAsync(connection, ct))
                {
                    return 0; // nothing is due, or a backup is running
                }

                var ended = await Task.WhenAll(
                    due.Select(async one => one.IsPlaced || await RemoveAsync(nodes.ById(one.NodeId)!, one.ObjectId, ct))
                );
                object?[] rows = [due.Select(one => one.ObjectId).ToArray(), due.Select(one => one.NodeId).ToArray(), ended];
                await connection.ExecuteAsync(
                    """
                    delete from removals r using unnest($1, $2, $3) as e (object_id, node_id, is_ended)
                    where is_ended and r.object_id = e.object_id and r.node_id = e.node_id
                    """,
                    rows,
                    ct
                );
                await connection.ExecuteAsync(
                    """
                    update removals r
                    set attempts = attempts + 1, due = now() + least(interval '5 seconds' * 2 ^ least(attempts, 7), interval '10 minutes')
                    from unnest($1, $2, $3) as e (object_id, node_id, is_ended)
                    where not is_ended and r.object_id = e.object_id and r.node_id = e.node_id
                    """,
                    rows,
                    ct
                );
                return ended.Count(done => done);
            },
            ct
        );
    }

    private async Task<bool> RemoveAsync(KnownNode node, string objectId, CancellationToken ct)
    {
        try
        {
            await client.DeleteAsync(node.Url!, objectId, ct);
            return true;
        }
        catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
        {
            Log.NotRemoved(logger, objectId, node.Id, exception.Message);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Could not remove {ObjectId} from node {NodeId}, will retry: {Reason}")]
        public static partial void NotRemoved(ILogger logger, string objectId, string nodeId, string reason);
    }
}
