using System.Runtime.CompilerServices;
using Storage.Protocol;
using Storage.Protocol.Chunks;

namespace VideoPlatform.Backup;

internal sealed record NodeAddress(string Id, string Url);

/// <summary>The chunk store's nodes, as its database knows them.</summary>
/// <param name="credential">The writer's or a node's, or <see langword="null"/> if the store is open.</param>
internal sealed class ChunkNodes(NpgsqlDataSource database, string? credential)
{
    /// <summary>For one comparison with a node, which may be suspended.</summary>
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(2);

    private readonly HttpClient _http = ChunkHttp.Create(string.IsNullOrEmpty(credential) ? null : credential);

    /// <summary>Returns the nodes that have an address, except those that were taken out of service and have no chunks left.</summary>
    /// <param name="healthy">Leaves out those that are down or being decommissioned.</param>
    public Task<List<NodeAddress>> ListAsync(bool healthy, CancellationToken ct) =>
        database.ListAsync(
            """
            select id, url from nodes where url is not null
            and (not is_leaving or exists (select from chunk_placements p where p.nodes @> array[nodes.id]))
            and (not $1 or not is_leaving and greatest(last_heartbeat, last_probe) > now() - interval '20 s') order by id
            """,
            [healthy],
            row => new NodeAddress(row.GetString(0), row.GetString(1)),
            ct
        );

    /// <summary>Reads where chunks are stored.</summary>
    /// <param name="connection">Cannot be used for anything else meanwhile.</param>
    /// <param name="condition">SQL on <c>d</c>, the chunk's decision, with $1.</param>
    public static async IAsyncEnumerable<ChunkPlace> PlacesAsync(
        NpgsqlConnection connection,
        string condition,
        string[] parameter,
        [EnumeratorCancellation] CancellationToken ct
    )
    {
        var urls = (
            await connection.ListAsync(
                "select id, url from nodes where url is not null",
                [],
                row => (row.GetString(0), row.GetString(1)),
                ct
            )
        ).ToDictionary();
        await using var command = connection.Command(
            $"""
            select p.chunk_id, d.sequence, d.size_bytes, d.checksum, p.mode, p.nodes, coalesce(p.fragments::text, '[]')
            from chunk_placements p join chunk_decisions d using (chunk_id) where {condition}
            """,
            [parameter]
        );
        await using var reader = await command.ExecuteReaderAsync(ct);
        while (await reader.ReadAsync(ct))
        {
            var nodes = reader.GetFieldValue<string[]>(5);
            var fragments = PlacedFragment.Parse(reader.GetString(6))!;
            yield return new(
                reader.GetString(0),
                reader.GetInt32(1),
                reader.GetInt32(2),
                reader.GetString(3),
                reader.GetString(4),
                fragments.Count > 0 ? [] : [.. nodes.Where(urls.ContainsKey).Select(node => urls[node])],
                [
                    .. from fragment in fragments
                    where urls.ContainsKey(nodes[fragment.Index])
                    select fragment.At(urls[nodes[fragment.Index]]),
                ]
            );
        }
    }

    /// <exception cref="ChunkUnavailableException">Too few nodes have the chunk intact.</exception>
    public Task<byte[]> ReadAsync(ChunkPlace place, CancellationToken ct) =>
        new ChunkReader(_http, TimeProvider.System).ReadAsync(place, ct);

    /// <summary>Stores a chunk on healthy nodes, and makes them its placement in a database.</summary>
    /// <exception cref="ChunkUnavailableException">Too few nodes accepted the chunk.</exception>
    public async Task StoreAsync(string chunkId, ReadOnlyMemory<byte> bytes, NpgsqlDataSource placements, CancellationToken ct)
    {
        var nodes = (await ListAsync(healthy: true, ct)).ToDictionary(node => node.Id, node => node.Url);
        string[] candidates = [.. Placement.Choose(chunkId, [.. nodes.Keys], nodes.Count).Select(id => nodes[id])];
        var copies = Math.Clamp(nodes.Count, 1, ChunkLimits.Replicas);
        var holders = await new ChunkWriter(_http, TimeProvider.System).WriteAsync(chunkId, bytes, candidates, copies, ct);
        await placements.ExecuteAsync(
            """
            update chunk_placements set version = version + 1, mode = 'replication', nodes = $2, fragments = null, moved_at = now(),
                audited_at = now(), repair_after = '-infinity'
            where chunk_id = $1
            """,
            [chunkId, nodes.Where(node => holders.Contains(node.Value)).Select(node => node.Key).ToArray()],
            ct
        );
    }

    /// <summary>Lists the chunks and fragments that a node holds.</summary>
    /// <exception cref="HttpRequestException">The node is unavailable, or cannot list them.</exception>
    /// <exception cref="OperationCanceledException">The node did not answer in time.</exception>
    public async Task<Dictionary<string, string?>> HeldAsync(NodeAddress node, CancellationToken ct)
    {
        using var within = ct.Within(_timeout);
        ct = within.Token;
        using HttpRequestMessage request = new(HttpMethod.Get, $"{node.Url}/chunks");
        request.Headers.Authorization = string.IsNullOrEmpty(credential) ? null : ChunkCredential.HeaderOf(credential);
        using var answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
        await using var body = await answer.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(ct);
        return await FileList.ReadAsync(body, ct).ToDictionaryAsync(file => file.Name, file => file.Sha256, cancellationToken: ct);
    }

    public async Task<bool> HoldsAsync(NodeAddress node, string objectId, string checksum, CancellationToken ct)
    {
        using var within = ct.Within(_timeout);
        using HttpRequestMessage request = new(HttpMethod.Head, $"{node.Url}/chunk/{objectId}");
        using var answer = await _http.SendAsync(request, within.Token);
        return answer.IsSuccessStatusCode && ChunkHttp.ChecksumOf(answer) == checksum;
    }
}
