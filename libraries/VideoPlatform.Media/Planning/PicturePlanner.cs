using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Decides how frames are converted to progressive 8-bit 4:2:0 with square pixels, and which colours the output declares.
/// </summary>
internal static class PicturePlanner
{
    private static readonly OutputColours _bt709 = new("bt709", "bt709", "bt709");

    /// <summary>Plans from declared properties alone, as for a live broadcast.</summary>
    public static PictureFormat Plan(VideoStream video) =>
        Plan(video, GeometryPlanner.SizeOf(video, null), video.ClockwiseRotation is 90 or 270);

    public static PictureFormat Plan(IMediaAnalysis probe, PictureSamples samples, SourceIndex index)
    {
        var frames = index.Frames!;
        var (video, raw) = (probe.Video!, probe.RawOf(probe.Video!));
        var crop = GeometryPlanner.CropOf(probe);
        var orientation = GeometryPlanner.OrientationOf(raw.Side("displaymatrix") ?? samples.Matrices.ElementAtOrDefault(0));
        var size = samples.Largest ?? GeometryPlanner.SizeOf(video, crop);
        var picture = Plan(video, size, orientation?.Transposes == true);
        if (picture.Decoder is not null && index.Alpha is not AlphaFrames.ToTheEnd)
        {
            picture = picture with { HasAlpha = false, Decoder = null };
        }
        var isPlain =
            video is { PixelFormat: "yuv420p" or "yuvj420p" or "yuva420p", Rotation: 0 }
            && picture is { Interlaced: false, Conversion: ColourConversion.None or ColourConversion.FullRange }
            && samples is { IsInterlaced: false, ChangesAspect: false, Matrices: [] }
            && (crop, orientation, size.Aspect) is (null, null, 1);
        return picture with
        {
            FitsFrames = isPlain,
            Interlaced = picture.Interlaced || samples.IsInterlaced,
            IsPartlyInterlaced = samples is { IsInterlaced: true, IsProgressive: true },
            DropRepeated = frames.Repeated > 0,
            ChangesSize = samples.Largest is not null,
            ChangesAspect = samples.ChangesAspect,
            HasStrays = frames.Strays > 0,
            Crop = samples.Largest is null ? crop : null,
            Orientation = orientation,
            Grid = frames.Grid(),
            PeakNits = picture.Conversion is ColourConversion.Pq or ColourConversion.Hlg
                ? PeakOf(samples.Peaks.Content, raw.Side("max_content"), samples.Peaks.Display, raw.Side("max_luminance"))
                : null,
        };
    }

    private static PictureFormat Plan(VideoStream video, PictureSize size, bool isTransposed)
    {
        var (width, height) = (Math.Max(1, (int)Math.Round(size.Width * Math.Clamp(size.Aspect, 0.1, 10))), size.Height);
        if (isTransposed)
        {
            (width, height) = (height, width);
        }
        var conversion = ConversionOf(video);
        return new PictureFormat(width, height, video.IsInterlaced, DropRepeated: false, conversion, ColoursOf(video, conversion))
        {
            IsFullRange = IsFullRange(video),
            HasAlpha = GeometryPlanner.HasAlpha(video),
            Decoder = GeometryPlanner.AlphaDecoderOf(video),
            Matrix = KeepsMatrix(conversion) ? null : MatrixOf(video),
        };
    }

    /// <summary>Returns the first peak that HDR can have. Files declare 0 for unknown, and values in the wrong unit.</summary>
    private static double PeakOf(params string?[] declared) =>
        declared
            .Select(text => $"{text}/1".Split('/'))
            .Select(parts => double.TryParse(parts[0], out var value) && double.TryParse(parts[1], out var unit) ? value / unit : 0)
            .FirstOrDefault(nits => nits is >= 100 and <= 10_000, 1000);

    private static string? MatrixOf(VideoStream video) =>
        video.ColorSpace switch
        {
            "bt709" or "smpte240m" or "fcc" => video.ColorSpace,
            "smpte170m" or "bt470bg" => "bt601",
            "bt2020nc" or "bt2020c" => "bt2020",
            _ => null,
        };

    private static bool KeepsMatrix(ColourConversion conversion) =>
        conversion is ColourConversion.None or ColourConversion.FullRange or ColourConversion.LimitedGray;

    private static bool IsFullRange(VideoStream video) =>
        video.ColorRange == "pc" || video.PixelFormat?.StartsWith("yuvj", StringComparison.Ordinal) == true;

    private static ColourConversion ConversionOf(VideoStream video) =>
        video switch
        {
            { ColorTransfer: "smpte2084" } => ColourConversion.Pq,
            { ColorTransfer: "arib-std-b67" } => ColourConversion.Hlg,
            { ColorPrimaries: "smpte432" or "smpte431" } => ColourConversion.DisplayP3,
            { ColorPrimaries: "bt2020" } or { ColorSpace: "bt2020nc" or "bt2020c", ColorPrimaries: not "bt709" } =>
                ColourConversion.WideGamut,
            { PixelFormat: { } format }
                when format.Contains("rgb")
                    || format.Contains("bgr")
                    || format.StartsWith("gbr", StringComparison.Ordinal)
                    || format == "pal8" => ColourConversion.Rgb,
            { ColorSpace: "smpte240m" or "fcc" or "bt2020nc" or "bt2020c" } => ColourConversion.OtherMatrix,
            _ when IsFullRange(video) => ColourConversion.FullRange,
            { PixelFormat: { } format } when format.StartsWith("gray", StringComparison.Ordinal) => ColourConversion.LimitedGray,
            _ => ColourConversion.None,
        };

    private static OutputColours ColoursOf(VideoStream video, ColourConversion conversion)
    {
        if (!KeepsMatrix(conversion))
        {
            return _bt709;
        }

        // By convention, untagged video is BT.709 if it is HD, and BT.601 if it is smaller. A wide film has HD's width only.
        var (width, height) = video.Size;
        var assumed =
            Math.Min(width, height) >= 720 || Math.Max(width, height) >= 1280
                ? _bt709
                : new OutputColours("smpte170m", "smpte170m", "bt709");
        return new OutputColours(
            video.ColorSpace is "bt709" or "smpte170m" or "bt470bg" ? video.ColorSpace : assumed.Matrix,
            video.ColorPrimaries is "bt709" or "smpte170m" or "bt470bg" ? video.ColorPrimaries : assumed.Primaries,
            video.ColorTransfer is "bt709" or "smpte170m" ? video.ColorTransfer : assumed.Transfer
        );
    }
}
