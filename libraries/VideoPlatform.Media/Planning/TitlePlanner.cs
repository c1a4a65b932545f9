using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Spares a title needless work: drops rungs, has the source copied as the top rendition (ADR 55), and has still frames repeated (ADR 86).
/// It uses only what planning has read already. The chunks check what needs every frame.
/// </summary>
/// <param name="plan">Encodes the whole ladder, and has no chunks yet.</param>
internal sealed class TitlePlanner(SourceReading source, MediaPlan plan, FrameTimes shown)
{
    /// <summary>A fast encode of a well compressed source can need several times its bytes.</summary>
    private const double MaxGrowth = 4;

    /// <summary>The bit rate of a copied segment, relative to the cap that the average must keep.</summary>
    private const double MaxPeak = 2;

    /// <summary>The bit rate of a copied lecture, relative to what its content needs. Above it, encoding saves viewers much.</summary>
    private const double MaxWaste = 2;

    /// <summary>A browser's key frames are blurred. With a second reference, the sharp frame after one costs next to nothing.</summary>
    private const string StillTuning = $"{AvcRepeater.EncoderParameters}:ref=2:rc-lookahead=20:trellis=1";

    /// <summary>x264 makes a frame sharper the longer it is shown, so text stays as sharp with a higher rate factor.</summary>
    private const double StillCrfMargin = 1;

    private readonly VideoPlan _video = plan.Video!;
    private readonly GopIndex? _gops = source.Index.Gops;
    private readonly LectureEstimate? _lecture = LectureEstimate.Of(source, shown, plan.Video!.Renditions[0]);

    /// <returns>The plan with its chunks, and why the source is not copied although the settings ask for it.</returns>
    public (MediaPlan Plan, string? Refusal) Plan()
    {
        var peak = _gops?.PeakKbps(plan.DurationSeconds) ?? double.PositiveInfinity;
        var encoded = WithChunks(
            _video with
            {
                Renditions = Needed(Math.Min(MaxGrowth * peak, _lecture?.PeakKbps ?? double.PositiveInfinity)),
            }
        );
        return !plan.Settings.CopiesVideo ? (encoded, null)
            : Refusal(encoded.Video!.Renditions) is { } refusal ? (encoded, refusal)
            : Copy(encoded, _gops!);
    }

    private string? Refusal(IReadOnlyList<RenditionPlan> renditions) =>
        source.Original.Video is not { CodecName: "h264", Profile: "Constrained Baseline" or "Main" or "High" }
            ? "the source is not H.264 in the Constrained Baseline, Main or High profile"
        : plan.Settings.Trims || _gops is { NeedsHiddenFrames: true } ? "a copy would contain frames that were trimmed off"
        : NeedsCorrection() ? "the frames or their times need a correction"
        : source.Probe.Video!.Size != (renditions[0].Width, renditions[0].Height) ? "the source is larger than the highest rung"
        : _gops is not { HasOpenGops: false, Keys: [{ Frames: 0 }, ..] } ? "the source has open GOPs"
        : source.Samples!.HasErrors ? "the source does not decode cleanly"
        : renditions.Count == 1 ? "early playback needs one encoded rendition"
        : null;

    private bool NeedsCorrection()
    {
        var (stream, picture) = (source.Probe.Video!, _video.Picture with { FitsFrames = false });
        return picture != new PictureFormat(stream.Size.Width, stream.Size.Height, false, false, ColourConversion.None, picture.Colours)
            || stream.Rotation != 0
            || source.Samples!.Matrices.Count > 0
            || source.Header.ChangesSpeed
            || Normalizer.MayLackTimes(source.Original)
            || source.Header.Tracks.GetValueOrDefault(stream.Index) is { IsCropped: true } or { HasSeveralDescriptions: true }
            || _gops?.Frames != shown.Count;
    }

    private (MediaPlan Plan, string? Refusal) Copy(MediaPlan encoded, GopIndex gops)
    {
        List<(long Ticks, int Frames, long Bytes)> keys = [(shown.Ticks[0], 0, 0), .. gops.Keys[1..], (shown.End, gops.Frames, gops.Bytes)];
        if (KeyFrameCuts.Choose(keys.ConvertAll(key => key.Ticks), plan.Settings.SegmentSeconds) is not { } cuts)
        {
            return (encoded, $"the key frames are too far apart for segments of {KeyFrameCuts.MaxPart * plan.Settings.SegmentSeconds} s");
        }
        var (top, average, peak) = (_video.Renditions[0], Kbps(0, keys.Count - 1), cuts.Zip(cuts.Skip(1), Kbps).Max());
        var padded = gops.IsPadded ? _lecture?.PeakKbps : null; // a copy leaves the padding out
        if ((padded ?? average) > top.MaxKbps || peak > MaxPeak * top.MaxKbps)
        {
            return (encoded, $"the bit rate is above {top.MaxKbps} kbit/s, or in one segment above {MaxPeak * top.MaxKbps}");
        }
        if ((padded ?? average) > MaxWaste * _lecture?.PeakKbps)
        {
            return (encoded, "the bit rate is far above what so little motion needs");
        }
        peak = Math.Min(peak, padded ?? peak);

        if (DecodeDelay.OfCopy(_video, gops) is not { } delay)
        {
            return (encoded, "the source's B-frames are decoded too long before they are shown");
        }

        var copying = WithChunks(
            _video with
            {
                Renditions = [top with { IsCopied = true }, .. Needed(peak).Skip(1).Select(BelowCopy)],
                Segments = [.. cuts.Zip(cuts.Skip(1), Segment)],
            }
        );
        return (copying.WithDelay(delay), null);

        double Kbps(int start, int end) =>
            (keys[end].Bytes - keys[start].Bytes) * 8 / 1000.0 / VideoPlan.SecondsOf(keys[end].Ticks - keys[start].Ticks);

        SegmentPlan Segment(int start, int end) =>
            new(keys[start].Ticks - plan.OriginTicks, shown.CutBefore(keys[start].Frames), keys[end].Frames - keys[start].Frames);

        // Players take the rendition with the higher bit rate for the better one. A third of the cap still holds a sharp key frame.
        RenditionPlan BelowCopy(RenditionPlan lower) =>
            lower with
            {
                MaxKbps = Math.Clamp((int)(peak * lower.ShortSide / top.ShortSide), lower.MaxKbps / 3, lower.MaxKbps),
            };
    }

    private IReadOnlyList<RenditionPlan> Needed(double peakKbps) =>
        plan.Settings.DropsRungs ? RungFilter.Needed(_video.Renditions, peakKbps) : _video.Renditions;

    private static RenditionPlan ForStills(RenditionPlan rendition) =>
        rendition with
        {
            Encoding = rendition.Encoding with { Tuning = StillTuning, Crf = rendition.Encoding.Crf + StillCrfMargin },
        };

    private MediaPlan WithChunks(VideoPlan video)
    {
        var (width, height) = source.Probe.Video!.Size;
        if (_lecture is { IsStill: true } && video.Picture.FitsFrames && video.Renditions.All(each => each.Encoding.Codec == "libx264"))
        {
            video = video with { RepeatsStills = true, Renditions = [.. video.Renditions.Select(ForStills)] };
        }
        var chunks = ChunkPlanner.Plan(video, shown, plan.OriginTicks, source.Probe.StartSeconds, (long)width * height, plan.Settings);
        return plan with { Video = video, Chunks = chunks };
    }
}
