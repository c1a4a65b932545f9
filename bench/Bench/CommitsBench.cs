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
    private const double Scale = 500;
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
        var count = session.Quick ? 200 : 2000;
        var runs = session.Quick ? 2 : 5;
        var database = await platform.ConnectionStringAsync("storagedb", ct);
        string[] folders = [.. Enumerable.Range(1, Nodes).Select(i => platform.Environment($"storage-node-{i}", "STATE_DIRECTORY"))];

        // Code that runs once per batch needs many batches before it is compiled again.
        Session.Print($"just started: {await RateAsync(64, count):0} commits/s at 64 clients, then {await RateAsync(8, 3 * count):0} at 8");
        List<(double Few, double Many)> pairs = [];
        while (pairs.Count < runs)
        {
            pairs.Add((await RateAsync(8, count), await RateAsync(64, 2 * count)));
        }

        Figures few = new(pairs.Select(pair => pair.Few));
        Session.Print($"8 clients: {few.Text("0")} commits/s");
        Session.Print($"64 clients: {new Figures(pairs.Select(pair => pair.Many)).Text("0")} commits/s");
        Session.Print($"64 clients have {new Figures(pairs.Select(pair => pair.Many / pair.Few)).Text()} times the rate of 8");

        var before = await Fsyncs.CountAsync(database, folders, ct);
        foreach (var (clients, commits) in ((int, int)[])[(64, 2 * count), (8, 2 * count), (1, count / 2)])
        {
            var rate = await RateAsync(clients, commits);
            var after = await Fsyncs.CountAsync(database, folders, ct);
            var (wal, states) = ((double)(after.Wal - before.Wal) / commits, (double)(after.Nodes - before.Nodes) / commits);
            before = after;
            Session.Print(
                $"{clients} clients, {rate:0} commits/s: fsyncs of each {wal + states:0.00}, Postgres {wal:0.00}, nodes {states:0.00}"
            );
        }

        return few.Median / Scale;

        async Task<double> RateAsync(int clients, int commits)
        {
            var bodies = await StoreAsync(metadata, writer, commits, ct);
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
            return commits / Stopwatch.GetElapsedTime(began).TotalSeconds;
        }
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
