using System.Collections;

namespace VideoPlatform.Media.Encoders;

/// <summary>A segment's repeated frames as Base64, one bit for each step from its start. Hours of them must fit into a plan.</summary>
internal static class RepeatMask
{
    /// <returns><see langword="null"/> if there are none.</returns>
    public static string? Pack(IReadOnlyList<long> times, long start, int step)
    {
        if (times.Count == 0)
        {
            return null;
        }

        var bits = new byte[(((times[^1] / step) - (start / step)) / 8) + 1];
        foreach (var bit in times.Select(time => (time / step) - (start / step)))
        {
            bits[bit / 8] |= (byte)(1 << (int)(bit % 8));
        }
        return Convert.ToBase64String(bits);
    }

    /// <summary>Returns the times of a segment's repeats, in ticks from the origin.</summary>
    public static IEnumerable<long> TimesOf(SegmentPlan segment, int step)
    {
        if (segment.Repeats is null)
        {
            return segment.BeginsAgain ? [segment.Start] : []; // a plan of an earlier release
        }

        BitArray bits = new(Convert.FromBase64String(segment.Repeats));
        return Enumerable.Range(0, bits.Length).Where(bits.Get).Select(bit => ((segment.Start / step) + bit) * step);
    }
}
