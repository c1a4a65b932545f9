namespace VideoPlatform.Data;

/// <summary>
/// Makes the polls of this process rarer while nothing happens on the platform. The next change ends that. Polls keep their interval unless
/// something reports changes.
/// </summary>
public sealed class PollPace(TimeProvider time)
{
    private const int QuietFactor = 6;

    private static readonly TimeSpan _minQuiet = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _maxQuiet = TimeSpan.FromMinutes(1);

    private TaskCompletionSource _change = New();
    private volatile bool _isQuiet;

    /// <summary>Ends at the first change after it was read.</summary>
    public Task Change => Volatile.Read(ref _change).Task;

    /// <summary>Whether nothing has changed for a while.</summary>
    public bool IsQuiet => _isQuiet;

    /// <summary>Notes that nothing has changed for a while.</summary>
    public void SetQuiet() => _isQuiet = true;

    /// <summary>Notes a change, or that changes are no longer reported.</summary>
    public void SetBusy()
    {
        _isQuiet = false;
        Interlocked.Exchange(ref _change, New()).TrySetResult();
    }

    /// <returns>
    /// The interval of a poll. While nothing happens, one below a minute is six times as long, but between ten seconds and a minute.
    /// </returns>
    public TimeSpan Of(TimeSpan interval) =>
        _isQuiet && interval < _maxQuiet ? new(Math.Clamp(QuietFactor * interval.Ticks, _minQuiet.Ticks, _maxQuiet.Ticks)) : interval;

    /// <summary>
    /// Prolongs a poll's interval that has just passed. Returns immediately, or, while nothing happens, at the next change or after the
    /// longer interval.
    /// </summary>
    public async Task RestAsync(TimeSpan interval, CancellationToken ct)
    {
        var change = Change; // read first, so that no change is missed
        if (Of(interval) is var longer && longer > interval)
        {
            await change.WaitAsync(longer, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            ct.ThrowIfCancellationRequested();
        }
    }

    private static TaskCompletionSource New() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
