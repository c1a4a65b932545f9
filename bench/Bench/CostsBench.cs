using System.Diagnostics;
using Npgsql;
using VideoPlatform.Data;

namespace Bench;

/// <summary>Counts the CPU time, statements and bytes of an upload and of playback, for docs/administering/sizing.md.</summary>
internal static class CostsBench
{
    private static readonly string[] _resources =
    [
        "processing-worker-1",
        "processing-worker-2",
        "upload-api-1",
        "streaming-api-1",
        "gateway",
        "postgres",
        "minio",
    ];

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var (seconds, requests) = session.Quick ? (6, 100) : (12, 2000);
        var source = await Sources.VideoAsync(session, "1920x1080", seconds, noise: 6, ct);
        Environment.SetEnvironmentVariable("POSTGRES_OPTIONS", "-c shared_preload_libraries=pg_stat_statements");
        var platform = await session.StartAsync(new(ApiReplicas: 1) { IsMinimal = true, Ladder = [] }, ct);
        await using var database = NpgsqlDataSource.Create(await platform.ConnectionStringAsync("videodb", ct));
        await database.ExecuteAsync("create extension pg_stat_statements", [], ct);

        Transcoding run = null!;
        await CountAsync("one upload, to READY", async () => run = await Transcoding.RunAsync(platform, source, ct));
        var segments = await SegmentsBench.ColdAsync(platform, run.Video, ct);
        Session.Print(
            $"  {run.Timeline.Runs.Count} tasks; {segments.Count} video segments of {segments.Sum(each => each.Bytes) / 1e6:0.0} MB"
        );

        var (path, bytes, _) = segments.Last(each => each.Path.Contains("720p", StringComparison.Ordinal));
        foreach (var server in (string[])["gateway", "streaming-api-1"])
        {
            Uri url = new(platform.Endpoint(server), path);
            await CountAsync($"{requests} cached segments of {bytes / 1e6:0.00} MB from {server}", () =>
                Parallel.ForAsync(0, requests, ct, async (_, stop) =>
                {
                    await using var body = await platform.Http.GetStreamAsync(url, stop);
                    await body.CopyToAsync(Stream.Null, stop);
                })
            );
        }

        return run.Cpu.Total / seconds;

        async Task CountAsync(string what, Func<Task> work)
        {
            await database.ExecuteAsync("select pg_stat_statements_reset()", [], ct);
            var (before, began) = (Spent(), Stopwatch.GetTimestamp());
            await work();
            Session.Print($"{what}: {Stopwatch.GetElapsedTime(began).TotalSeconds:0.0} s");
            Session.Print($"  CPU seconds: {string.Join(", ", Spent().Select((after, i) => $"{_resources[i]} {after - before[i]:0.00}"))}");
            var statements = await database.ListAsync(
                "select userid::regrole::text || ' ' || sum(calls) from pg_stat_statements group by userid order by 1",
                [],
                row => row.GetString(0),
                ct
            );
            Session.Print($"  statements: {string.Join(", ", statements)}");
        }

        double[] Spent() => Array.ConvertAll(_resources, name => ProcessTimes.TreeSeconds(platform.Pid(name)));
    }
}
