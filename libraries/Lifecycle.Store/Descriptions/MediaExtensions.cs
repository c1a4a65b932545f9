using System.Collections.Frozen;

namespace Lifecycle.Store.Descriptions;

/// <summary>Tells the extension of a media file from the end of a name such as "Dr. Who" or "Release 2.0".</summary>
public static class MediaExtensions
{
    private static readonly FrozenSet<string> _known = """
        264 265 3g2 3gp 3gpp amv apng asf av1 avi avif bik bin braw dat dav dif divx dv dvr-ms f4v flv gif gxf h264 h265 hevc insv ismv ivf
        lrv m1v m2p m2t m2ts m2v m4s m4v mj2 mjpeg mjpg mk3d mkv mod mov mp4 mpe mpeg mpg mpv mts mxf nut obu ogg ogm ogv ogx qt r3d raw rm
        rmvb swf tmp tod trp ts vob vro webm webp wmv wtv xvid y4m yuv
        aac ac3 aif aifc aiff amr ape au caf dts eac3 flac m4a m4b mka mp2 mp3 oga opus spx w64 wav weba wma wv
        """.Split([' ', '\n']).ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    public static string Remove(string name) =>
        name.LastIndexOf('.') is > 0 and var dot && _known.Contains(name[(dot + 1)..].TrimEnd()) ? name[..dot] : name;
}
