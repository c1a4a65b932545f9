using System.Collections.Frozen;

namespace Lifecycle.Contracts.Media;

/// <summary>The extensions of media files. The platform itself goes by their content.</summary>
public static class MediaNames
{
    /// <summary>Too rare or ambiguous to pick the videos among other files.</summary>
    private static readonly FrozenSet<string> _others = """
        264 265 amv apng av1 avif bik bin braw dat dav dif dvr-ms gxf h264 h265 hevc insv ismv lrv m1v m2v m4s mj2 mjpeg mjpg mk3d mpv
        nut obu ogx r3d raw rm rmvb swf tmp webp wtv xvid y4m yuv ape au dts wv
        """.Split([' ', '\n']).ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>What the upload page offers, and what the upload of a folder takes.</summary>
    public static IReadOnlyList<string> Extensions { get; } =
    [
        .. ".3g2 .3gp .3gpp .asf .avi .divx .dv .f4v .flv .gif .ivf .m2p .m2t .m2ts .m4v .mkv .mod .mov .mp4 .mpe .mpeg .mpg".Split(' '),
        .. ".mts .mxf .ogm .ogv .qt .tod .trp .ts .vob .vro .webm .wmv".Split(' '),
        .. ".3ga .aac .ac3 .aif .aifc .aiff .amr .caf .eac3 .ec3 .flac .m4a .m4b .mka .mp2 .mp3 .oga .ogg .opus .spx .w64".Split(' '),
        .. ".wav .weba .wma".Split(' '),
    ];

    public static bool IsMedia(string name) => Extensions.Contains(Path.GetExtension(name), StringComparer.OrdinalIgnoreCase);

    /// <summary>Tells an extension from the end of a name such as "Dr. Who" or "Release 2.0".</summary>
    public static string WithoutExtension(string name) =>
        name.LastIndexOf('.') is > 0 and var dot && (IsMedia(name.TrimEnd()) || _others.Contains(name[(dot + 1)..].TrimEnd()))
            ? name[..dot]
            : name;
}
