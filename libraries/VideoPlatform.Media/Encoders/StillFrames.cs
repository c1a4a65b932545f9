namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Keeps the frames in which nothing changes away from the scalers and encoders, and puts repeats in their place afterwards (ADR 86).
/// </summary>
internal static class StillFrames
{
    /// <summary>
    /// A frame has changed if a block of 8 by 8 pixels differs from the last encoded frame's by more than <c>hi</c> in sum, as it does with
    /// one black pixel on white. So it has if a sixtieth of its blocks differ by more than one level on average, as in a slow fade.
    /// </summary>
    private const string Comparison = "mpdecimate=hi=192:lo=64:frac=0.25";

    /// <summary>The comparison ignores the first 8 columns of each plane, and the last ones that do not fill a block.</summary>
    private const int Margin = 16;

    /// <summary>Returns the filters that drop unchanged frames. A mark in the margin makes a needed frame differ.</summary>
    /// <param name="needed">Increasing times of frames of the source.</param>
    public static IEnumerable<string> Filters(IEnumerable<long> needed, int width, int height) =>
        [
            $"pad={Margin + RoundUp(width)}:{RoundUp(height)}:{Margin}:0",
            // The marks take turns, because needed frames can be neighbours.
            .. needed.Index().GroupBy(each => each.Index % 2, each => each.Item).Select(marks => Mark(4 * marks.Key, [.. marks])),
            Comparison,
            $"crop={width}:{height}:{Margin}:0",
        ];

    /// <summary>Returns the times of a segment's frames after its first.</summary>
    /// <param name="start">The time of the first.</param>
    /// <param name="decoded">The times of all frames that the chunk has decoded, or <see langword="null"/> if it has encoded all.</param>
    public static IEnumerable<long> LaterTimes(VideoPlan video, int segment, long start, IEnumerable<long>? decoded) =>
        decoded
            ?.Concat(RepeatMask.TimesOf(video.Segments[segment], video.RepeatTicks!.Value))
            .Where(time => time > start + FilterGraph.RoundingTicks && time < video.EndOf(segment) - FilterGraph.RoundingTicks)
        ?? [];

    private static int RoundUp(int pixels) => (pixels + Margin - 1) / Margin * Margin;

    private static string Mark(int top, long[] times)
    {
        var isNeeded = FilterGraph.Search(
            times,
            time => $"gte(t,{Seconds(time, -1)})",
            time => $"between(t,{Seconds(time, -1)},{Seconds(time, 1)})"
        );
        return $"drawbox=x={Margin / 2}:y={top}:w={Margin / 2}:h=4:c=white:t=fill:enable='{isNeeded}'";

        static string Seconds(long time, int side) =>
            OutputClock.SecondsOfTicks(time + OutputClock.ShiftTicks + (side * (FilterGraph.RoundingTicks + 1)));
    }
}
