using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>Seconds per unit of a stream's timestamps.</summary>
internal sealed record TimeBase(long Numerator, long Denominator)
{
    /// <summary>Below this product of timestamp and numerator, the conversion to ticks fits into 63 bits.</summary>
    private const double MaxForInt64 = 1L << 44;

    /// <summary>Reads ffprobe's raw output, because FFMpegCore has no property for the time base.</summary>
    public static TimeBase Of(FFProbeStream stream)
    {
        var parts = (stream.ExtensionData.TryGetValue("time_base", out var text) ? text.GetString()! : "1/90000").Split('/');
        return new TimeBase(long.Parse(parts[0]), long.Parse(parts[1]));
    }

    public double ToSeconds(long timestamp) => (double)timestamp * Numerator / Denominator;

    /// <summary>
    /// Converts a timestamp to ticks of 1/90000 s. Rounds to the nearest tick, halves away from zero, like ffmpeg's settb.
    /// </summary>
    public long ToTicks(long timestamp)
    {
        // Runs for every packet, and Int128 is many times slower.
        var ticks =
            Math.Abs((double)timestamp * Numerator) < MaxForInt64
                ? ((Math.Abs(timestamp) * Numerator * VideoPlan.Timescale * 2) + Denominator) / (2 * Denominator)
                : (long)((((Int128)Math.Abs(timestamp) * Numerator * VideoPlan.Timescale * 2) + Denominator) / (2 * (Int128)Denominator));
        return timestamp < 0 ? -ticks : ticks;
    }
}
