using System.Globalization;

namespace Bench;

/// <summary>The results of one run of wrk, with latencies in milliseconds.</summary>
public sealed record Load(double PerSecond, double P50, double P99)
{
    /// <exception cref="InvalidOperationException">A response was not 2xx, or a connection failed.</exception>
    public static async Task<Load> RunAsync(Session session, Uri target, int connections, int seconds, CancellationToken ct)
    {
        var output = await Tool.RunAsync(
            session.Scratch,
            ["wrk", "--threads", "1", "--connections", $"{connections}", "--duration", $"{seconds}s", "--latency", target.AbsoluteUri],
            ct
        );
        return output.Contains("Non-2xx", StringComparison.Ordinal) || output.Contains("Socket errors", StringComparison.Ordinal)
            ? throw new InvalidOperationException($"{target}: {output}")
            : new(Number(output, "Requests/sec:"), Number(output, " 50%"), Number(output, " 99%"));
    }

    /// <summary>Reads the value after a label in wrk's output. Converts times in us, ms or s to milliseconds.</summary>
    private static double Number(string output, string label)
    {
        var word = output[(output.IndexOf(label, StringComparison.Ordinal) + label.Length)..].TrimStart().Split((char[])[' ', '\n'])[0];
        var scale =
            word.EndsWith("us", StringComparison.Ordinal) ? 0.001
            : word.EndsWith('s') && !word.EndsWith("ms", StringComparison.Ordinal) ? 1000
            : 1;
        return double.Parse(word.TrimEnd('u', 'm', 's'), CultureInfo.InvariantCulture) * scale;
    }
}
