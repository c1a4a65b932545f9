using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using Bench.Lectures;
using Bench.Quality;
using Lifecycle.Store.Jobs;
using Microsoft.Extensions.DependencyInjection;

namespace Bench;

/// <summary>Sends recordings with tus as a browser does, and measures from the last PATCH to the first decoded frame.</summary>
internal static class RecordingBench
{
    private const double AimSeconds = 5;

    /// <summary>The recording's last seconds, which are sent one by one. The others are sent together, to save time.</summary>
    private const int SingleSeconds = 60;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var minute = await LectureClips.BrowserMinuteAsync(session, ct);
        (int Minutes, string Path)[] sources = [(1, await LoopAsync(1)), (20, await LoopAsync(20))];
        var platform = await session.StartAsync(new() { IsMinimal = true }, ct);
        var jobs = (await platform.JoinAsync(ct)).GetRequiredService<JobStore>();
        var account = await platform.AccountAsync(ct);
        using HttpClient http = new() { BaseAddress = platform.Gateway };
        http.DefaultRequestHeaders.Add("X-API-Key", account.ApiKey);
        http.DefaultRequestHeaders.Add("Tus-Resumable", "1.0.0");
        await MeasureAsync(sources[0]); // compiles code and fills caches
        List<(int Minutes, double Seconds)> runs = [];
        foreach (var source in Enumerable.Range(0, session.Quick ? 1 : 5).SelectMany(round => Session.InTurn(round, sources)))
        {
            runs.Add((source.Minutes, await MeasureAsync(source)));
        }

        var figures = runs.GroupBy(run => run.Minutes, run => run.Seconds).Select(each => (each.Key, Seconds: new Figures(each))).ToList();
        Session.Print($"seconds from Stop to the first frame, min / median / max (aim {AimSeconds})");
        figures.ForEach(each => Session.Print($"  {each.Key, 2} min  {each.Seconds.Text()}"));
        return figures.Max(each => each.Seconds.Median) / AimSeconds;

        // Like a browser's file, it has no cues and no duration.
        async Task<string> LoopAsync(int minutes)
        {
            var path = Path.Combine(session.Scratch, $"recording-{minutes}.webm");
            string[] arguments = ["-stream_loop", $"{minutes - 1}", "-i", minute, .. "-c copy -live 1 -f matroska".Split(' '), path];
            await Tool.RunAsync(session.Scratch, [.. QualityMeter.Ffmpeg, .. arguments], ct);
            return path;
        }

        async Task<double> MeasureAsync((int Minutes, string Path) source)
        {
            var (video, stopped) = await RecordAsync(http, await File.ReadAllBytesAsync(source.Path, ct), 60 * source.Minutes, ct);
            using var issued = await http.PostAsJsonAsync($"/api/v1/videos/{video}/playback-tokens", new { }, ct);
            var token = (await issued.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(ct)).GetProperty("token");
            await FirstFrameBench.ShowFirstFrameAsync(session, platform.Http, video, $"?token={token}", ct);
            var seconds = Stopwatch.GetElapsedTime(stopped).TotalSeconds;
            await FirstFrameBench.CancelAsync(platform, jobs, video, seconds, ct);
            return seconds;
        }
    }

    /// <returns>The video, and the timestamp at which the last PATCH began.</returns>
    private static async Task<(Guid Video, long Stopped)> RecordAsync(HttpClient http, byte[] file, int seconds, CancellationToken ct)
    {
        using HttpRequestMessage creation = new(HttpMethod.Post, "/files")
        {
            Headers = { { "Upload-Defer-Length", "1" }, { "Upload-Metadata", "recording" } },
        };
        using var created = (await http.SendAsync(creation, ct)).EnsureSuccessStatusCode();
        List<double> times = [];
        var (offset, started) = (0, 0L);
        for (var second = Math.Max(1, seconds - SingleSeconds); second <= seconds; second++)
        {
            var end = (int)((long)file.Length * second / seconds);
            using HttpRequestMessage patch = new(HttpMethod.Patch, created.Headers.Location)
            {
                Headers = { { "Upload-Offset", $"{offset}" } },
                Content = new ByteArrayContent(file, offset, end - offset)
                {
                    Headers = { ContentType = new("application/offset+octet-stream") },
                },
            };
            if (second == seconds)
            {
                patch.Headers.Add("Upload-Length", $"{end}");
            }

            (offset, started) = (end, Stopwatch.GetTimestamp());
            (await http.SendAsync(patch, ct)).EnsureSuccessStatusCode().Dispose();
            times.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        Session.Print($"{file.Length >> 20} MiB; a second's PATCH in ms {new Figures(times[1..^1]).Text()}, the last {times[^1]:0}");
        return (Guid.Parse(created.Headers.GetValues("X-Video-Id").Single()), started);
    }
}
