using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Npgsql;
using Testing;
using VideoPlatform.Data;

namespace Bench.Latency;

/// <summary>Compares the delay of a stream with low latency with that of MediaMTX's LL-HLS, and counts what waiting viewers cost.</summary>
internal static class LatencyBench
{
    private const string Stream = "bench-latency";

    private static readonly TimeSpan _startsWithin = TimeSpan.FromMinutes(1);

    /// <returns>The ratio of the median delays, with the defaults of hls.js.</returns>
    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        Environment.SetEnvironmentVariable("POSTGRES_OPTIONS", "-c shared_preload_libraries=pg_stat_statements");
        var platform = await session.StartAsync(new() { Workers = 1 }, ct);
        var (rtmp, hls) = (FreePorts.Tcp(), FreePorts.Tcp());
        var settings = Path.Combine(session.Scratch, "mediamtx.yml");
        await File.WriteAllTextAsync(
            settings,
            $"logLevel: error\nrtsp: false\nwebrtc: false\nsrt: false\nrtmpAddress: 127.0.0.1:{rtmp}\nhlsAddress: 127.0.0.1:{hls}\n"
                + "hlsAlwaysRemux: true\npaths:\n  peer:\n",
            ct
        );
        using var mediaMtx = Process.Start("mediamtx", [settings]);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var pushing = Task.CompletedTask;
        try
        {
            pushing = ClockedSource.PushAsync([await ProvisionAsync(platform, ct), $"rtmp://127.0.0.1:{rtmp}/peer"], ended.Token);
            await UntilAsync(platform, stream => (string?)stream["status"] == "LIVE", ct);
            var (ours, peer) = (
                new Uri(platform.Gateway, $"/stream/{Stream}/manifest"),
                new Uri($"http://127.0.0.1:{hls}/peer/index.m3u8")
            );
            var seen = await BrowserPlayers.WatchAsync(
                [
                    new("platform", ours, false),
                    new("MediaMTX", peer, false),
                    new("platform, catching up", ours, true),
                    new("MediaMTX, catching up", peer, true),
                ],
                session.Quick ? 30 : 600,
                session.Scratch,
                ct
            );
            foreach (var each in seen)
            {
                var errors = string.Join(' ', each.Errors.CountBy(error => error, StringComparer.Ordinal));
                Session.Print(
                    $"{each.Name}: median {each.Percentile(50):0.00} s, p95 {each.Percentile(95):0.00} s, {each.Stalls} stalls {errors}"
                );
            }

            var one = await StatementsAsync(platform, 1, ct);
            Session.Print($"statements of 1,000 waiting viewers over those of one: {await StatementsAsync(platform, 1000, ct) / one:0.00}");
            return seen[0].Percentile(50) / seen[1].Percentile(50);
        }
        finally
        {
            await Task.WhenAll(ended.CancelAsync(), pushing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            mediaMtx.Kill();
        }
    }

    /// <returns>The push URL.</returns>
    private static async Task<string> ProvisionAsync(Platform platform, CancellationToken ct)
    {
        platform.Http.DefaultRequestHeaders.Add("X-API-Key", (await platform.AccountAsync(ct)).ApiKey);
        var request = new
        {
            streamId = Stream,
            title = "Latency",
            startTime = $"{TimeProvider.System.GetUtcNow():s}Z",
            ingestEndpoints = new[] { new { protocol = "rtmp", url = new Uri(platform.Endpoint("ingest", "rtmp"), $"/live/{Stream}") } },
            metadata = new { latency = "low" },
        };
        (await platform.Http.PostAsJsonAsync("/streams", request, ct)).EnsureSuccessStatusCode().Dispose();
        var waiting = await UntilAsync(platform, stream => (string?)stream["workflow"]!["state"] == "AwaitLifecycleConfirmation", ct);
        return (string)waiting["ingest"]!["pushUrl"]!;
    }

    private static Task<JsonNode> UntilAsync(Platform platform, Func<JsonNode, bool> holds, CancellationToken ct) =>
        Poll.UntilAsync(
            async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, ct); // within the account's rate limit
                return (await platform.Http.GetFromJsonAsync<JsonNode>($"/streams/{Stream}", ct))!;
            },
            holds,
            _startsWithin,
            "the stream"
        );

    /// <summary>Counts Streaming.Api's statements a second, while viewers keep waiting for the next part's playlist.</summary>
    private static async Task<double> StatementsAsync(Platform platform, int viewers, CancellationToken ct)
    {
        const int Seconds = 15;
        const string Count = "select coalesce(sum(calls), 0)::float8 from pg_stat_statements where userid = 'streaming_api'::regrole";
        await using var database = NpgsqlDataSource.Create(await platform.ConnectionStringAsync("videodb", ct));
        await database.ExecuteAsync("create extension if not exists pg_stat_statements", [], ct);
        using HttpClient http = new() { BaseAddress = new(platform.Gateway, $"/stream/{Stream}/manifest/audio") };
        var (responses, hits, isOver) = (0, 0, false);
        var watching = Task.WhenAll(Enumerable.Range(0, viewers).Select(_ => WatchAsync()));
        await Task.Delay(TimeSpan.FromSeconds(5), TimeProvider.System, ct);
        var before = await database.ScalarAsync<double>(Count, [], ct);
        (responses, hits) = (0, 0);
        await Task.Delay(TimeSpan.FromSeconds(Seconds), TimeProvider.System, ct);
        var rate = (await database.ScalarAsync<double>(Count, [], ct) - before) / Seconds;
        Session.Print(
            $"{viewers} waiting: {rate:0} statements and {responses / Seconds} playlists a second, "
                + $"{100.0 * hits / responses:0} % from the gateway"
        );
        Volatile.Write(ref isOver, true);
        await watching;
        return rate;

        async Task WatchAsync()
        {
            for (var query = ""; !Volatile.Read(ref isOver); Interlocked.Increment(ref responses))
            {
                using var response = (await http.GetAsync(query, ct)).EnsureSuccessStatusCode();
                var playlist = await response.Content.ReadAsStringAsync(ct);
                var report = playlist[playlist.LastIndexOf("LAST-MSN", StringComparison.Ordinal)..].Split('=', ',');
                query = $"?_HLS_msn={report[1]}&_HLS_part={int.Parse(report[3]) + 1}";
                Interlocked.Add(ref hits, response.Headers.GetValues("X-Cache-Status").Count(status => status == "HIT"));
            }
        }
    }
}
