using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Jobs;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace Bench;

/// <summary>
/// Compares the time from an upload's 201 to the first decoded frame, long before the video is READY, to one ffmpeg that encodes the first
/// segment of the same rendition from the local file.
/// </summary>
internal static class FirstFrameBench
{
    private const double AimFactor = 2;
    private const string Size = "1280x720";
    private const string Bitrate = "2M";

    /// <summary>Single pairs differ by a third, so the median of a few cannot be compared with the aim.</summary>
    private const int Pairs = 21;

    /// <summary>Runs of each length. A round uploads more than a gigabyte.</summary>
    private const int Rounds = 12;

    /// <summary>Polls take CPU time from the encoders: at 25 ms, a seventh of two cores. Raw ffmpeg is not polled.</summary>
    private static readonly TimeSpan _betweenPolls = TimeSpan.FromMilliseconds(100);

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var source = await Sources.VideoAsync(session, Size, 60, noise: 6, ct, Bitrate);
        var platform = await session.StartAsync(new(), ct);
        var jobs = (await platform.JoinAsync(ct)).GetRequiredService<JobStore>();
        await PairAsync(); // compiles code and fills caches
        List<(double Product, double Raw)> pairs = [];
        while (pairs.Count < (session.Quick ? 1 : Pairs))
        {
            pairs.Add(await PairAsync());
        }

        Figures ratios = new(pairs.Select(pair => pair.Product / pair.Raw));
        Session.Print("seconds, min / median / max");
        Session.Print($"  from the 201 to the first frame      {new Figures(pairs.Select(pair => pair.Product)).Text()}");
        Session.Print($"  raw ffmpeg, the first segment        {new Figures(pairs.Select(pair => pair.Raw)).Text()}");
        if (!session.Quick)
        {
            await CompareLengthsAsync(session, platform, jobs, source, ct);
        }

        Session.Print($"ratios of the pairs: {ratios.Text()} (aim {AimFactor})");
        return ratios.Median;

        async Task<(double Product, double Raw)> PairAsync()
        {
            var (video, seconds) = await PlayAndCancelAsync(session, platform, jobs, source, ct);
            return (seconds, await RawAsync(session, await TranscodeBench.PlanAsync(platform, video, ct), source, ct));
        }
    }

    /// <summary>Plays sources of several lengths in turn, so that a change in the machine's speed affects all of them.</summary>
    private static async Task CompareLengthsAsync(Session session, Platform platform, JobStore jobs, string minute, CancellationToken ct)
    {
        List<(int Minutes, string Source, List<double> Seconds)> lengths = [(1, minute, [])];
        foreach (var minutes in (int[])[10, 60])
        {
            lengths.Add((minutes, await Sources.VideoAsync(session, Size, minutes * 60, noise: 6, ct, Bitrate), []));
        }

        foreach (var (_, source, times) in Enumerable.Range(0, Rounds).SelectMany(round => Session.InTurn(round, lengths)))
        {
            times.Add((await PlayAndCancelAsync(session, platform, jobs, source, ct)).Seconds);
        }

        foreach (var (minutes, _, times) in lengths)
        {
            Figures ratios = new(times.Zip(lengths[0].Seconds, (seconds, ofMinute) => seconds / ofMinute));
            Session.Print($"  the first frame of {minutes, 2} min            {new Figures(times).Text()}, over 1 min {ratios.Text()}");
        }
    }

    private static async Task<(Guid Video, double Seconds)> PlayAndCancelAsync(
        Session session,
        Platform platform,
        JobStore jobs,
        string source,
        CancellationToken ct
    )
    {
        var video = await platform.UploadAsync(source, ct);
        var accepted = Stopwatch.GetTimestamp();
        await ShowFirstFrameAsync(session, platform.Http, video, "", ct);
        var seconds = Stopwatch.GetElapsedTime(accepted).TotalSeconds;
        await CancelAsync(platform, jobs, video, seconds, ct);
        return (video, seconds);
    }

    /// <summary>Cancels the job after the first frame, and waits until its encoders have ended.</summary>
    public static async Task CancelAsync(Platform platform, JobStore jobs, Guid video, double seconds, CancellationToken ct)
    {
        await PrintTasksAsync(platform, video, seconds, ct);
        await jobs.MoveAsync((await jobs.ListAsync(null, video, null, null, 1, ct)).Single().Id, JobTrigger.Cancelled, ct);
        if (!await ProcessTimes.WaitUntilQuietAsync(ct))
        {
            Session.Print("The machine is still busy, which slows the next measurement.");
        }
    }

    private static async Task PrintTasksAsync(Platform platform, Guid video, double seconds, CancellationToken ct)
    {
        var timeline = await Timeline.ReadAsync(await platform.ConnectionStringAsync("videodb", ct), video, ct);
        var tasks = timeline.Runs.Take(3).Select(run => $"{run.Kind} {run.Start:0.00} to {run.End:0.00}");
        Session.Print($"{string.Join(", ", tasks)}, first frame {seconds:0.00}");
    }

    /// <summary>Shows a video's first frame as soon as its status says that it can be played.</summary>
    /// <param name="query">Has the playback token of a private video.</param>
    public static async Task ShowFirstFrameAsync(Session session, HttpClient http, Guid video, string query, CancellationToken ct)
    {
        while (true)
        {
            var status = await http.GetFromJsonAsync<JsonElement>($"/video/{video}/status{query}", ct);
            if (status.TryGetProperty("playable", out var playlist))
            {
                await Tool.RunAsync(
                    session.Scratch,
                    [
                        .. "ffmpeg -nostdin -v error -live_start_index 0 -i".Split(' '),
                        playlist.GetString()!,
                        .. "-map 0:v:0 -frames:v 1 -f null -".Split(' '),
                    ],
                    ct
                );
                return;
            }

            if (status.GetProperty("state").GetString() is "READY" or "FAILED")
            {
                throw new InvalidOperationException($"The video could not be played early: {status}");
            }

            await Task.Delay(_betweenPolls, TimeProvider.System, ct);
        }
    }

    /// <summary>Runs ffmpeg with the product's arguments and priority, and with one thread per core.</summary>
    private static async Task<double> RawAsync(Session session, MediaPlan plan, string source, CancellationToken ct)
    {
        var first = plan.Chunks[0];
        plan = plan.For(first) with { Settings = plan.Settings with { Threads = Environment.ProcessorCount } };
        var folder = Directory.CreateDirectory(Path.Combine(session.Scratch, "raw")).FullName;
        var started = Stopwatch.GetTimestamp();
        await Tool.RunAsync(
            folder,
            [
                "nice",
                "-n",
                $"{FfmpegSandbox.DefaultNiceness}",
                "ffmpeg",
                .. ChunkArguments.Build(plan, first, source, null, coversHoles: false),
            ],
            ct
        );
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        Directory.Delete(folder, recursive: true);
        return seconds;
    }
}
