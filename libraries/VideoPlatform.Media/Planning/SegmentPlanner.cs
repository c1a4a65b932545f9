using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media.Planning;

/// <summary>Cuts the frames into segments of about the target length. Each segment starts at a frame.</summary>
internal static class SegmentPlanner
{
    /// <summary>A remainder shorter than this share of a segment joins the previous segment.</summary>
    private const double MinLastPart = 1.0 / 6;

    public static IReadOnlyList<SegmentPlan> Plan(
        FrameTimes frames,
        long originTicks,
        double segmentSeconds,
        int repeatTicks,
        IReadOnlyList<long>? given = null
    )
    {
        var starts = new List<int> { 0 };
        foreach (var nominal in given?.Select(start => start + originTicks) ?? Nominals(frames, segmentSeconds))
        {
            var next = Nearest(frames.Ticks, nominal);
            if (next > starts[^1])
            {
                starts.Add(next);
            }
        }

        return [.. starts.Zip([.. starts.Skip(1), frames.Count], Segment)];

        SegmentPlan Segment(int first, int next)
        {
            var start = frames.Ticks[first] - originTicks;
            long[] repeats = [.. frames.Ticks[first..next].Where(frames.Again.Contains).Select(time => time - originTicks)];
            var original = frames.OriginalOf(first);
            return new(start, frames.CutBefore(first), next - first)
            {
                BeginsAgain = original < first,
                RepeatedCut = original < first && original > 0 ? frames.CutBefore(original) : null,
                Repeats = RepeatMask.Pack(repeats, start, repeatTicks),
            };
        }
    }

    /// <summary>Returns the ideal start of each segment except the first, in source ticks.</summary>
    public static IEnumerable<long> Nominals(FrameTimes frames, double segmentSeconds)
    {
        var length = (long)Math.Round(segmentSeconds * VideoPlan.Timescale);
        for (var nominal = frames.Ticks[0] + length; nominal + (length * MinLastPart) <= frames.End; nominal += length)
        {
            yield return nominal;
        }
    }

    public static int Nearest(long[] ticks, long time)
    {
        var found = Array.BinarySearch(ticks, time);
        if (found >= 0)
        {
            return found;
        }
        var after = ~found;
        if (after == ticks.Length)
        {
            return after - 1;
        }
        return after > 0 && time - ticks[after - 1] < ticks[after] - time ? after - 1 : after;
    }
}
