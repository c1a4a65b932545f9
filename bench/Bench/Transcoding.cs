using System.Diagnostics;

namespace Bench;

/// <summary>One video from POST to READY, as seen by its client.</summary>
/// <param name="Posted">When the client began, by the same clock as the database's.</param>
/// <param name="WallSeconds">From the POST to the message READY.</param>
/// <param name="Cpu">Of the workers, and of ffmpeg as their children.</param>
public sealed record Transcoding(Guid Video, DateTime Posted, double WallSeconds, Cpu Cpu, Timeline Timeline)
{
    /// <summary>From the first byte to the transaction that creates the job.</summary>
    public double UploadSeconds => (Timeline.JobMade - Posted).TotalSeconds;

    /// <summary>From the transaction that ends the last task to its message at the client.</summary>
    public double NotificationSeconds => WallSeconds - UploadSeconds - Timeline.Finalize.End;

    public static async Task<Transcoding> RunAsync(Platform platform, string source, CancellationToken ct)
    {
        Cpu Spent() => platform.Workers.Aggregate(new Cpu(0, 0), (sum, worker) => sum + ProcessTimes.CpuSeconds(platform.Pid(worker)));
        var cpu = Spent();
        var posted = TimeProvider.System.GetUtcNow().UtcDateTime;
        var started = Stopwatch.GetTimestamp();
        var video = await platform.UploadAsync(source, ct);
        var ready = await StatusClient.ReadyAsync(platform.Gateway, video, ct);
        var timeline = await Timeline.ReadAsync(await platform.ConnectionStringAsync("videodb", ct), video, ct);
        return new(video, posted, Stopwatch.GetElapsedTime(started, ready).TotalSeconds, Spent() - cpu, timeline);
    }

    /// <summary>Processes a video on two platforms in turn. Both run all the time; the one that is not measured is idle.</summary>
    public static async Task<(List<Transcoding> First, List<Transcoding> Second)> CompareAsync(
        Session session,
        PlatformOptions first,
        PlatformOptions second,
        string source,
        int pairs,
        CancellationToken ct
    )
    {
        Platform[] platforms = [await session.StartAsync(first, ct), await session.StartAsync(second, ct)];
        await Task.WhenAll(platforms.Select(platform => WarmUpAsync(platform, session, ct)));
        List<Transcoding>[] runs =
        [
            [],
            [],
        ];
        for (var pair = 0; pair < (session.Quick ? 1 : pairs); pair++)
        {
            foreach (var side in Session.InTurn(pair, [0, 1]))
            {
                runs[side].Add(await RunAsync(platforms[side], source, ct));
            }

            Session.Print($"pair {pair + 1}: {runs[0][^1].WallSeconds:0.0} s beside {runs[1][^1].WallSeconds:0.0} s");
        }

        return (runs[0], runs[1]);
    }

    /// <summary>Returns the median of the pairs' ratios of the time to READY.</summary>
    public static double Ratio(List<Transcoding> runs, List<Transcoding> peers) =>
        new Figures(runs.Zip(peers, (run, peer) => run.WallSeconds / peer.WallSeconds)).Median;

    /// <summary>Processes a short video, to compile code and fill caches.</summary>
    public static Task WarmUpAsync(Platform platform, Session session, CancellationToken ct) =>
        RunAsync(platform, Path.Combine(session.Scratch, Sources.Piece), ct);
}
