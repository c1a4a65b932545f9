namespace Storage.Protocol.Chunks;

/// <param name="Needed">Successful answers that end the call.</param>
/// <param name="HedgeAfter">If an attempt takes longer, the next candidate is asked in parallel. Either can win.</param>
/// <param name="Enough">Successful answers that are enough after <paramref name="Patience"/>.</param>
internal sealed record HedgePlan(int Needed, TimeSpan HedgeAfter, int Enough, TimeSpan Patience)
{
    public static HedgePlan For(int needed, TimeSpan hedgeAfter) => new(needed, hedgeAfter, needed, Timeout.InfiniteTimeSpan);
}

/// <summary>
/// Asks as many candidates as answers are needed. Adds the next candidate when one fails or is slow, and finally cancels unfinished
/// attempts.
/// </summary>
internal static class Hedge
{
    /// <param name="candidates">Preferred first.</param>
    /// <param name="attempt">
    /// Returns <see langword="null"/> on failure. Must have its own timeout, and must not throw when cancelled.
    /// </param>
    /// <returns>At most the needed answers; fewer if candidates or time ran out. Of simultaneous ones, the preferred.</returns>
    public static async Task<List<TAnswer>> RunAsync<TCandidate, TAnswer>(
        IEnumerable<TCandidate> candidates,
        HedgePlan plan,
        Func<TCandidate, CancellationToken, Task<TAnswer?>> attempt,
        TimeProvider time,
        CancellationToken ct
    )
        where TAnswer : class
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var patience = Task.Delay(plan.Patience, time, late.Token);
        Queue<TCandidate> left = new(candidates);
        List<Attempt<TAnswer>> running = [];
        List<TAnswer> answers = [];
        try
        {
            while (true)
            {
                // Each timer is read once. One that fires after that is still among the signals, and ends the wait.
                var isPatient = !patience.IsCompleted;
                var signals = running.Select(one => one.Slow).Where(slow => !slow.IsCompleted).ToList();
                if (answers.Count >= (isPatient ? plan.Needed : plan.Enough))
                {
                    break;
                }

                while (signals.Count < plan.Needed - answers.Count && left.TryDequeue(out var candidate))
                {
                    var slow = Task.Delay(plan.HedgeAfter, time, late.Token);
                    signals.Add(slow);
                    running.Add(new(attempt(candidate, late.Token), slow));
                }

                if (running.Count == 0)
                {
                    break;
                }

                if (isPatient)
                {
                    signals.Add(patience);
                }

                await Task.WhenAny(signals.Concat(running.Select(one => one.Answer)));
                ct.ThrowIfCancellationRequested();
                foreach (var one in running.Where(one => one.Answer.IsCompleted).ToList())
                {
                    running.Remove(one);
                    if (await one.Answer is { } answer && answers.Count < plan.Needed)
                    {
                        answers.Add(answer);
                    }
                }
            }

            return answers;
        }
        finally
        {
            await late.CancelAsync();
        }
    }

    private sealed record Attempt<TAnswer>(Task<TAnswer?> Answer, Task Slow);
}
