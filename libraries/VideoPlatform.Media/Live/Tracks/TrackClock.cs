namespace VideoPlatform.Media.Live.Tracks;

/// <summary>
/// Places a track's frames on the connection's timeline, which never goes back. A broadcaster's times can step: back when a file starts
/// again, ahead when a clock is set. The track then continues without a gap, and the other track is shifted by as much.
/// </summary>
internal sealed class TrackClock
{
    /// <summary>Ticks per second in all times.</summary>
    public const long Second = VideoPlan.Timescale;

    /// <summary>A smaller step back is disorder, not a step of the clock.</summary>
    private const long MinBack = Second / 10;

    /// <summary>A smaller step ahead is a gap. A larger one is a gap only if the other track has it as well.</summary>
    public const long MaxAhead = 3 * Second;

    /// <summary>Time of the first frame. Not 0, because a transport stream's other track can arrive later and begin earlier.</summary>
    private const long Beginning = Second * 4 / 5;

    private long _shift;

    public bool HasCome { get; private set; }

    /// <summary>Usual time from one frame to the next.</summary>
    public long Usual { get; private set; } = Second / 25;

    /// <summary>Decode time of the last frame.</summary>
    public long Last { get; private set; }

    /// <summary>The last step in ticks, or 0 if there was none.</summary>
    public long Step { get; private set; }

    /// <param name="time">The broadcaster's time in ticks.</param>
    public long Place(long time, TrackClock other)
    {
        if (!HasCome)
        {
            HasCome = true;
            _shift = other.HasCome ? other._shift : Beginning - time;
            if (other.HasCome && Math.Abs(time + _shift - other.Last) > MaxAhead)
            {
                _shift = other.Last - time; // the tracks have unrelated clocks
            }

            return Last = Math.Max(0, time + _shift);
        }

        if (!IsLikely(time + _shift, other))
        {
            // If both tracks step, the next frames begin after the one that ended later.
            var next = other.Last - Last is > 0 and < Second / 2 ? Math.Max(Last + Usual, other.Last) : Last + Usual;
            var step = other.Step != 0 && IsLikely(time + _shift + other.Step, other) ? other.Step : next - time - _shift;
            _shift += step;
            Step = step;
        }

        var at = Math.Max(Last, time + _shift);
        Usual = at - Last is > 0 and < Second ? at - Last : Usual;
        return Last = at;
    }

    private bool IsLikely(long at, TrackClock other) =>
        at > Last - MinBack && (at < Last + MaxAhead || (other.HasCome && at < other.Last + MaxAhead));
}
