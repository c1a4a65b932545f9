using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.Optimizing;

/// <summary>Joins the new tracks that are better over their whole length with the served ones. Reads no files.</summary>
public static class OptimizedVersion
{
    /// <summary>Of the bytes of the rendition that a new one has to beat. Samples must promise more.</summary>
    private const double MaxShare = 0.98;

    /// <param name="encoded">The tracks of <paramref name="plan"/>.</param>
    /// <returns><see langword="null"/> if nothing is better.</returns>
    public static FinalizedMedia? Merge(MediaPlan plan, FinalizedMedia served, FinalizedMedia encoded)
    {
        var (old, made) = (served.Catalogue, encoded.Catalogue);
        var video = old.Video.Select(each => Best(each, RenditionFamily.H264)!).ToList();
        var av1 = video.ConvertAll(each => Best(each, RenditionFamily.Av1) is { } other && IsSmaller(other, each) ? other : null);
        var hdr = video.Select(each => Best(each, RenditionFamily.Hdr)).OfType<VideoRendition>().ToList();
        var catalogue = old with
        {
            Version = made.Version,
            Video = video,
            Audio = made.Audio.Count > 0 ? made.Audio : old.Audio,
            Alternatives =
            [
                .. av1 is [not null, ..] ? av1.OfType<VideoRendition>() : [],
                .. hdr.Select(each => each with { VideoRange = RenditionFamily.RangeOf(plan.Video!.Picture) }),
            ],
        };
        if (catalogue.Tracks.All(old.Tracks.Contains))
        {
            return null;
        }

        var report = served.Report with
        {
            Checks =
                made.Video.Count > 0 ? [.. encoded.Report.Checks.UnionBy(served.Report.Checks, each => each.Name)] : served.Report.Checks,
            Source = served.Report.Source?.Select(each => hdr.Count > 0 && each.Subject == "colour" ? KeptHdr(each) : each).ToList(),
        };
        return new(catalogue with { Optimization = Describe(plan, old, catalogue) }, report);

        VideoRendition? Best(VideoRendition rung, RenditionFamily family)
        {
            var name = rung.Name + family.Suffix;
            var existing = old.Tracks.OfType<VideoRendition>().FirstOrDefault(each => each.Name == name);
            return made.Video.FirstOrDefault(each =>
                each.Name == name && HasFramesOf(each, rung) && (existing is null || IsSmaller(each, existing))
            ) ?? existing;
        }
    }

    private static SourceEntry KeptHdr(SourceEntry colour) =>
        colour with
        {
            Outcome = "kept",
            Detail = "HDR has 10-bit renditions. The others were tone-mapped to BT.709.",
        };

    private static long BytesOf(Track track) => track.Segments.Sum(segment => segment.Object.Bytes);

    private static bool IsSmaller(Track track, Track rival) => BytesOf(track) <= MaxShare * BytesOf(rival);

    private static bool HasFramesOf(Track track, Track other) =>
        track.Segments.Select(each => (each.Start, each.Samples)).SequenceEqual(other.Segments.Select(each => (each.Start, each.Samples)));

    private static OptimizationReport Describe(MediaPlan plan, Catalogue old, Catalogue merged)
    {
        var measured = plan.Optimization!;
        var earlier = old.Optimization?.Renditions ?? [];
        return new(
            measured.TargetSsim,
            measured.ServedSsim.Count == 0 ? earlier : [.. merged.Tracks.OfType<VideoRendition>().Select(Of)],
            measured.Loudness
        );

        RenditionQuality Of(VideoRendition track)
        {
            if (old.Tracks.Contains(track))
            {
                return earlier.FirstOrDefault(each => each.Name == track.Name) ?? First(track, measured.ServedSsim[track.Name]);
            }

            var family = RenditionFamily.Of(track.Name);
            return Of(old.Video.First(rung => rung.Name + family.Suffix == track.Name)) with
            {
                Name = track.Name,
                Codec = family == RenditionFamily.H264 ? "h264" : "av1",
                VideoRange = track.VideoRange ?? "SDR",
                Crf = plan.Video!.Renditions.First(each => each.Name == track.Name).Encoding.Crf,
                Ssim = measured.Ssim[track.Name],
                Bytes = BytesOf(track),
            };
        }
    }

    private static RenditionQuality First(VideoRendition track, double ssim) =>
        new(track.Name, track.Width, track.Height, "h264", "SDR", null, ssim, BytesOf(track), ssim, BytesOf(track));
}
