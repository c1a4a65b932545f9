namespace Bench;

/// <summary>
/// The loads of several targets, measured in many short runs in alternating order, so that other load on the machine affects all of them.
/// </summary>
internal sealed class Comparison
{
    private readonly Dictionary<string, List<Load>> _runs;

    private Comparison(Dictionary<string, List<Load>> runs) => _runs = runs;

    /// <param name="most">The number of runs per target.</param>
    /// <param name="seconds">The duration of a run.</param>
    /// <param name="measureAsync">Runs wrk against a target for a number of seconds.</param>
    public static async Task<Comparison> RunAsync(
        Session session,
        Dictionary<string, Uri> targets,
        int most,
        int seconds,
        Func<Uri, int, Task<Load>> measureAsync
    )
    {
        foreach (var target in targets.Values)
        {
            await measureAsync(target, 2); // warms up
        }

        var runs = targets.Keys.ToDictionary(name => name, _ => new List<Load>(), StringComparer.Ordinal);
        foreach (var done in Session.Rounds(session.Quick ? 2 : most))
        {
            foreach (var name in Session.InTurn(done, targets.Keys))
            {
                runs[name].Add(await measureAsync(targets[name], session.Quick ? 1 : seconds));
            }
        }

        return new(runs);
    }

    public void Print()
    {
        Session.Print("min / median / max          requests/s                 p50 ms                    p99 ms");
        foreach (var (name, loads) in _runs)
        {
            string Text(Func<Load, double> value, string format) => new Figures(loads.Select(value)).Text(format);
            Session.Print(
                $"  {name, -24}  {Text(load => load.PerSecond, "0"), -26} {Text(load => load.P50, "0.0"), -25} "
                    + Text(load => load.P99, "0.0")
            );
        }
    }

    /// <summary>Returns one target's requests per second over another's.</summary>
    public Figures Ratio(string name, string peer) => new(_runs[name].Zip(_runs[peer], (load, other) => load.PerSecond / other.PerSecond));
}
