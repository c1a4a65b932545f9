using System.Collections.Concurrent;
using System.Data.Common;
using Testing;

namespace Bench;

/// <summary>Measures how one video spreads over four workers: the bytes that they read, and their speed compared to one worker.</summary>
internal sealed class ScaleBench(Platform platform, IEnumerable<TcpProxy> proxies)
{
    private const int Workers = 4;
    private const double Cores = 0.25;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        if (!Environment.IsPrivilegedProcess)
        {
            throw new InvalidOperationException("This benchmark needs root, to limit each worker by a control group.");
        }

        var (byFrame, byHalfSecond) = await SourcesAsync(session, ct);
        ConcurrentBag<TcpProxy> proxies = [];
        try
        {
            PlatformOptions options = new(ApiReplicas: 1)
            {
                Workers = Workers,
                IsMinimal = true,
                WorkerStorage = ThroughProxy,
            };
            var platform = await session.StartAsync(options, ct);
            var ratio = await new ScaleBench(platform, proxies).CompareAsync(byFrame, byHalfSecond, ct);
            await session.EndAsync(platform);
            return ratio;
        }
        finally
        {
            await Task.WhenAll(proxies.Select(proxy => proxy.DisposeAsync().AsTask()));
        }

        string ThroughProxy(string connection)
        {
            Uri store = new((string)new DbConnectionStringBuilder { ConnectionString = connection }["Endpoint"]);
            TcpProxy proxy = new(store.Host, store.Port);
            proxies.Add(proxy);
            return connection.Replace(store.Authority, $"127.0.0.1:{proxy.Port}", StringComparison.Ordinal);
        }
    }

    private async Task<double> CompareAsync(string byFrame, string byHalfSecond, CancellationToken ct)
    {
        // A worker that has been idle for 5 s measures its capacity for live streams once. Within a limit, that takes half of its CPU time.
        await Task.Delay(TimeSpan.FromSeconds(6), TimeProvider.System, ct);
        await ProcessTimes.WaitUntilQuietAsync(ct);
        await MeasureAsync("four workers without a limit, audio after every frame", byFrame, ct); // also compiles their code
        List<CpuLimit> limits = [];
        try
        {
            foreach (var worker in platform.Workers)
            {
                limits.Add(new(platform.Pid(worker), Cores));
            }

            var four = await MeasureAsync("four limited workers, audio every 0.5 s", byHalfSecond, ct);
            await Task.WhenAll(platform.Workers.Skip(1).Select(worker => platform.StopAsync(worker, ct)));
            return await MeasureAsync("one limited worker, audio every 0.5 s", byHalfSecond, ct) / four;
        }
        finally
        {
            limits.ForEach(limit => limit.Dispose());
        }
    }

    /// <returns>The seconds from the end of the upload to READY.</returns>
    private async Task<double> MeasureAsync(string what, string source, CancellationToken ct)
    {
        var before = proxies.Sum(proxy => proxy.ResponseBytes);
        var video = await platform.UploadAsync(source, ct);
        await StatusClient.ReadyAsync(platform.Gateway, video, ct);
        var read = (double)(proxies.Sum(proxy => proxy.ResponseBytes) - before) / new FileInfo(source).Length;
        var timeline = await Timeline.ReadAsync(await platform.ConnectionStringAsync("videodb", ct), video, ct);
        Session.Print($"{what}: {timeline.Finalize.End:0.0} s; read {read:0.00} times the source (aim 1.5)");
        Session.Print(
            $"  plan {timeline.Plan.Seconds:0.0} s, chunks and audio {timeline.PartsEnd - timeline.PartsStart:0.0} s "
                + $"(audio {timeline.AudioSeconds:0.0} s), finalize {timeline.Finalize.Seconds:0.0} s; "
                + $"tasks per worker: {string.Join(", ", timeline.Runs.CountBy(run => run.Worker).Select(each => each.Value))}"
        );
        return timeline.Finalize.End;
    }

    /// <summary>Makes one video in two interleavings. Small frames with filler have a usual bit rate, and are cheap to encode.</summary>
    private static async Task<(string ByFrame, string ByHalfSecond)> SourcesAsync(Session session, CancellationToken ct)
    {
        var seconds = session.Quick ? 72 : 240;
        string[] commands =
        [
            "-f lavfi -i testsrc2=s=128x72:r=30:d=6 -pix_fmt yuv420p -c:v libx264 -preset veryfast -g 60 -sc_threshold 0 "
                + "-b:v 4M -maxrate 4M -bufsize 1M -x264-params nal-hrd=vbr:filler=1 piece.mp4",
            $"-stream_loop {(seconds / 6) - 1} -i piece.mp4 -f lavfi -i anullsrc=r=48000:cl=mono:d={seconds} "
                + "-c:v copy -c:a aac frame.mp4",
            "-i frame.mp4 -c copy -chunk_duration 500000 half.mp4",
        ];
        foreach (var command in commands)
        {
            await Tool.RunAsync(session.Scratch, $"ffmpeg -nostdin -v error {command}".Split(' '), ct);
        }

        var byFrame = Path.Combine(session.Scratch, "frame.mp4");
        Session.Print($"source: {seconds} s, 128x72, 30 frames/s, {new FileInfo(byFrame).Length / 1e6:0.0} MB");
        return (byFrame, Path.Combine(session.Scratch, "half.mp4"));
    }
}
