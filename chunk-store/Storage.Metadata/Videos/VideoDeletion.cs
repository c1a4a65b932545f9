using Storage.Metadata.Database;

namespace Storage.Metadata.Videos;

/// <summary>
/// Deletes a video: removes it from lists and manifests, and queues its chunks for removal. Whole copies are removed from all nodes, not
/// only from those of the placement, because a hedged write can leave copies that were never committed.
/// </summary>
internal sealed class VideoDeletion(NpgsqlDataSource database)
{
    private static readonly TimeSpan _orphanedAfter = TimeSpan.FromDays(1);

    /// <returns><see langword="false"/> if there is no such video.</returns>
    public Task<bool> DeleteAsync(string videoId, CancellationToken ct) =>
        database.InTransactionAsync(
            async connection =>
            {
                // Locks the row first: a concurrent commit either sees the deletion, or its placement is visible here.
                var deleted =
                    await connection.ExecuteAsync(
                        "update videos set status = 'deleted', status_since = now() where id = $1 and status <> 'deleted'",
                        [videoId],
                        ct
                    ) > 0;
                if (deleted)
                {
                    await RemoveChunksAsync(connection, [videoId], ct);
                }

                return deleted;
            },
            ct
        );

    /// <summary>Deletes chunks, views and overrides whose video was not created within a day.</summary>
    public Task DeleteOrphansAsync(CancellationToken ct) =>
        database.InTransactionAsync(
            async connection =>
            {
                var orphaned = await connection.ListAsync(
                    """
                    select distinct d.video_id::text from chunk_decisions d join chunk_placements using (chunk_id)
                    where d.decided_at < now() - $1 and not exists (select from videos v where v.id = d.video_id) limit 100
                    """,
                    [_orphanedAfter],
                    row => row.GetString(0),
                    ct
                );
                await RemoveChunksAsync(connection, [.. orphaned], ct);
                await connection.ExecuteAsync(
                    "delete from views w where updated_at < now() - $1 and not exists (select from videos v where v.id = w.video_id)",
                    [_orphanedAfter],
                    ct
                );
                return await connection.ExecuteAsync(
                    """
                    delete from redundancy_overrides o
                    where set_at < now() - $1 and not exists (select from videos v where v.id = o.video_id)
                    """,
                    [_orphanedAfter],
                    ct
                );
            },
            ct
        );

    private static Task<int> RemoveChunksAsync(NpgsqlConnection connection, string[] videoIds, CancellationToken ct) =>
        connection.ExecuteAsync(
            """
            with gone as (
                delete from chunk_placements p using chunk_decisions d where d.chunk_id = p.chunk_id and d.video_id = any($1)
                returning p.chunk_id, p.mode, p.nodes, p.fragments)
            insert into removals (object_id, node_id, chunk_id, fragment_index)
            select gone.chunk_id, n.id, gone.chunk_id, null from gone cross join nodes n
            union all
            select f ->> 'id', n.id, gone.chunk_id, (f ->> 'index')::smallint
            from gone cross join jsonb_array_elements(gone.fragments) f join nodes n on n.id = gone.nodes[(f ->> 'index')::integer + 1]
            where gone.mode = 'erasure_coding'
            on conflict (object_id, node_id) do update set due = now()
            """,
            [videoIds],
            ct
        );
}
