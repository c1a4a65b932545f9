using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Testing;

namespace Bench.Latency;

/// <param name="CatchesUp">Whether it plays faster while it is behind, as the web client does. Otherwise hls.js has its defaults.</param>
internal sealed record BrowserPlayer(string Name, Uri Url, bool CatchesUp);

/// <param name="Delays">Seconds from a frame's making to its display, twice a second.</param>
internal sealed record WatchedStream(string Name, double[] Delays, int Stalls, string[] Errors)
{
    public double Percentile(int percent) => Delays.Order().ElementAt((Delays.Length - 1) * percent / 100);
}

/// <summary>Runs players.html in Chromium.</summary>
internal static class BrowserPlayers
{
    public static async Task<WatchedStream[]> WatchAsync(BrowserPlayer[] players, int seconds, string folder, CancellationToken ct)
    {
        TaskCompletionSource<WatchedStream[]> results = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var site = WebApplication.Create(["--urls=http://127.0.0.1:0", "--Logging:LogLevel:Default=Warning"]);
        site.MapGet("/", () => Results.File(Repository.PathOf("bench/Bench/Latency/players.html"), "text/html"));
        site.MapGet("/hls.js", () =>
            Results.File(Repository.PathOf("VideoPlatform.Web/node_modules/hls.js/dist/hls.min.js"), "text/javascript")
        );
        site.MapGet("/plan", () => new { players, seconds });
        site.MapPost("/results", (WatchedStream[] seen) => results.TrySetResult(seen));
        await site.StartAsync(ct);

        const string Options = "--headless --no-sandbox --no-proxy-server --disable-gpu --disable-background-networking --log-level=3";
        using var chromium = Process.Start("chromium", [.. Options.Split(' '), $"--user-data-dir={folder}/chromium", site.Urls.Single()]);
        try
        {
            return await results.Task.WaitAsync(TimeSpan.FromSeconds(seconds + 120), TimeProvider.System, ct);
        }
        finally
        {
            chromium.Kill(entireProcessTree: true);
        }
    }
}
