namespace VideoPlatform.Media.Planning;

/// <summary>
/// Fills the gaps of a variable frame rate with repeats of the previous frame (ADR 63). WebKit with GStreamer gives every sample the
/// duration that the bitstream declares, and after a gap of two such frames it drops everything up to the next key frame.
/// </summary>
internal static class RepeatedFrames
{
    /// <summary>The longest distance between frames that stays, in frames.</summary>
    private const double MaxGap = 1.8;

    /// <summary>The least distance of a repeat from the source's frames, in frames. Every longer gap then has room for one.</summary>
    private const double MinDistance = (MaxGap - 1) / 2;

    /// <summary>WebKit joins buffered ranges that are up to 83 ms apart.</summary>
    private const long MaxHoleTicks = VideoPlan.Timescale * 80 / 1000;

    /// <summary>Players load whole segments and start only at the second frame, so a segment needs several.</summary>
    private const double MinRate = 1;

    /// <summary>From this rate on, no gap that stays is longer than a frame and <see cref="MaxHoleTicks"/>.</summary>
    private const double MinUnevenRate = 10;

    public static int TicksOf(double rate) => (int)Math.Round(VideoPlan.Timescale / rate);

    /// <summary>Returns the longest distance between frames that WebKit buffers at a declared rate.</summary>
    public static long MaxGapAt(double rate) => Math.Min((long)(MaxGap * TicksOf(rate)), TicksOf(rate) + MaxHoleTicks);

    /// <param name="frames">The first is at the origin.</param>
    /// <returns>The frames with their repeats, and the rate of these.</returns>
    public static (FrameTimes Frames, double Rate) Fill(FrameTimes frames, double rate)
    {
        rate = Math.Max(rate, MinRate);
        var (origin, step) = (frames.Ticks[0], TicksOf(rate));
        HashSet<long> repeats = [];
        foreach (var (before, after) in frames.Ticks.Zip(frames.Ticks.Skip(1).Append(frames.End)))
        {
            var first = origin + ((long)Math.Ceiling(((double)(before - origin) / step) + MinDistance) * step);
            for (var time = first; after - before > MaxGap * step && after - time >= MinDistance * step; time += step)
            {
                repeats.Add(time);
            }
        }

        var filled = frames.With(repeats);
        var hasHoles = filled.Ticks.Zip(filled.Ticks.Skip(1)).Any(pair => pair.Second - pair.First > step + MaxHoleTicks);
        return hasHoles && rate < MinUnevenRate ? Fill(frames, MinUnevenRate) : (filled, rate);
    }
}
