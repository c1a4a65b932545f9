using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>Reads the crop, orientation and transparency of a source's video.</summary>
internal static class GeometryPlanner
{
    private static readonly string[] _alphaFormats =
    [
        "yuva",
        "gbrap",
        "rgba",
        "bgra",
        "argb",
        "abgr",
        "ya8",
        "ya16",
        "ayuv",
        "vuya",
        "uyva",
    ];

    public static PictureSize SizeOf(VideoStream video, CropPlan? crop) =>
        new(
            crop?.Width ?? video.Size.Width,
            crop?.Height ?? video.Size.Height,
            video.SampleAspectRatio is (> 0, > 0) and var (across, down) ? (double)across / down : 1
        );

    /// <summary>Returns the container's crop. Decoders apply the codec's own.</summary>
    public static CropPlan? CropOf(IMediaAnalysis probe)
    {
        var (raw, size) = (probe.RawOf(probe.Video!), probe.Video!.Size);
        var (left, top) = (Edge("left"), Edge("top"));
        var (width, height) = (size.Width - left - Edge("right"), size.Height - top - Edge("bottom"));
        return width > 0 && height > 0 && (width, height) != size ? new(width, height, left, top) : null;

        int Edge(string name) => ushort.TryParse(raw.Side($"crop_{name}"), out var pixels) ? pixels : 0;
    }

    /// <param name="matrix">A display matrix as ffprobe prints it: three rows, each after its offset.</param>
    /// <returns><see langword="null"/> for upright frames, and for angles that are no quarter turns. ffmpeg applies those itself.</returns>
    public static Orientation? OrientationOf(string? matrix)
    {
        var numbers = matrix?.Split([" ", "\n", "\\n"], StringSplitOptions.RemoveEmptyEntries).Where(word => int.TryParse(word, out _));
        const int Negligible = 1 << 10; // less than a degree
        return numbers?.Select(word => int.Parse(word) / Negligible).ToArray() switch
        {
            [0, not 0 and var b, _, not 0 and var c, 0, ..] => new(Transposes: true, FlipsAcross: c < 0, FlipsDown: b < 0),
            [var a, 0, _, 0, var d, ..] when a < 0 || d < 0 => new(Transposes: false, FlipsAcross: a < 0, FlipsDown: d < 0),
            _ => null,
        };
    }

    public static bool HasAlpha(VideoStream video) =>
        AlphaDecoderOf(video) is not null
        || _alphaFormats.Any(format => video.PixelFormat?.StartsWith(format, StringComparison.Ordinal) == true);

    /// <summary>WebM keeps alpha beside the frames, where only libvpx reads it.</summary>
    public static string? AlphaDecoderOf(VideoStream video) =>
        (video.CodecName, video.Tags?.FirstOrDefault(tag => tag.Key.Equals("alpha_mode", StringComparison.OrdinalIgnoreCase)).Value) switch
        {
            ("vp8", "1") => "libvpx",
            ("vp9", "1") => "libvpx-vp9",
            _ => null,
        };
}
