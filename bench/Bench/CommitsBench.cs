using System.Diagnostics;
using System.Security.Cryptography;
using Storage.Protocol;
using Storage.Protocol.Chunks;

namespace Bench;

/// <summary>
/// Measures commits per second at 1, 8 and 64 clients, for chunks that the nodes already store: the cost of consensus and its record.
/// Counts the fsyncs that each commit takes.
/// </summary>
internal static class CommitsBench
{
    private const double Aim = 500;
    private const int ChunkBytes = 64;
    private const int Nodes = 5;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var platform = await session.StartAsync(new(), ct);
        await platform.StopWorkersAsync(ct);
        using HttpClient http = new() { BaseAddress = platform.Endpoint("storage-metadata") };
        MetadataClient metadata = new(http);
        using var nodes = ChunkHttp.Create();
        ChunkWriter writer = new(nodes, TimeProvider.System);
        var count = session.Quick ? 200 : 1500;
        var database = await platform.ConnectionStringAsync("storagedb", ct);
        string[] folders = [.. Enumerable.Range(1, Nodes).Select(i => platform.Environment($"storage-node-{i}", "STATE_DIRECTORY"))];
        Dictionary<int, double> medians = [];
        var before = await Fsyncs.CountAsync(database, folders, ct);
        foreach (var clients in (int[])[64, 8, 1]) // the first run also compiles the code
        {
            List<double> rates = [];
            var committed = 0;
            for (var run = 0; run < (session.Quick ? 2 : 5); run++)
            {
                var bodies = await StoreAsync(metadata, writer, clients == 1 ? count / 5 : count, ct);
                var began = Stopwatch.GetTimestamp();
                await Parallel.ForEachAsync(
                    bodies,
                    new ParallelOptions { MaxDegreeOfParallelism = clients, CancellationToken = ct },
                    async (each, token) =>
                    {
                        if (await metadata.CommitAsync(each.ChunkId, each.Body, token) is not { Success: true })
                        {
                            throw new InvalidOperationException($"{each.ChunkId} was not committed.");
                        }
                    }
                );
                rates.Add(bodies.Count / Stopwatch.GetElapsedTime(began).TotalSeconds);
                committed += bodies.Count;
            }

            var after = await Fsyncs.CountAsync(database, folders, ct);
            var (wal, states) = ((double)(after.Wal - before.Wal) / committed, (double)(after.Nodes - before.Nodes) / committed);
            before = after;
            Figures all = new(rates);
            medians[clients] = all.Median;
            Session.Print(
                $"{clients} clients: {all.Text("0")} commits/s{(clients == 8 ? $" (aim {Aim:0})" : "")}; "
                    + $"fsyncs of each {wal + states:0.00}: Postgres {wal:0.00}, all nodes {states:0.00}"
            );
        }

        Session.Print($"64 clients have {medians[64] / medians[8]:0.0} times the rate of 8");
        return medians[8] / Aim;
    }

    private static async Task<List<(string ChunkId, CommitBody Body)>> StoreAsync(
        MetadataClient metadata,
        ChunkWriter writer,
        int count,
        CancellationToken ct
    )
    {
        var video = Guid.NewGuid();
        await metadata.CreateVideoAsync(video, "bench", count * ChunkLimits.ChunkSeconds, ct);
        string[] urls = [.. (await metadata.HealthyNodesAsync(ct)).Select(node => node.NodeUrl)];
        (string, CommitBody)[] bodies = new (string, CommitBody)[count];
        await Parallel.ForEachAsync(
            Enumerable.Range(0, count),
            new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = ct },
            async (i, token) =>
            {
                var bytes = RandomNumberGenerator.GetBytes(ChunkBytes);
                var id = ChunkNames.Chunk(video, i);
                var holders = await writer.WriteAsync(id, bytes, Placement.Choose(id, urls, urls.Length), ChunkLimits.Replicas, token);
                bodies[i] = (id, new(holders, Checksum.HexOf(bytes), bytes.Length, video, i));
            }
        );
        return [.. bodies];
    }
}
