namespace VideoPlatform.Media.Encoders;

/// <summary>Shapes frames, in this order: deinterlace, crop, turn, flatten alpha, fit. Upright progressive video is fitted first.</summary>
internal static class GeometryFilters
{
    public static IEnumerable<string> InputOptions(PictureFormat picture, int stream) =>
        [
            // Newer versions give every frame the aspect that they have probed. Unprobed H.264 reorders safely only if it is strict.
            .. picture is { ChangesAspect: true, Aspects: null } ? (string[])["-nofind_stream_info", "-strict", "strict"] : [],
            // ffmpeg would turn frames before they are deinterlaced, and only those that carry a matrix.
            .. picture.Orientation is null ? [] : (string[])["-noautorotate"],
            .. picture.FitsFrames ? (string[])["-reinit_filter", "0"] : [],
            .. picture.Decoder is null ? [] : (string[])[$"-c:{stream}", picture.Decoder],
        ];

    public static IEnumerable<string> Deinterlace(PictureFormat picture) =>
        picture.Interlaced ? [$"bwdif=mode=send_frame:parity=auto:deint={(picture.IsPartlyInterlaced ? "interlaced" : "all")}"] : [];

    /// <summary>
    /// Applies <see cref="PictureFormat.FitsFrames"/>. Only scale and pad accept frames that change, so no filter before them may read
    /// pixels. Full range is converted here, because pad and premultiply would make its black gray.
    /// </summary>
    /// <returns>The filters, and the format that they leave.</returns>
    public static (string[] Filters, PictureFormat Result) FitFrames(PictureFormat picture)
    {
        if (!picture.FitsFrames)
        {
            return ([], picture);
        }
        var (width, height) = FittedSize(picture);
        var range = picture.Conversion is ColourConversion.FullRange ? ":in_range=pc:out_range=tv" : "";
        string[] filters =
        [
            $"scale={Side(width, $"{height}*a")}:{Side(height, $"{width}/a")}:flags=bicubic:eval=frame{range}",
            picture.HasAlpha ? "format=yuva444p" : "format=yuv420p",
            $"pad={width}:{height}:(ow-iw)/2:(oh-ih)/2:eval=frame",
        ];
        return (filters, picture with { ChangesSize = false, Conversion = ColourConversion.None });

        // Frames of the planned size get no bars, even if it is odd.
        string Side(int whole, string scaled) =>
            $"'if(eq(iw,{picture.Width})*eq(ih,{picture.Height}),{whole},clip(2*round({scaled}/2),2,{whole}))'";
    }

    public static (int Width, int Height) FittedSize(PictureFormat picture) =>
        (Math.Max(2, picture.Width & ~1), Math.Max(2, picture.Height & ~1));

    public static IEnumerable<string> Upright(PictureFormat picture)
    {
        if (picture.Crop is { } crop)
        {
            // From 7.1, ffmpeg has cropped already. The filter then changes nothing, because it keeps its window within the frame.
            yield return $"crop='min(iw,{crop.Width})':'min(ih,{crop.Height})':{crop.Left}:{crop.Top}";
        }
        if (picture.Orientation is { } orientation)
        {
            yield return Turn(orientation);
        }
        if (picture.HasAlpha)
        {
            yield return picture.Conversion is ColourConversion.Rgb
                ? "format=gbrap,premultiply=inplace=1"
                : "format=yuva444p,premultiply=inplace=1";
        }
    }

    public static string Turn(Orientation orientation) =>
        orientation switch
        {
            (true, true, false) => "transpose=clock",
            (true, false, true) => "transpose=cclock",
            (true, true, true) => "transpose=clock_flip",
            (true, false, false) => "transpose=cclock_flip",
            (false, true, true) => "hflip,vflip",
            (false, true, false) => "hflip",
            _ => "vflip",
        };

    /// <summary>Scales frames of any shape into a rendition, between black bars. A new pixel aspect does not restart the filters.</summary>
    public static string Fit(PictureFormat picture, int width, int height)
    {
        // The filters of 7.1 see the first frame's pixel aspect on every frame, so the plan has to tell them.
        var shape = picture.Aspects is { } runs ? $"(a*{AspectNow([.. runs])})" : "dar";
        return $"scale='2*round(min({width},{height}*{shape})/2)':'2*round(min({height},{width}/{shape})/2)':flags=bicubic:eval=frame,"
            + $"pad={width}:{height}:(ow-iw)/2:(oh-ih)/2:eval=frame";
    }

    private static string AspectNow(AspectRun[] runs) =>
        FilterGraph.Search(
            runs,
            run => $"gte(t,{OutputClock.SecondsOfTicks(run.Start + OutputClock.ShiftTicks - FilterGraph.RoundingTicks)})",
            run => $"{Math.Clamp(run.Aspect, 0.1, 10):0.####}"
        );
}
