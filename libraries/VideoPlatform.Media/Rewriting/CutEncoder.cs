using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Optimizing;

namespace VideoPlatform.Media.Rewriting;

/// <summary>
/// Encodes the frames that remain of a segment, so that nothing refers to those that are cut off. They come from the rendition itself, and
/// so match their neighbours, whichever release has cropped and converted them.
/// </summary>
/// <param name="av1Preset">That of optimised versions, on which AV1's sequence header depends.</param>
internal sealed class CutEncoder(RewriteRun run, OptimizationReport? optimization, string av1Preset)
{
    /// <summary>Better than a rendition's, because these frames are encoded for the second time.</summary>
    private const double Crf = 19;

    /// <summary>The same for AV1, below the rendition's own rate factor.</summary>
    private const double Av1CrfMargin = 6;

    /// <summary>The rate control's buffer holds this many key frames, which have nearly all the bits of slides.</summary>
    private const int BufferedKeyFrames = 3;

    /// <summary>Slower presets can write raw macroblocks, which are aligned to bytes.</summary>
    private const string Preset = "faster";

    private const int MaxSegmentFrames = 1000;

    public static bool IsH264(Track track) => track.Codecs.StartsWith("avc1", StringComparison.Ordinal);

    /// <param name="first">The number of the first frame that remains, in presentation order.</param>
    /// <returns>The initialization segment for old and new frames, and the new ones, which are decoded in presentation order.</returns>
    /// <exception cref="InvalidDataException">They cannot be joined with the rendition's.</exception>
    public async Task<(TrackInit Init, IEnumerable<Sample> Frames)> EncodeAsync(
        VideoRendition track,
        TrackInit init,
        int index,
        int first,
        int count,
        CancellationToken ct
    )
    {
        var (segment, plan, profile) = (track.Segments[index], PlanOf(track, init), EncoderProfile.ForFile(RewriteRun.Settings));
        var keyFrameSeconds = segment.KeyFrameBytes * 8 / (plan.MaxKbps * 1000.0);
        profile = profile with { BufferSeconds = Math.Max(profile.BufferSeconds, BufferedKeyFrames * keyFrameSeconds) };
        string[] options =
        [
            "-vf",
            $"trim=start_frame={first}:end_frame={first + count}",
            .. profile.Video(plan, track.FrameRate, colours: null),
        ];
        var (encoded, frames) = await run.ConvertAsync(init, segment, options, ct);
        if (frames.Count != count)
        {
            throw new InvalidDataException($"A cut of {track.Name} has {frames.Count} frames instead of {count}.");
        }

        if (!IsH264(track))
        {
            return init.CodecBox("av01", "av1C").Span.SequenceEqual(encoded.CodecBox("av01", "av1C").Span)
                ? (init, frames)
                : throw new InvalidDataException($"The encoder no longer writes the sequence header of {track.Name}.");
        }

        AvcSplicer splicer = new(init, encoded);
        var group = (index * MaxSegmentFrames) + first;
        return (splicer.Init, frames.Select((frame, at) => frame with { Data = splicer.Convert(frame.Data.Span, at, group) }));
    }

    private RenditionPlan PlanOf(VideoRendition track, TrackInit init)
    {
        var maxKbps = Math.Max(100, track.PeakBandwidth / 1000); // players choose a rendition by its peak
        VideoEncoding h264 = new("libx264", "yuv420p", Preset, Crf) { Tuning = AvcSplicer.EncoderParameters };
        RenditionPlan plan = new(track.Name, track.Width, track.Height, maxKbps, "", h264);
        if (IsH264(track))
        {
            return plan with { Level = $"{SequenceParameters.Parse(AvcParameterSets.Of(init).Sequence).Level}" };
        }

        var family = RenditionFamily.Of(track.Name);
        var crf = optimization?.Renditions.FirstOrDefault(each => each.Name == track.Name)?.Crf ?? family.First.Crf;
        return family.At(plan with { Encoding = h264 with { Preset = av1Preset } }, crf - Av1CrfMargin);
    }
}
