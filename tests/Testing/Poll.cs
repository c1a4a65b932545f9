using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Testing;

/// <summary>Waits for a condition instead of a fixed time. A timeout reports the last value.</summary>
public static class Poll
{
    /// <summary>Interval between checks. It grows, because frequent checks slow the platform down.</summary>
    private static readonly (TimeSpan First, TimeSpan Longest) _between = (TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(250));

    [OverloadResolutionPriority(1)] // for asynchronous lambdas, which both overloads accept
    public static async Task<T> UntilAsync<T>(Func<Task<T>> look, Func<T, bool> accept, TimeSpan within, string what)
    {
        var started = Stopwatch.GetTimestamp();
        var between = _between.First;
        while (true)
        {
            // Decided before the check, so that a pause of this process is not blamed on what it waits for.
            var isLast = Stopwatch.GetElapsedTime(started) > within;
            var seen = await look();
            if (accept(seen))
            {
                return seen;
            }

            if (isLast)
            {
                throw new TimeoutException($"{what}: not within {within.TotalSeconds:0} s. Last seen: {seen}");
            }

            await Task.Delay(between, TimeProvider.System);
            between = between * 1.2 < _between.Longest ? between * 1.2 : _between.Longest;
        }
    }

    public static Task<T> UntilAsync<T>(Func<T> look, Func<T, bool> accept, TimeSpan within, string what) =>
        UntilAsync(() => Task.FromResult(look()), accept, within, what);

    public static Task UntilAsync(Func<Task<bool>> holds, TimeSpan within, string what) => UntilAsync(holds, held => held, within, what);

    public static Task UntilAsync(Func<bool> holds, TimeSpan within, string what) => UntilAsync(holds, held => held, within, what);
}
