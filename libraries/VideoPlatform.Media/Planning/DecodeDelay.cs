using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Decides how far decoding runs ahead of presentation, in ticks. Chunks are encoded apart and share one edit list, so the plan must know a
/// delay that suffices for all: the time on screen of the frames that wait while a B-frame is decoded.
/// </summary>
internal static class DecodeDelay
{
    /// <summary>Players that ignore edit lists show everything this much later than its captions, at most.</summary>
    public const int MaxTicks = VideoPlan.Timescale / 5;

    /// <returns>0 if frames last so long that the encoders must do without B-frames.</returns>
    public static int OfEncoded(VideoPlan video) =>
        video.Renditions.Any(each => EncoderProfile.Codec(each.Encoding.Codec).HasBFrames)
        && EncoderProfile.ReorderDepth * video.MaxFrameGap <= MaxTicks
            ? EncoderProfile.ReorderDepth * (int)video.MaxFrameGap
            : 0;

    /// <returns><see langword="null"/> if the source's B-frames would need more than <see cref="MaxTicks"/>.</returns>
    public static int? OfCopy(VideoPlan video, GopIndex source) =>
        source.ReorderDepth * video.MaxFrameGap is <= MaxTicks and var ticks ? Math.Max((int)ticks, OfEncoded(video)) : null;
}
