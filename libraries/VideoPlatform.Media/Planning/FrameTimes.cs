namespace VideoPlatform.Media.Planning;

/// <summary>Presentation times of all frames, in ticks of 1/90000 s of source time.</summary>
/// <param name="Ticks">Strictly increasing.</param>
/// <param name="Repeated">Number of frames with another one's time.</param>
/// <param name="Strays">Number of frames left out because of a wrong time.</param>
internal sealed record FrameTimes(long[] Ticks, long End, int Repeated, int Strays = 0)
{
    private const int Second = VideoPlan.Timescale;

    /// <summary>Distances jitter by one millisecond in containers that count milliseconds.</summary>
    private const int JitterTicks = 2 * Second / 1000;

    /// <summary>A frame rate counts as constant if this share of the distances is equal. Joined recordings have a few odd ones.</summary>
    private const double EvenPart = 0.95;

    /// <summary>If this many frames have the same time, far after all others, that time is wrong.</summary>
    private const int HeapedFrames = 3;

    private static readonly double[] _commonRates =
    [
        12,
        15,
        24_000 / 1001.0,
        24,
        25,
        30_000 / 1001.0,
        30,
        48_000 / 1001.0,
        48,
        50,
        60_000 / 1001.0,
        60,
        100,
        120_000 / 1001.0,
        120,
    ];

    public int Count => Ticks.Length;

    /// <summary>Times without a frame of their own, at which the previous frame is shown again.</summary>
    public IReadOnlySet<long> Again { get; private init; } = new HashSet<long>();

    /// <summary>Source time of the first frame, even if <see cref="Shown"/> has moved it to the origin.</summary>
    public long First { get; private init; } = Ticks[0];

    /// <summary>Times of the key frames, if a seek to such a time is known to find that frame. Otherwise empty.</summary>
    public long[] KeyFrames { get; init; } = [];

    /// <summary>Returns the last of the <see cref="KeyFrames"/> at or before a time.</summary>
    public long? KeyFrameFor(long time) =>
        Array.BinarySearch(KeyFrames, time) switch
        {
            >= 0 => time,
            ~0 => null,
            var after => KeyFrames[~after - 1],
        };

    public static FrameTimes? From(StreamTimes times)
    {
        if (times.Count == 0)
        {
            return null;
        }
        long[] sorted = [.. times.KeptStarts];
        Array.Sort(sorted);
        var heaped = sorted.AsSpan().Count(sorted[^1]);
        if (heaped >= HeapedFrames && heaped < sorted.Length && StreamTimes.IsFar(sorted[^1], sorted[^(heaped + 1)]))
        {
            sorted = sorted[..^heaped];
        }
        else
        {
            heaped = 0;
        }
        var distinct = sorted.Distinct().ToArray();
        var typical = Typical(distinct);
        var last = times.DurationAt(sorted[^1]);

        // A last frame without a duration, or with one that only fills up the container's, lasts as long as a typical frame.
        if (last <= 0 || last > Math.Max(10 * typical, Second))
        {
            last = typical;
        }
        return new FrameTimes(distinct, distinct[^1] + last, sorted.Length - distinct.Length, times.Strays + heaped);
    }

    /// <summary>
    /// Returns the frames as players get them. The first frame starts at the origin and the last one lasts until the end. A frame that
    /// spans several segments is repeated in each, because players load whole segments and start only at the second picture.
    /// </summary>
    /// <param name="origin">Start of the first track, in source ticks.</param>
    /// <param name="end">End of the sound, in source ticks.</param>
    /// <param name="segmentSeconds">Segment length, or <see langword="null"/> to repeat nothing. The filters that repeat frames start over
    /// where pictures change their size.</param>
    public FrameTimes Shown(long origin, long end, double? segmentSeconds)
    {
        var shown = this with { Ticks = [origin, .. Ticks.Skip(1)], End = Math.Max(End, end) };
        if (segmentSeconds is not { } length)
        {
            return shown;
        }
        var reach = (long)(length * Second / 2);
        var again = SegmentPlanner
            .Nominals(shown, length)
            .Where(nominal => Math.Abs(shown.Ticks[SegmentPlanner.Nearest(shown.Ticks, nominal)] - nominal) > reach)
            .ToHashSet();
        return again.Count == 0 ? shown : shown with { Ticks = [.. shown.Ticks.Concat(again).Order()], Again = again };
    }

    /// <summary>Largest distance between two frames, or from the last one to the end.</summary>
    public long MaxGap => Gaps([.. Ticks, End]).Max();

    /// <summary>
    /// Returns the frame rate with at most three decimals: the average of a constant rate, or the busiest second of a variable one.
    /// </summary>
    public double Rate()
    {
        if (Ticks.Length < 2)
        {
            return Snap((double)Second / Math.Max(1, End - Ticks[0]));
        }
        var gaps = Gaps(Ticks);
        var typical = Typical(Ticks);
        var even = gaps.Where(gap => Math.Abs(gap - typical) <= JitterTicks / 2).ToArray();
        if (even.Length >= EvenPart * gaps.Length)
        {
            return Snap(Second / even.Average());
        }

        var busiest = 0;
        for (int first = 0, next = 0; first < Ticks.Length; first++)
        {
            while (next < Ticks.Length && Ticks[next] < Ticks[first] + Second - (JitterTicks / 2))
            {
                next++;
            }
            busiest = Math.Max(busiest, next - first);
        }
        var window = Math.Min(Second, End - Ticks[0]);
        return Snap(busiest * (double)Second / window);
    }

    /// <summary>Returns the <see cref="SegmentPlan.Cut"/> of a segment that starts at a frame.</summary>
    public long CutBefore(int frame)
    {
        if (frame == 0)
        {
            return (First * 2 - Second) * 500_000 / Second;
        }
        var before = Again.Contains(Ticks[frame]) ? Ticks[frame - 1] : Math.Max(First, Ticks[frame - 1]);
        return (Ticks[frame] + before) * 500_000 / Second;
    }

    private static double Snap(double rate)
    {
        var nearest = _commonRates.MinBy(common => Math.Abs(common - rate));
        return Math.Round(Math.Clamp(Math.Abs(nearest - rate) < nearest * 0.002 ? nearest : rate, 0.001, 1000), 3);
    }

    private static long Typical(long[] ticks)
    {
        if (ticks.Length < 2)
        {
            return Second / 25;
        }
        var gaps = Gaps(ticks);
        Array.Sort(gaps);
        return gaps[gaps.Length / 2];
    }

    private static long[] Gaps(long[] ticks)
    {
        var gaps = ticks[1..];
        for (var i = 0; i < gaps.Length; i++)
        {
            gaps[i] -= ticks[i];
        }
        return gaps;
    }
}
