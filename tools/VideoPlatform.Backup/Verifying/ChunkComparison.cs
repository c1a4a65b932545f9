using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Database;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Jobs;
using Storage.Protocol.Chunks;
using VideoPlatform.Backup.Backups;

namespace VideoPlatform.Backup.Verifying;

/// <summary>Compares what the storage nodes hold with the placements, and the chunk store's videos with the platform's.</summary>
/// <param name="restorer">Restores chunks from a backup, if one was given.</param>
internal sealed class ChunkComparison(PlatformStores stores, Differences differences, FileRestorer? restorer)
{
    /// <summary>What node $1 should hold: a whole chunk, or each of a chunk's fragments.</summary>
    private const string PlacedOn = """
        select coalesce(f ->> 'id', p.chunk_id), coalesce(f ->> 'checksum', d.checksum), p.chunk_id
        from chunk_placements p join chunk_decisions d using (chunk_id)
        left join lateral jsonb_array_elements(p.fragments) f on p.nodes[(f ->> 'index')::integer + 1] = $1
        where p.nodes @> array[$1]
        """;

    private readonly LifecycleDatabase _videos = new(stores.Videos, new(), new());

    /// <returns>The number of copies and fragments that the nodes hold.</returns>
    public async Task<long> RunAsync(CancellationToken ct)
    {
        var compared = 0L;
        HashSet<string> incomplete = [];
        foreach (var node in await stores.Nodes.ListAsync(healthy: false, ct))
        {
            try
            {
                var held = await stores.Nodes.HeldAsync(node, ct);
                compared += held.Count;
                await CompareNodeAsync(node, held, incomplete, ct);
            }
            catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
            {
                var reason = exception is OperationCanceledException ? "it did not answer in time" : exception.Message;
                await differences.AddAsync($"{node.Id} could not be compared: {reason}", [], ct);
            }
        }

        await CompareLostAsync(incomplete, ct);
        await CompareVideosAsync(ct);
        return compared;
    }

    /// <param name="held">The checksums of what the node holds, by id.</param>
    /// <param name="incomplete">Receives the chunks of which a copy is missing.</param>
    private async Task CompareNodeAsync(
        NodeAddress node,
        Dictionary<string, string?> held,
        HashSet<string> incomplete,
        CancellationToken ct
    )
    {
        var placed = await stores.Chunks.ListAsync(
            PlacedOn,
            [node.Id],
            row => (ObjectId: row.GetString(0), Checksum: row.GetString(1), ChunkId: row.GetString(2)),
            ct
        );
        foreach (var (objectId, checksum, chunkId) in placed)
        {
            // What is not in the list can be newer than the list.
            if (held.GetValueOrDefault(objectId) != checksum && !await stores.Nodes.HoldsAsync(node, objectId, checksum, ct))
            {
                incomplete.Add(chunkId);
                await differences.AddAsync($"{node.Id} has lost {objectId}", [CopyAgain(chunkId)], ct);
            }
        }

        // Commits and removals in progress are no differences.
        var strays = await stores.Chunks.ListAsync(
            """
            select id from unnest($1) as held (id)
            where not exists (select from removals r where r.object_id = id and r.node_id = $2)
            and not exists (select from videos v where v.status = 'uploading' and starts_with(held.id, v.id))
            """,
            [held.Keys.Except(placed.Select(each => each.ObjectId)).ToArray(), node.Id],
            row => row.GetString(0),
            ct
        );
        foreach (var stray in strays)
        {
            await differences.AddLeftoverAsync($"{node.Id} has {stray}, which is placed elsewhere or nowhere", Remove(node, stray), ct);
        }
    }

    /// <summary>Storage.Metadata looks at the chunk next, and copies it from another node.</summary>
    private Repair CopyAgain(string chunkId) =>
        new("Storage.Metadata makes another copy", async ct =>
            await stores.Chunks.ExecuteAsync("update chunk_placements set audited_at = '-infinity' where chunk_id = $1", [chunkId], ct) > 0
        );

    /// <summary>Storage.Metadata removes it in ten minutes, unless it is placed there by then.</summary>
    private Repair Remove(NodeAddress node, string objectId) =>
        new("Storage.Metadata removes it in ten minutes", async ct => await stores.Chunks.ExecuteAsync(
                """
                insert into removals (object_id, node_id, chunk_id, fragment_index, due)
                select $1, $2, coalesce(substring($1 from '^(.*)-frag-[0-4]$'), $1), substring($1 from '-frag-([0-4])$')::smallint,
                    now() + interval '10 minutes'
                on conflict do nothing
                """,
                [objectId, node.Id],
                ct
            ) >= 0);

    /// <summary>Names those of the incomplete chunks that cannot be read any more.</summary>
    private async Task CompareLostAsync(HashSet<string> incomplete, CancellationToken ct)
    {
        await using var connection = await stores.Chunks.OpenConnectionAsync(ct);
        await foreach (var place in ChunkNodes.PlacesAsync(connection, "d.chunk_id = any($1)", [.. incomplete], ct))
        {
            try
            {
                await stores.Nodes.ReadAsync(place, ct);
            }
            catch (ChunkUnavailableException exception)
            {
                StoredFile file = new(StoredFile.Chunks + place.ChunkId, place.SizeBytes, place.Checksum);
                Repair[] repair = restorer is null
                    ? []
                    : [new("copied from the backup", stop => restorer.RestoreChunkAsync(file, stores.Chunks, stop))];
                await differences.AddAsync($"{exception.Message}. The chunk cannot be read any more", repair, ct);
            }
        }
    }

    /// <summary>Finds videos that the platform has stored in the chunk store, but that it does not have.</summary>
    private async Task CompareVideosAsync(CancellationToken ct)
    {
        var stored = await stores.Videos.ListAsync(
            """
            select c.video_id, false from chunk_uploads c join videos v on v.id = c.video_id
            where v.state <> 'DELETED'
                and exists (select from jobs j where j.video_id = v.id and j.kind = 'distribute' and j.state = 'completed')
            union all
            select e.id, true from edge_copies e join jobs j on j.id = e.id where e.is_wanted and j.state = 'completed'
            """,
            [],
            row => (Id: row.GetGuid(0), IsCopy: row.GetBoolean(1)),
            ct
        );
        // A deletion that the platform has not taken note of yet is no difference.
        var known = await stores.Chunks.ListAsync(
            "select id from videos where id = any($1) and (status = 'active' or status = 'deleted' and not is_deletion_taken)",
            [stored.Select(video => $"{video.Id}").ToArray()],
            row => Guid.Parse(row.GetString(0)),
            ct
        );
        foreach (var (id, isCopy) in stored.ExceptBy(known, video => video.Id))
        {
            await differences.AddAsync(
                isCopy ? $"Edge copy {id} is not in the chunk store" : $"Video {id} is not in the chunk store",
                [isCopy ? PlaceAgain(id) : DistributeAgain(id)],
                ct
            );
        }
    }

    private Repair PlaceAgain(Guid copyId) => new("the workers place a new one", async ct =>
        {
            await new EdgeCopies(_videos).MarkLostAsync(copyId, ct);
            return true;
        });

    private Repair DistributeAgain(Guid videoId) =>
        new("the workers store it again", async ct =>
            (await new JobStore(_videos).CreateAsync(videoId, new(JobKind.Distribute, Version: 0), [], ownerId: null, ct)).Outcome
            == JobCreation.Created
        );
}
