namespace Bench;

/// <summary>
/// Measures how 50,000 small and 3,000 full chunks (6 GB) slow down a node's PUTs and its start, compared to an empty node.
/// </summary>
internal static class HeldChunks
{
    private const int SmallBytes = 256;

    public static async Task RunAsync(Session session, HttpClient http, CancellationToken ct)
    {
        var (small, full) = session.Quick ? (1000, 20) : (50_000, 3000);
        var (folder, other) = (Folder(session, "held"), Folder(session, "empty"));
        await using (var node = await StartAsync(http, folder, ct))
        {
            ChunkTarget target = new(http, node.Address, "/chunk/");
            await target.FillAsync(small, SmallBytes, ct);
            await target.FillAsync(full, ct);
            await node.StopAsync(ct);
        }

        Session.Print(
            $"{small} chunks of {SmallBytes} bytes and {full} of 2 MiB: {Bytes(folder) / 1e9:0.0} GB in "
                + $"{Directory.GetFiles(folder).Length} files"
        );
        await MeasureStartsAsync(session, http, folder, other, ct);
        await MeasurePutsAsync(session, http, folder, other, ct);
        Directory.Delete(folder, recursive: true);
        Directory.Delete(other, recursive: true);
    }

    /// <summary>
    /// Measures the time from exec to the first 200 of /health: after SIGTERM, after SIGKILL, without cached files, and of an empty node,
    /// which shows the runtime's share.
    /// </summary>
    private static async Task MeasureStartsAsync(Session session, HttpClient http, string folder, string other, CancellationToken ct)
    {
        List<double> orderly = [],
            killed = [],
            cold = [],
            empty = [];
        for (var run = 0; run < (session.Quick ? 1 : 5); run++)
        {
            await UncachedAsync(session, folder, ct);
            await OnceAsync(folder, cold, kill: false);
            await OnceAsync(folder, orderly, kill: true);
            await OnceAsync(folder, killed, kill: false);
            await OnceAsync(other, empty, kill: false);
        }

        Session.Print(
            $"seconds from exec to the first 200 of /health: {new Figures(orderly).Text()} with them, "
                + $"{new Figures(killed).Text()} after kill -9, {new Figures(cold).Text()} not cached; {new Figures(empty).Text()} of an "
                + "empty node"
        );

        async Task OnceAsync(string of, List<double> times, bool kill)
        {
            await using var node = await StartAsync(http, of, ct);
            times.Add(node.Started.TotalSeconds);
            await (kill ? node.KillAsync() : node.StopAsync(ct));
        }
    }

    private static async Task MeasurePutsAsync(Session session, HttpClient http, string folder, string other, CancellationToken ct)
    {
        await using var held = await StartAsync(http, folder, ct);
        await using var empty = await StartAsync(http, other, ct);
        ChunkTarget full = new(http, held.Address, "/chunk/"),
            peer = new(http, empty.Address, "/chunk/");
        var seconds = session.Quick ? 1 : 3;
        await full.MeasureAsync("PUT", 8, 1, ct);
        await peer.MeasureAsync("PUT", 8, 1, ct);
        List<double> rates = [],
            peers = [];
        for (var pair = 0; pair < (session.Quick ? 2 : 10); pair++)
        {
            foreach (var (target, results) in Session.InTurn(pair, [(full, rates), (peer, peers)]))
            {
                results.Add((await target.MeasureAsync("PUT", 8, seconds, ct)).PerSecond);
            }
        }

        Session.Print(
            $"PUT 2 MiB, 8 clients, to the node with stored chunks: {new Figures(rates).Text("0")}/s, relative to the empty node "
                + $"{new Figures(rates.Zip(peers, (rate, other) => rate / other)).Text()}"
        );
    }

    private static Task<ServiceProcess> StartAsync(HttpClient http, string folder, CancellationToken ct) =>
        ServiceProcess.StartAsync(
            http,
            "Storage.Node",
            new Dictionary<string, string>(StringComparer.Ordinal) { ["DATA_DIR"] = folder },
            ct
        );

    private static string Folder(Session session, string name) => Directory.CreateDirectory(Path.Combine(session.Scratch, name)).FullName;

    private static long Bytes(string folder) => Directory.EnumerateFiles(folder).Sum(file => new FileInfo(file).Length);

    /// <summary>Removes the files from the page cache, with GNU dd's <c>nocache</c> and nothing to copy. Needs no root.</summary>
    private static async Task UncachedAsync(Session session, string folder, CancellationToken ct)
    {
        foreach (var file in Directory.EnumerateFiles(folder))
        {
            await Tool.RunAsync(session.Scratch, ["dd", $"if={file}", "iflag=nocache", "count=0"], ct);
        }
    }
}
