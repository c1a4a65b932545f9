namespace VideoPlatform.Media.Live.Tracks;

/// <summary>
/// Measures how far a broadcaster's clock has drifted from the worker's. A network can only delay media, so the smallest delay in each
/// window of ten seconds counts.
/// </summary>
internal sealed class ClockDrift(TimeProvider time)
{
    private const double WindowSeconds = 10;

    /// <summary>A larger change between two windows is a pause, not drift.</summary>
    private const double MaxSeconds = 0.5;

    private readonly long _began = time.GetTimestamp();
    private double _windowBegan;
    private double _least = double.MaxValue;
    private double? _before;
    private double? _gained;

    /// <summary>
    /// Seconds that the broadcaster's clock has gained since the connection began, or <see langword="null"/> before the first comparison.
    /// </summary>
    public double? Seconds => _gained is { } gained ? Math.Round(gained, 2) : null;

    /// <param name="media">Position of the broadcast in ticks.</param>
    public void Add(long media)
    {
        var now = time.GetElapsedTime(_began).TotalSeconds;
        if (now - _windowBegan >= WindowSeconds)
        {
            if (_before is { } before && Math.Abs(before - _least) < MaxSeconds)
            {
                _gained = (_gained ?? 0) + before - _least;
            }

            (_before, _least, _windowBegan) = (_least, double.MaxValue, now);
        }

        _least = Math.Min(_least, now - ((double)media / TrackClock.Second));
    }
}
