using System.Diagnostics;

namespace Bench;

/// <summary>
/// Measures requests of 16 clients for a cached segment, through the gateway and directly to a replica. The peer is nginx with the same
/// file.
/// </summary>
internal static class SegmentsBench
{
    private const int Clients = 16;
    private const double WantedBytes = 1.5e6;

    /// <summary>A player waits for seconds. This is enough for a replica to read ahead.</summary>
    private static readonly TimeSpan _betweenSegments = TimeSpan.FromMilliseconds(200);

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        // The last segment of 720p at its maximum rate has about 1.5 MB.
        var source = await Sources.VideoAsync(session, "1280x720", session.Quick ? 10 : 40, noise: 40, ct);
        var files = Directory.CreateDirectory(Path.Combine(session.Scratch, "peer")).FullName;
        var platform = await session.StartAsync(new(PeerFiles: files), ct);
        var video = await platform.UploadAsync(source, ct);
        await StatusClient.ReadyAsync(platform.Gateway, video, ct);

        var cold = await ColdAsync(platform, video, ct);
        var (path, bytes) = cold.OrderBy(each => Math.Abs(each.Bytes - WantedBytes)).Select(each => (each.Path, each.Bytes)).First();
        Session.Print($"first reads, {cold.Min(each => each.Bytes) / 1e6:0.00} to {cold.Max(each => each.Bytes) / 1e6:0.00} MB");
        foreach (var reads in cold.GroupBy(each => each.Path.EndsWith("-00000.m4s", StringComparison.Ordinal)))
        {
            Figures delays = new(reads.Select(each => each.Milliseconds));
            Session.Print($"  {reads.Count()} {(reads.Key ? "that begin a track" : "later ones, read ahead")}: {delays.Text("0.0")} ms");
        }

        Session.Print($"warm: a segment of {bytes / 1e6:0.00} MB, {Clients} clients (wrk, on the same {Environment.ProcessorCount} cores)");

        await File.WriteAllBytesAsync(Path.Combine(files, "segment.m4s"), await platform.Http.GetByteArrayAsync(path, ct), ct);
        Dictionary<string, Uri> targets = new(StringComparer.Ordinal)
        {
            ["nginx"] = new(platform.Endpoint("peer"), "/segment.m4s"),
            ["gateway"] = new(platform.Gateway, path),
            ["replica"] = new(platform.Endpoint("streaming-api-1"), path),
        };
        var comparison = await Comparison.RunAsync(session, targets, most: 15, seconds: 2, (target, seconds) =>
            Load.RunAsync(session, target, Clients, seconds, ct)
        );
        comparison.Print();
        var gateway = comparison.Ratio("gateway", "nginx");
        Session.Print($"replica over nginx: {comparison.Ratio("replica", "nginx").Text()}");
        Session.Print($"gateway over nginx: {gateway.Text()} (aim 0.95)");
        return gateway.Median;
    }

    /// <summary>Reads every segment once, before the gateway or a replica has cached it.</summary>
    internal static async Task<IReadOnlyList<(string Path, long Bytes, double Milliseconds)>> ColdAsync(
        Platform platform,
        Guid video,
        CancellationToken ct
    )
    {
        List<(string, long, double)> reads = [];
        var manifest = await platform.Http.GetStringAsync($"/stream/{video}/manifest", ct);
        foreach (
            var media in manifest
                .Split('\n')
                .Where(line => line.StartsWith("manifest/", StringComparison.Ordinal))
                .Distinct(StringComparer.Ordinal)
        )
        {
            var playlist = await platform.Http.GetStringAsync($"/stream/{video}/{media}", ct);
            var init = playlist.Split('"').First(part => part.EndsWith("init.mp4", StringComparison.Ordinal));
            await platform.Http.GetByteArrayAsync($"/stream/{video}/{init[3..]}", ct);
            foreach (var line in playlist.Split('\n').Where(line => line.StartsWith("../segment/", StringComparison.Ordinal)))
            {
                var path = $"/stream/{video}/{line[3..]}";
                await Task.Delay(_betweenSegments, TimeProvider.System, ct);
                var started = Stopwatch.GetTimestamp();
                var content = await platform.Http.GetByteArrayAsync(path, ct);
                reads.Add((path, content.Length, Stopwatch.GetElapsedTime(started).TotalMilliseconds));
            }
        }

        return reads;
    }
}
