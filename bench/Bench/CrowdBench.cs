using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Http.Json;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Database;
using Microsoft.Extensions.DependencyInjection;

namespace Bench;

/// <summary>
/// Holds 5,000 status streams open, through the gateway to one replica, while 2,000 viewers play a video straight from one replica and save
/// their progress. Any failed request ends the run. The ratio is the slowest segment's time over its duration: above 1, a player stalls.
/// </summary>
internal static class CrowdBench
{
    private const int Videos = 100;

    /// <summary>The viewers share them, because each takes two password hashes.</summary>
    private const int Accounts = 50;

    /// <summary>A player saves its progress every 30 s.</summary>
    private const int SegmentsPerReport = 5;

    private static readonly TimeSpan _segment = TimeSpan.FromSeconds(6);

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var (sockets, viewers) = session.Quick ? (500, 200) : (5000, 2000);
        var source = await Sources.VideoAsync(session, "854x480", 36, noise: 6, ct);
        var platform = await session.StartAsync(new(UploadSettings: PlatformOptions.Unlimited, ApiReplicas: 1), ct);
        var played = await platform.UploadAsync(source, ct);
        await StatusClient.ReadyAsync(platform.Gateway, played, ct);
        await platform.StopWorkersAsync(ct); // they would claim the other videos' tasks
        var services = await platform.JoinAsync(ct);
        var videos = await Task.WhenAll(Enumerable.Range(0, Videos).Select(_ => StatusBench.UploadedAsync(services, ct)));
        List<Account> accounts = [];
        while (accounts.Count < Accounts)
        {
            accounts.Add(await platform.AccountAsync(ct));
        }

        var memory = MemoryWatch.Start([platform.Pid("upload-api-1"), platform.Pid("streaming-api-1")], ct);

        var started = Stopwatch.GetTimestamp();
        var clients = new StatusClient[sockets];
        ParallelOptions opening = new() { MaxDegreeOfParallelism = 64, CancellationToken = ct };
        await Parallel.ForAsync(0, sockets, opening, async (i, token) =>
        {
            clients[i] = await StatusClient.OpenAsync(platform.Gateway, videos[i % Videos], token);
            await clients[i].NextAsync(token); // the snapshot
        });
        Session.Print($"{sockets} status streams opened in {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");

        Task<(string State, long At)>[] messages = [.. clients.Select(client => client.NextAsync(ct))];
        Uri playlist = new(platform.Endpoint("streaming-api-1"), $"/stream/{played}/manifest/480p");
        ConcurrentBag<(double Seconds, long Bytes)> segments = [];
        var playing = Task.WhenAll(Enumerable.Range(0, viewers).Select(i => PlayAsync(playlist, _segment * i / viewers, segments, ct)));
        Uri progress = new(platform.Gateway, $"/api/v1/progress/{played}");
        var saving = Task.WhenAll(
            Enumerable
                .Range(0, viewers)
                .Select(i => SaveAsync(progress, accounts[i % Accounts], _segment * SegmentsPerReport * i / viewers, ct))
        );
        List<long> commits = [];
        using PeriodicTimer timer = new(TimeSpan.FromMilliseconds(300));
        foreach (var video in videos)
        {
            await timer.WaitForNextTickAsync(ct);
            commits.Add(await StatusBench.MoveAsync(services.GetRequiredService<LifecycleDatabase>(), video, VideoTrigger.WorkClaimed, ct));
        }

        await playing;
        var received = await Task.WhenAll(messages);
        Array.ForEach(clients, client => client.Dispose());
        Figures delays = new(received.Select((message, i) => Stopwatch.GetElapsedTime(commits[i % Videos], message.At).TotalMilliseconds));
        Figures loads = new(segments.Select(segment => segment.Seconds * 1000));
        Session.Print($"{received.Length} messages, from the commit: p50 {delays.Median:0}, p99 {delays.Percentile(99):0} ms");
        Session.Print(
            $"{viewers} viewers, {segments.Count} segments of {segments.Average(segment => segment.Bytes) / 1e6:0.00} MB: "
                + $"p50 {loads.Median:0}, p99 {loads.Percentile(99):0}, max {loads.Max:0} ms"
        );
        Figures saves = new(await saving);
        Session.Print($"{viewers} reports of progress: p50 {saves.Median:0}, p99 {saves.Percentile(99):0} ms");
        var peaks = await memory.StopAsync();
        Session.Print($"most memory: Upload.Api {peaks[0].Peak >> 20} MiB, Streaming.Api {peaks[1].Peak >> 20} MiB");
        return loads.Max / _segment.TotalMilliseconds;
    }

    /// <returns>The milliseconds that the report took.</returns>
    private static async Task<double> SaveAsync(Uri progress, Account viewer, TimeSpan after, CancellationToken ct)
    {
        await Task.Delay(after, TimeProvider.System, ct);
        using HttpClient http = new() { DefaultRequestHeaders = { Authorization = new("Bearer", viewer.Token) } };
        var (position, started) = (after.TotalSeconds, Stopwatch.GetTimestamp());
        var played = new[] { new { start = 0, end = position } };
        using var response = await http.PostAsJsonAsync(
            progress,
            new
            {
                position,
                duration = 36,
                played,
            },
            ct
        );
        response.EnsureSuccessStatusCode();
        return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
    }

    /// <summary>Loads the segments of a playlist in real time, over a connection of its own.</summary>
    private static async Task PlayAsync(Uri playlist, TimeSpan after, ConcurrentBag<(double, long)> loads, CancellationToken ct)
    {
        await Task.Delay(after, TimeProvider.System, ct);
        using HttpClient http = new();
        using PeriodicTimer timer = new(_segment);
        foreach (var line in (await http.GetStringAsync(playlist, ct)).Split('\n').Where(line => line is ['.', ..]))
        {
            var started = Stopwatch.GetTimestamp();
            using var answer = await http.GetAsync(new Uri(playlist, line), HttpCompletionOption.ResponseHeadersRead, ct);
            await answer.EnsureSuccessStatusCode().Content.CopyToAsync(Stream.Null, ct);
            loads.Add((Stopwatch.GetElapsedTime(started).TotalSeconds, answer.Content.Headers.ContentLength!.Value));
            await timer.WaitForNextTickAsync(ct);
        }
    }
}
