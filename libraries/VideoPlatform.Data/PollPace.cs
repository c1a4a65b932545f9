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

    /// <summary>A timer that ends this much too soon causes no second poll.</summary>
    private static readonly TimeSpan _early = TimeSpan.FromMilliseconds(50);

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
    /// The interval of a poll. While nothing happens, one below a minute is six times as long, rounded down to a multiple of ten seconds,
    /// and between ten seconds and a minute.
    /// </returns>
    public TimeSpan Of(TimeSpan interval) =>
        _isQuiet && interval < _maxQuiet
            ? new(Math.Clamp(QuietFactor * interval.Ticks / _minQuiet.Ticks * _minQuiet.Ticks, _minQuiet.Ticks, _maxQuiet.Ticks))
            : interval;

    /// <summary>Returns the time until the next poll, for a caller that waits for its own signal meanwhile.</summary>
    public TimeSpan UntilNext(TimeSpan interval) => _isQuiet ? UntilMultiple(Of(interval)) : interval;

    /// <summary>
    /// Waits until <paramref name="interval"/> has passed since a poll began. While nothing happens, waits instead until the clock shows a
    /// multiple of <paramref name="quietInterval"/>, unless there is a change first.
    /// </summary>
    /// <param name="began">A timestamp of the time provider.</param>
    public async Task WaitAsync(long began, TimeSpan interval, TimeSpan quietInterval, CancellationToken ct)
    {
        var change = Change; // read first, so that no change is missed
        if (_isQuiet && interval < _maxQuiet)
        {
            await change.WaitAsync(UntilMultiple(quietInterval), time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            ct.ThrowIfCancellationRequested();
            if (!change.IsCompleted)
            {
                return;
            }
        }

        await Task.Delay(new TimeSpan(Math.Max(0, (interval - time.GetElapsedTime(began)).Ticks)), time, ct);
    }

    /// <summary>Lets all polls wake together. Waking from sleep, with cold caches, costs several times more than a poll itself.</summary>
    internal TimeSpan UntilMultiple(TimeSpan interval) =>
        new(interval.Ticks + _early.Ticks - ((time.GetElapsedTime(0) + _early).Ticks % interval.Ticks));

    private static TaskCompletionSource New() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
