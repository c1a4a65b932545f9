namespace VideoPlatform.Media.Planning;

/// <summary>The times of one stream, in source time in ticks of 1/90000 s.</summary>
internal sealed class StreamTimes(TimeBase timeBase, int maxKept)
{
    /// <summary>A single packet that is this far from its neighbours has a wrong time, unless reordering explains it.</summary>
    private const long StrayTicks = 10 * VideoPlan.Timescale;

    /// <summary>Packets this many places apart are in presentation order: encoders write at most 16 B-frames in a row.</summary>
    private const int ReorderReach = 17;

    private readonly List<long> _starts = [];
    private readonly List<long> _durations = [];
    private readonly List<long> _before = [];
    private readonly List<(long Start, long Duration, bool Keep)> _held = [];

    public TimeBase Base => timeBase;

    public int Count { get; private set; }

    /// <summary>Number of packets without a presentation time.</summary>
    public int MissingTimes { get; private set; }

    /// <summary>Number of packets left out because their time is far from both neighbours, which are close to each other.</summary>
    public int Strays { get; private set; }

    public long Start { get; private set; } = long.MaxValue;

    public long End { get; private set; } = long.MinValue;

    public IReadOnlyList<long> KeptStarts => _starts;

    /// <summary>Returns the duration of the last kept packet with this start.</summary>
    public long DurationAt(long start) => _durations[_starts.LastIndexOf(start)];

    public void Add(string timestamp, string duration, bool keep)
    {
        if (!long.TryParse(timestamp, out var time))
        {
            MissingTimes++;
            return;
        }
        Add(time, long.TryParse(duration, out var units) ? units : 0, keep);
    }

    public void Add(long time, long duration, bool keep)
    {
        var start = timeBase.ToTicks(time);
        var length = duration > 0 ? timeBase.ToTicks(duration) : 0;
        _held.Add((start, length, keep));
        if (_held.Count > ReorderReach)
        {
            Release();
        }
    }

    /// <summary>Adds the packets that were held back. Call this after the last packet.</summary>
    public void Complete()
    {
        while (_held.Count > 0)
        {
            Release();
        }
    }

    /// <summary>
    /// Lets the last kept frame stay as long as the index says, if that is over a second and reaches the track's end, as in a screen
    /// recording. With B-frames or fragments, ffmpeg reports that duration for another frame, or not at all.
    /// </summary>
    public void HoldLast(long listed, double trackSeconds)
    {
        var held = timeBase.ToTicks(listed);
        if (held <= VideoPlan.Timescale || _starts.Count == 0)
        {
            return;
        }
        var last = _starts.LastIndexOf(_starts.Max());
        var left = Start + (long)(trackSeconds * VideoPlan.Timescale) - _starts[last];
        if (left <= held + VideoPlan.Timescale)
        {
            _durations[last] = Math.Max(_durations[last], Math.Min(held, left));
            End = Math.Max(End, _starts[last] + _durations[last]);
        }
    }

    /// <summary>B-frames around a long still are far from their neighbours too, but in order with the packets further away.</summary>
    private bool IsStray(long start) =>
        _before is [.., var previous]
        && _held is [var next, ..]
        && IsFar(start, previous)
        && IsFar(start, next.Start)
        && !IsFar(previous, next.Start)
        && (start > previous ? start >= _held[^1].Start : start <= _before[0]);

    private void Release()
    {
        var (start, length, keep) = _held[0];
        _held.RemoveAt(0);
        if (IsStray(start))
        {
            Strays++;
            return;
        }
        if (_before.Count == ReorderReach)
        {
            _before.RemoveAt(0);
        }
        _before.Add(start);
        Count++;
        Start = Math.Min(Start, start);
        End = Math.Max(End, start + length);
        if (!keep)
        {
            return;
        }
        if (_starts.Count == maxKept)
        {
            throw new MediaUnusableException($"The video has too many frames. The maximum is {maxKept}.");
        }
        _starts.Add(start);
        _durations.Add(length);
    }

    public static bool IsFar(long one, long other) => Math.Abs(one - other) > StrayTicks;
}
