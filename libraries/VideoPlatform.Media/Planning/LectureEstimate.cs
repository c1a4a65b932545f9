namespace VideoPlatform.Media.Planning;

/// <summary>What a video needs in which little moves, whatever bit rate it was uploaded with (ADR 86).</summary>
/// <param name="PeakKbps">The bit rate that is expected of its top rendition.</param>
/// <param name="IsStill">Whether most frames equal the one before them.</param>
internal sealed record LectureEstimate(double PeakKbps, bool IsStill)
{
    /// <summary>From this changing part of the picture on, a video counts as film.</summary>
    private const double MaxBusyPart = 0.25;

    /// <summary>A pointer or a pen changes less of the picture, and a camera in a corner more.</summary>
    private const double MaxStillPart = 0.003;

    /// <summary>A recorder that stores only the frames that change leaves at least this part of them to be repeated.</summary>
    private const double MinRepeatedPart = 0.75;

    /// <summary>The part of a rung's cap that the key frames of detailed slides take.</summary>
    private const double KeyFramePart = 0.08;

    /// <summary>A camera that is scaled into a corner has more detail than the same area of a film.</summary>
    private const double CornerWeight = 2;

    /// <returns><see langword="null"/> for film, and if the motion is unknown.</returns>
    public static LectureEstimate? Of(SourceReading source, FrameTimes shown, RenditionPlan top)
    {
        if (source.Motion is not var (usual, busy))
        {
            return null;
        }
        var repeated = (double)shown.Again.Count / shown.Count;
        if (repeated >= MinRepeatedPart)
        {
            (usual, busy) = (0, busy * (1 - repeated));
        }
        else if (!AreApart(source.Index.Gops, shown))
        {
            return null;
        }
        return busy <= MaxBusyPart ? new(top.MaxKbps * (KeyFramePart + (CornerWeight * busy)), usual <= MaxStillPart) : null;
    }

    /// <summary>Each point is read from the key frame before it. With few of those, all can have shown a film's title.</summary>
    private static bool AreApart(GopIndex? gops, FrameTimes shown) =>
        SourceMotion
            .PointsBetween(shown.Ticks[0], shown.End)
            .DistinctBy(point => gops?.Keys.FindLastIndex(key => key.Ticks <= point))
            .Count()
        > SourceMotion.Points / 2;
}
