namespace VideoPlatform.Media.Optimizing;

/// <summary>One of the ladders of an optimised version, with the rate factors that are searched for it.</summary>
/// <param name="Suffix">Follows the name of the H.264 rendition of the same size.</param>
/// <param name="MaxCrf">Flat areas, such as slides, have a high SSIM even where their few details are damaged.</param>
/// <param name="DecibelsPerCrf">The usual loss of SSIM, until two trials show the title's own.</param>
internal sealed record RenditionFamily(string Suffix, VideoEncoding First, double MinCrf, double MaxCrf, double Step, double DecibelsPerCrf)
{
    public const string Av1Encoder = "libsvtav1";

    /// <summary>SVT-AV1 before 3.0 refuses smaller frames.</summary>
    public const int MinAv1Side = 64;

    public static RenditionFamily H264 { get; } = new("", new("libx264", "yuv420p", "", 25), 14, 28, 0.25, 0.45);

    public static RenditionFamily Av1 { get; } = new("-av1", new(Av1Encoder, "yuv420p", "", 38), 10, 58, 1, 0.15);

    /// <summary>HDR signals have less contrast, so SSIM overrates them.</summary>
    public static RenditionFamily Hdr { get; } = new("-hdr", new(Av1Encoder, "yuv420p10le", "", 32), 16, 32, 1, 0.15);

    public static RenditionFamily Of(string name) =>
        Array.Find([Av1, Hdr], family => name.EndsWith(family.Suffix, StringComparison.Ordinal)) ?? H264;

    /// <returns>HLS's name for the source's dynamic range, or <see langword="null"/> for SDR.</returns>
    public static string? RangeOf(PictureFormat picture) =>
        picture.Conversion switch
        {
            ColourConversion.Pq => "PQ",
            ColourConversion.Hlg => "HLG",
            _ => null,
        };

    public RenditionPlan At(RenditionPlan rung, double crf) =>
        rung with
        {
            Name = rung.Name + Suffix,
            Encoding = First with { Preset = rung.Encoding.Preset, Crf = crf, Tuning = this == H264 ? "bframes=8" : Av1Tuning(rung) },
        };

    /// <summary>Returns the plan of one ffmpeg that encodes these renditions of this family.</summary>
    public MediaPlan Narrow(MediaPlan plan, IEnumerable<RenditionPlan> renditions)
    {
        var picture = plan.Video!.Picture;
        if (this == Hdr)
        {
            var transfer = picture.Conversion is ColourConversion.Pq ? "smpte2084" : "arib-std-b67";
            picture = picture with { Conversion = ColourConversion.KeptHdr, Colours = new("bt2020nc", "bt2020", transfer) };
        }

        return plan with
        {
            Video = plan.Video with { Picture = picture, Renditions = [.. renditions] },
        };
    }

    /// <summary>With shorter groups of frames, 2160p in 10 bits reserves 1.7 GB instead of 2.9.</summary>
    private static string Av1Tuning(RenditionPlan rung) =>
        $"mbr={Math.Min(rung.MaxKbps, 100_000)}{((long)rung.Width * rung.Height > 1920 * 1200 ? ":hierarchical-levels=3" : "")}";
}
