using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Decides how frames are converted to progressive 8-bit 4:2:0 with square pixels, and which colours the output declares.
/// </summary>
internal static class PicturePlanner
{
    private static readonly OutputColours _bt709 = new("bt709", "bt709", "bt709");

    /// <param name="samples"><see langword="null"/> for a live broadcast, which has only declared properties.</param>
    public static PictureFormat Plan(VideoStream video, PictureSamples? samples = null, FrameTimes? frames = null)
    {
        var size = samples?.Largest ?? new(video.Size.Width, video.Size.Height, AspectOf(video));
        var (width, height) = (Math.Max(1, (int)Math.Round(size.Width * Math.Clamp(size.Aspect, 0.1, 10))), size.Height);
        if (video.ClockwiseRotation is 90 or 270)
        {
            (width, height) = (height, width);
        }
        var conversion = ConversionOf(video);
        return new PictureFormat(
            width,
            height,
            video.IsInterlaced || samples?.IsInterlaced == true,
            frames?.Repeated > 0,
            conversion,
            ColoursOf(video, conversion)
        )
        {
            IsFullRange = IsFullRange(video),
            IsPartlyInterlaced = samples is { IsInterlaced: true, IsProgressive: true },
            ChangesSize = samples?.Largest is not null,
            HasStrays = frames?.Strays > 0,
        };
    }

    private static double AspectOf(VideoStream video) =>
        video.SampleAspectRatio is (> 0, > 0) and var (across, down) ? (double)across / down : 1;

    private static bool IsFullRange(VideoStream video) =>
        video.ColorRange == "pc" || video.PixelFormat?.StartsWith("yuvj", StringComparison.Ordinal) == true;

    private static ColourConversion ConversionOf(VideoStream video) =>
        video switch
        {
            { ColorTransfer: "smpte2084" } => ColourConversion.Pq,
            { ColorTransfer: "arib-std-b67" } => ColourConversion.Hlg,
            { ColorSpace: "bt2020nc" or "bt2020c" } => ColourConversion.WideGamut,
            { PixelFormat: { } format }
                when format.Contains("rgb")
                    || format.Contains("bgr")
                    || format.StartsWith("gbr", StringComparison.Ordinal)
                    || format == "pal8" => ColourConversion.Rgb,
            { ColorPrimaries: "smpte432" or "smpte431" } => ColourConversion.DisplayP3,
            _ when IsFullRange(video) => ColourConversion.FullRange,
            { PixelFormat: { } format } when format.StartsWith("gray", StringComparison.Ordinal) => ColourConversion.LimitedGray,
            _ => ColourConversion.None,
        };

    private static OutputColours ColoursOf(VideoStream video, ColourConversion conversion)
    {
        if (conversion is not (ColourConversion.None or ColourConversion.FullRange or ColourConversion.LimitedGray))
        {
            return _bt709;
        }

        // By convention, untagged video is BT.709 if it is HD, and BT.601 if it is smaller.
        var assumed = Math.Min(video.Size.Width, video.Size.Height) >= 720 ? _bt709 : new OutputColours("smpte170m", "smpte170m", "bt709");
        return new OutputColours(
            video.ColorSpace is "bt709" or "smpte170m" or "bt470bg" ? video.ColorSpace : assumed.Matrix,
            video.ColorPrimaries is "bt709" or "smpte170m" or "bt470bg" ? video.ColorPrimaries : assumed.Primaries,
            video.ColorTransfer is "bt709" or "smpte170m" ? video.ColorTransfer : assumed.Transfer
        );
    }
}
