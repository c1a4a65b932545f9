namespace Storage.Protocol.Chunks;

/// <summary>Measures how long recent reads of one kind took, over all nodes together.</summary>
internal sealed class RecentDurations
{
    private const int Kept = 128;

    /// <summary>With fewer samples, the 95th percentile says nothing.</summary>
    private const int MinSamples = 20;

    private static readonly TimeSpan _fastestHedge = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan _firstHedge = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan _slowestHedge = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly TimeSpan[] _ring = new TimeSpan[Kept];
    private long _seen;

    /// <summary>
    /// Records a cancelled read if it was already slow. Otherwise slow reads would never count, since faster ones cancel them.
    /// </summary>
    public void AddCutShort(TimeSpan lasted)
    {
        if (lasted >= HedgeAfter())
        {
            Add(lasted);
        }
    }

    public void Add(TimeSpan duration)
    {
        lock (_lock)
        {
            _ring[_seen++ % Kept] = duration;
        }
    }

    /// <summary>The 95th percentile, but at least 20 and at most 500 ms. So about one read in twenty is hedged on any network.</summary>
    public TimeSpan HedgeAfter()
    {
        TimeSpan[] samples;
        lock (_lock)
        {
            if (_seen < MinSamples)
            {
                return _firstHedge;
            }

            samples = _ring[..(int)Math.Min(_seen, Kept)];
        }

        Array.Sort(samples);
        return new(Math.Clamp(samples[samples.Length * 95 / 100].Ticks, _fastestHedge.Ticks, _slowestHedge.Ticks));
    }
}
