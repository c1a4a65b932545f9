using System.Diagnostics;

namespace Bench;

/// <summary>
/// Measures <c>./run</c> with an up-to-date build and empty state: seconds until everything is healthy, and from SIGTERM to its end.
/// </summary>
internal static class PlatformStartBench
{
    private const double AimSeconds = 20;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        await OnceAsync(session, ct); // brings the build up to date
        List<(double Healthy, double Ended)> runs = [];
        foreach (var _ in Session.Rounds(session.Quick ? 1 : 3))
        {
            runs.Add(await OnceAsync(session, ct));
        }

        Figures healthy = new(runs.Select(run => run.Healthy));
        Session.Print("seconds, min / median / max");
        Session.Print($"  from ./run to all healthy    {healthy.Text()}");
        Session.Print($"  from SIGTERM to its end      {new Figures(runs.Select(run => run.Ended)).Text()}");
        Session.Print($"The ratio is the median to healthy over the aim of {AimSeconds} s.");
        return healthy.Median / AimSeconds;
    }

    private static async Task<(double Healthy, double Ended)> OnceAsync(Session session, CancellationToken ct)
    {
        var started = Stopwatch.GetTimestamp();
        var run = await RunScript.StartAsync(session, ".", [], [], ct);
        var healthy = Stopwatch.GetTimestamp();
        await run.DisposeAsync();
        return (Stopwatch.GetElapsedTime(started, healthy).TotalSeconds, Stopwatch.GetElapsedTime(healthy).TotalSeconds);
    }
}
