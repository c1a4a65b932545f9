namespace VideoPlatform.Media.Planning;

/// <summary>Presentation times of all frames, in ticks of 1/90000 s of source time.</summary>
/// <param name="Ticks">Strictly increasing.</param>
/// <param name="Repeated">Number of frames with another one's time.</param>
/// <param name="Strays">Number of frames left out because of a wrong time.</param>
internal sealed record FrameTimes(long[] Ticks, long End, int Repeated, int Strays = 0)
{
    public const double MaxRate = 60;

    private const int Second = VideoPlan.Timescale;

    /// <summary>Jitter moves a frame across each end of a second.</summary>
    private const int JitterFrames = 2;

    /// <summary>Distances jitter by one millisecond in containers that count milliseconds.</summary>
    public const int JitterTicks = 2 * Second / 1000;

    /// <summary>A frame rate counts as constant if this share of the distances is equal. Joined recordings have a few odd ones.</summary>
    private const double EvenPart = 0.95;

    /// <summary>If this many frames have the same time, far after all others, that time is wrong.</summary>
    private const int HeapedFrames = 3;

    /// <summary>Most files have a little more sound than video. Repeating frames for that would prevent a copy.</summary>
    public const int MaxSoundAloneTicks = Second / 2;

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

    /// <summary>Source time of the file's first frame, even if <see cref="Within"/> has left it out.</summary>
    public long Earliest { get; } = Ticks[0];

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

    /// <param name="declaredSeconds">Where the container says that it ends.</param>
    public static FrameTimes? From(StreamTimes times, double declaredSeconds)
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

        // A screen recording holds its last frame. So long a duration counts as far as the container confirms it.
        if (last <= 0 || last > Math.Max(10 * typical, Second))
        {
            last = Math.Max(typical, Math.Min(last, (long)(declaredSeconds * Second) - distinct[^1]));
        }
        return new FrameTimes(distinct, distinct[^1] + last, sorted.Length - distinct.Length, times.Strays + heaped);
    }

    /// <summary>
    /// Returns the frames as players get them. The first frame starts at the origin, and the last one stays if the sound goes on for long.
    /// </summary>
    /// <param name="origin">Start of the first track, in source ticks.</param>
    /// <param name="end">End of the sound, in source ticks.</param>
    public FrameTimes Shown(long origin, long end) =>
        this with
        {
            Ticks = [origin, .. Ticks.Skip(1)],
            End = end - End > MaxSoundAloneTicks ? end : End,
        };

    /// <summary>Adds times at which the previous frame is shown again.</summary>
    public FrameTimes With(IReadOnlySet<long> again) =>
        again.Count == 0 ? this : this with { Ticks = [.. Ticks.Concat(again).Order()], Again = again };

    /// <summary>Returns the grid that limits the rate, or <see langword="null"/> if it is low enough.</summary>
    public FrameGrid? Grid()
    {
        var rate = Rate();
        // Phones and browsers record 60 frames a second unevenly. A grid would drop many of them.
        if (rate <= MaxRate || (rate <= MaxRate + JitterFrames && Snap((double)Count * Second / (End - Ticks[0])) <= MaxRate))
        {
            return null;
        }
        // Every second or third frame moves evenly, unless that leaves too few. The lines lie between frames, so jitter does not matter.
        var even = rate / Math.Ceiling((rate / MaxRate) - 0.01);
        var distance = (long)(Second / rate);
        return new(Ticks[0] - (distance / 2), Math.Round(Second / (even is >= 45 and <= MaxRate ? even : MaxRate), 3), distance);
    }

    public FrameTimes On(FrameGrid? grid) =>
        grid is null ? this : this with { Ticks = [.. Ticks.DistinctBy(time => Math.Floor((time - grid.Start) / grid.Step))] };

    /// <summary>Keeps the frames that are on screen between two source times. A time close to a frame's start means that start.</summary>
    public FrameTimes Within(long start, long end)
    {
        var first = Math.Max(0, Array.FindLastIndex(Ticks, time => time <= start + JitterTicks));
        var last = Math.Max(first, Array.FindLastIndex(Ticks, time => time < end - JitterTicks));
        return this with { Ticks = Ticks[first..(last + 1)], First = Ticks[first], End = end };
    }

    /// <summary>Gives the frames other times. Those of the key frames and of the file's first frame stay the source's.</summary>
    public FrameTimes At(long[] ticks, long end) => this with { Ticks = ticks, First = ticks[0], End = end };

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

    /// <summary>Returns the index of a frame, or of the one that it repeats.</summary>
    public int OriginalOf(int frame) => Array.FindLastIndex(Ticks, frame, time => !Again.Contains(time));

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
