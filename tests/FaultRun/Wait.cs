using System.Diagnostics;

namespace FaultRun;

internal static class Wait
{
    /// <summary>How long anything may take while faults continue.</summary>
    private const double MaxSeconds = 420;

    public static Task SecondsAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(Math.Max(0, seconds)), TimeProvider.System);

    public static async Task<bool> AtMostAsync(double seconds, Func<Task<bool>> isDone)
    {
        for (var clock = Stopwatch.StartNew(); !await isDone(); await SecondsAsync(1))
        {
            if (clock.Elapsed.TotalSeconds > seconds)
            {
                return false;
            }
        }

        return true;
    }

    public static async Task ForAsync(string what, Func<Task<bool>> isDone)
    {
        if (!await AtMostAsync(MaxSeconds, isDone))
        {
            throw new TimeoutException($"Waited {MaxSeconds} s for {what}.");
        }
    }

    public static async Task<T> ForResultAsync<T>(string what, Func<Task<T?>> attempt)
        where T : class
    {
        T? result = null;
        await ForAsync(what, async () => (result = await attempt()) is not null);
        return result!;
    }

    public static Task ForAsync(string what, Func<bool> isDone) => ForAsync(what, () => Task.FromResult(isDone()));
}
