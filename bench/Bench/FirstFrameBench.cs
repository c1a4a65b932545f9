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

    private static readonly TimeSpan _betweenPolls = TimeSpan.FromMilliseconds(25); // the gateway limits requests

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var source = await Sources.VideoAsync(session, Size, 60, noise: 6, ct, Bitrate);
        var platform = await session.StartAsync(new(), ct);
        var jobs = (await platform.JoinAsync(ct)).GetRequiredService<JobStore>();
        await PairAsync(); // compiles code and fills caches
        List<double> products = [],
            raws = [],
            ready = [];
        while (products.Count < (session.Quick ? 1 : 3))
        {
            var (product, raw, whole) = await PairAsync();
            products.Add(product);
            raws.Add(raw);
            ready.Add(whole);
        }

        Session.Print("seconds, min / median / max");
        Session.Print($"  from the 201 to the first frame      {new Figures(products).Text()}");
        Session.Print($"  raw ffmpeg, the first segment        {new Figures(raws).Text()}");
        Session.Print($"  from the 201 to READY                {new Figures(ready).Text()}");
        foreach (var minutes in session.Quick ? [] : (int[])[10, 60])
        {
            source = await Sources.VideoAsync(session, Size, minutes * 60, noise: 6, ct, Bitrate);
            var (video, seconds, _) = await PlayAsync(session, platform, source, ct);
            await PrintTasksAsync(video, seconds);
            Session.Print($"  the first frame of {minutes} minutes          {seconds:0.00}");
            var job = (await jobs.ListAsync(null, video, null, null, 1, ct)).Single();
            await jobs.MoveAsync(job.Id, JobTrigger.Cancelled, ct);
        }

        Session.Print($"The ratio is the median of the pairs'; the aim is {AimFactor}.");
        return new Figures(products.Zip(raws, (product, raw) => product / raw)).Median;

        async Task<(double Product, double Raw, double Ready)> PairAsync()
        {
            var (video, seconds, accepted) = await PlayAsync(session, platform, source, ct);
            var whole = Stopwatch.GetElapsedTime(accepted, await StatusClient.ReadyAsync(platform.Gateway, video, ct)).TotalSeconds;
            await PrintTasksAsync(video, seconds);
            return (seconds, await RawAsync(session, await TranscodeBench.PlanAsync(platform, video, ct), source, ct), whole);
        }

        async Task PrintTasksAsync(Guid video, double seconds)
        {
            var timeline = await Timeline.ReadAsync(await platform.ConnectionStringAsync("videodb", ct), video, ct);
            var tasks = timeline.Runs.Take(3).Select(run => $"{run.Kind} {run.Start:0.00} to {run.End:0.00}");
            Session.Print($"{string.Join(", ", tasks)}, first frame {seconds:0.00}");
        }
    }

    /// <summary>Compares the time from POST to READY with an opening to the time without, on two platforms that run all the time.</summary>
    public static async Task<double> OpeningAsync(Session session, CancellationToken ct)
    {
        var source = await Sources.VideoAsync(session, Size, 60, noise: 6, ct, Bitrate);
        var with = await session.StartAsync(new(), ct);
        var without = await session.StartAsync(new(HasOpening: false), ct);
        await Task.WhenAll(Transcoding.WarmUpAsync(with, session, ct), Transcoding.WarmUpAsync(without, session, ct));
        List<double> ratios = [];
        while (ratios.Count < (session.Quick ? 1 : 5))
        {
            Dictionary<Platform, double> seconds = [];
            foreach (var platform in ratios.Count % 2 == 0 ? [with, without] : (Platform[])[without, with])
            {
                seconds[platform] = (await Transcoding.RunAsync(platform, source, ct)).WallSeconds;
            }

            ratios.Add(seconds[with] / seconds[without]);
            Session.Print($"pair {ratios.Count}: with an opening {seconds[with]:0.0} s, without {seconds[without]:0.0} s");
        }

        return new Figures(ratios).Median;
    }

    /// <summary>Uploads a video and shows its first frame as soon as its status says that it can be played.</summary>
    private static async Task<(Guid Video, double Seconds, long Accepted)> PlayAsync(
        Session session,
        Platform platform,
        string source,
        CancellationToken ct
    )
    {
        var video = await platform.UploadAsync(source, ct);
        var accepted = Stopwatch.GetTimestamp();
        while (true)
        {
            var status = await platform.Http.GetFromJsonAsync<JsonElement>($"/video/{video}/status", ct);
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
                return (video, Stopwatch.GetElapsedTime(accepted).TotalSeconds, accepted);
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
