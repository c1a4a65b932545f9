namespace Bench;

/// <summary>Compares two workers with one thread each to one with two: what distributing a video's chunks gains or costs.</summary>
internal static class WorkersBench
{
    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var source = await Sources.VideoAsync(session, "1920x1080", session.Quick ? 12 : 60, noise: 6, ct);
        var (twos, ones) = await Transcoding.CompareAsync(session, new(Workers: 2), new(Workers: 1, Threads: 2), source, pairs: 3, ct);
        Session.Print("seconds, min / median / max            two workers, 1 thread    one worker, 2 threads");
        void Line(string what, Func<Transcoding, int, double> value) =>
            Session.Print(
                $"  {what, -36} {new Figures(twos.Select(run => value(run, 2))).Text(), -24} "
                    + $"{new Figures(ones.Select(run => value(run, 1))).Text()}"
            );
        Line("POST to READY", (run, _) => run.WallSeconds);
        Line("CPU of workers and their ffmpegs", (run, _) => run.Cpu.Total);
        Line("a worker without a task, in total", (run, workers) => run.Timeline.IdleSeconds(workers));
        Line("  of which at the end of the chunks", (run, workers) => run.Timeline.TailSeconds(workers));
        Line("plan", (run, _) => run.Timeline.Plan.Seconds);
        Line("chunks and audio", (run, _) => run.Timeline.PartsEnd - run.Timeline.PartsStart);
        Line("finalize", (run, _) => run.Timeline.Finalize.Seconds);
        return Transcoding.Ratio(twos, ones);
    }
}
