using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Lifecycle.Store.Videos;
using Microsoft.Extensions.DependencyInjection;

namespace Bench;

/// <summary>
/// Compares the wait for a frame at 90 % of a new upload with the wait for its first frame. Both count from the upload's 201: the viewer
/// seeks as soon as the first frame is decoded, while all slots are busy.
/// </summary>
internal static class SeekBench
{
    private const int Rounds = 3;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var film = Environment.GetEnvironmentVariable("SEEK_CLIP") ?? await Sources.VideoAsync(session, "854x480", 24, noise: 6, ct, "1M");
        var platform = await session.StartAsync(new(ApiReplicas: 1) { IsMinimal = true, Ladder = [] }, ct);
        var videos = (await platform.JoinAsync(ct)).GetRequiredService<VideoStore>();
        List<double> medians = [];
        foreach (var minutes in (int[])[5, 60])
        {
            var source = Path.Combine(session.Scratch, $"{minutes}.mp4");
            await Tool.RunAsync(
                session.Scratch,
                [.. "ffmpeg -nostdin -v error -stream_loop -1 -i".Split(' '), film, "-t", $"{minutes * 60}", "-c", "copy", source],
                ct
            );
            List<double> ratios = [];
            for (var round = medians.Count == 0 ? -1 : 0; round < (session.Quick ? 1 : Rounds); round++)
            {
                var video = await platform.UploadAsync(source, ct);
                var (first, late) = await WatchAsync(session, platform.Http, video, 0.9 * minutes * 60, ct);
                Session.Print(
                    $"{minutes, 2} min: first frame after {first:0.00} s, 90 % after {late:0.00} s{(round < 0 ? " (warm-up)" : "")}"
                );
                ratios.AddRange(round < 0 ? [] : [late / first]);
                await videos.DeleteAsync(video, ct);
                if (!await ProcessTimes.WaitUntilQuietAsync(ct))
                {
                    Session.Print("The machine is still busy, which slows the next measurement.");
                }
            }

            Figures figures = new(ratios);
            Session.Print($"{minutes, 2} min: ratios {figures.Text()} (aim 3)");
            medians.Add(figures.Median);
        }

        return medians.Max();
    }

    private static async Task<(double First, double Late)> WatchAsync(
        Session session,
        HttpClient http,
        Guid video,
        double second,
        CancellationToken ct
    )
    {
        var accepted = Stopwatch.GetTimestamp();
        var manifest = await ManifestAsync(http, video, ct);
        var lines = (await http.GetStringAsync(manifest, ct)).Split('\n');
        Uri[] playlists =
        [
            new(manifest, lines.First(line => line is [not '#', ..])),
            new(manifest, UriOf(lines, "#EXT-X-MEDIA:TYPE=AUDIO")),
        ];
        return (await ShowAsync(0), await ShowAsync(second));

        async Task<double> ShowAsync(double at)
        {
            await Task.WhenAll(
                playlists.Select(
                    async (playlist, i) =>
                        await File.WriteAllBytesAsync(
                            Path.Combine(session.Scratch, $"track-{i}"),
                            await LoadAsync(http, playlist, at, ct),
                            ct
                        )
                )
            );
            await Tool.RunAsync(
                session.Scratch,
                [.. "ffmpeg -nostdin -v error -xerror -i track-0 -i track-1 -map 0:v -map 1:a -frames 1 -f null -".Split(' ')],
                ct
            );
            return Stopwatch.GetElapsedTime(accepted).TotalSeconds;
        }
    }

    private static async Task<Uri> ManifestAsync(HttpClient http, Guid video, CancellationToken ct)
    {
        while (true)
        {
            var status = await http.GetFromJsonAsync<JsonElement>($"/video/{video}/status", ct);
            if (status.TryGetProperty("seekable", out var address))
            {
                return new(address.GetString()!);
            }

            if (status.GetProperty("state").GetString() is "READY" or "FAILED")
            {
                throw new InvalidOperationException($"The video was never seekable: {status}");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, ct);
        }
    }

    /// <summary>Loads a track's initialization segment, and then the segment at a time.</summary>
    private static async Task<byte[]> LoadAsync(HttpClient http, Uri playlist, double second, CancellationToken ct)
    {
        const string Duration = "#EXTINF:";
        var lines = (await http.GetStringAsync(playlist, ct)).Split('\n');
        var next = 0;
        for (var end = 0.0; end <= second; next++)
        {
            end += lines[next].Split(Duration) is [_, var seconds] ? double.Parse(seconds.TrimEnd(','), CultureInfo.InvariantCulture) : 0;
        }

        return [.. await GetAsync(UriOf(lines, "#EXT-X-MAP")), .. await GetAsync(lines[next])];

        async Task<byte[]> GetAsync(string address)
        {
            while (true)
            {
                using var response = await http.GetAsync(new Uri(playlist, address), ct);
                if (response.StatusCode != HttpStatusCode.GatewayTimeout)
                {
                    return await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync(ct);
                }
            }
        }
    }

    private static string UriOf(string[] lines, string tag) =>
        lines.First(line => line.StartsWith(tag, StringComparison.Ordinal)).Split("URI=\"")[1].Split('"')[0];
}
