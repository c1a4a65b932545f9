using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Converts a source's colours with filters that every build of ffmpeg has, so that chunks from different builds look the same (ADR 37).
/// </summary>
internal static class ColourFilters
{
    /// <summary>Ends a scale filter. JPEG cannot declare a matrix: viewers assume BT.601.</summary>
    public const string ToJpeg = "out_color_matrix=bt601:out_range=pc,format=yuvj420p";

    private const string CurveName = "to-linear.cube";
    private const int CurvePoints = 1024;

    /// <summary>The gamma of a standard display (ITU-R BT.1886).</summary>
    private const double Gamma = 2.4;

    /// <summary>Linear BT.2020 to BT.709.</summary>
    private const string From2020 = "rr=1.6605:rg=-0.5876:rb=-0.0729:gr=-0.1246:gg=1.1329:gb=-0.0083:br=-0.0181:bg=-0.1006:bb=1.1187";

    /// <summary>Linear Display P3 to BT.709.</summary>
    private const string FromP3 = "rr=1.2249:rg=-0.2249:gr=-0.0421:gg=1.0421:br=-0.0197:bg=-0.0786:bb=1.0983";

    /// <summary>The source's light levels are deleted afterwards, or newer versions would pass them on.</summary>
    private static string ToneMap(double? peakNits) =>
        $"format=gbrpf32le,lut1d={CurveName},setparams=color_trc=linear,colorchannelmixer={From2020},"
        + $"tonemap=hable:desat=0:peak={peakNits / 100 ?? 0},{WithoutDolbyVision},"
        + "sidedata=delete:MASTERING_DISPLAY_METADATA,sidedata=delete:CONTENT_LIGHT_LEVEL,scale,format=gbrp16le";

    /// <summary>From 7.1, ffmpeg would write its metadata into AV1. Older versions know its type only by the number.</summary>
    private const string WithoutDolbyVision = "sidedata=delete:24";

    private const string To709 = "out_color_matrix=bt709:out_range=tv";

    /// <param name="scale">A scale filter, which gets further options.</param>
    public static string Convert(PictureFormat picture, string scale)
    {
        return picture.Conversion switch
        {
            ColourConversion.FullRange => $"{scale}:in_range=pc:out_range=tv",
            // Equal ranges keep the levels. From 7.1, ffmpeg reads gray as full range even with in_range=tv.
            ColourConversion.LimitedGray => $"{scale}:in_range=pc:out_range=pc",
            ColourConversion.Rgb => $"{scale}:{To709}",
            ColourConversion.WideGamut => ThroughLinear("bt2020", Gamut(From2020)),
            ColourConversion.DisplayP3 => ThroughLinear("bt709", Gamut(FromP3)),
            ColourConversion.Pq or ColourConversion.Hlg => ThroughLinear("bt2020", ToneMap(picture.PeakNits)),
            ColourConversion.KeptHdr => $"{From("bt2020")}:out_color_matrix=bt2020:out_range=tv,{WithoutDolbyVision}",
            ColourConversion.OtherMatrix => $"{From("bt709")}:{To709}",
            _ => scale,
        };

        string From(string usual) => $"{scale}:in_color_matrix={picture.Matrix ?? usual}:in_range={(picture.IsFullRange ? "pc" : "tv")}";

        string ThroughLinear(string matrix, string filters) => $"{From(matrix)},{filters},{Power(1 / Gamma)},scale={To709}";
    }

    /// <summary>Tags the frames. From 7.1, ffmpeg converts untagged frames to the encoder's matrix, and ignores its other tags.</summary>
    public static string Declare(OutputColours colours) =>
        $"format={(colours.IsHdr ? "yuv420p10le" : "yuv420p")},"
        + $"setparams=range=tv:colorspace={colours.Matrix}:color_primaries={colours.Primaries}:color_trc={colours.Transfer}";

    /// <summary>Writes the table that <see cref="Convert"/> reads for HDR: light by signal, where 1 is 100 cd/m².</summary>
    public static async Task PrepareAsync(PictureFormat picture, string workDir, CancellationToken ct)
    {
        if (picture.Conversion is not (ColourConversion.Pq or ColourConversion.Hlg))
        {
            return;
        }
        var rows = Enumerable
            .Range(0, CurvePoints)
            .Select(point => point / (CurvePoints - 1.0))
            .Select(signal => picture.Conversion is ColourConversion.Pq ? Pq(signal) : Hlg(signal))
            .Select(light => $"{light:0.########} {light:0.########} {light:0.########}");
        var path = Path.Combine(workDir, CurveName);
        await File.WriteAllLinesAsync(path, rows.Prepend($"LUT_1D_SIZE {CurvePoints}"), ct);
        SandboxFiles.LetRead(path);
    }

    private static string Gamut(string matrix) => $"format=gbrp16le,{Power(Gamma)},colorchannelmixer={matrix}";

    private static string Power(double exponent) =>
        $"lutrgb={string.Join(':', "rgb".Select(plane => $"{plane}=gammaval({exponent:0.######})"))}";

    /// <summary>The perceptual quantizer of ITU-R BT.2100, up to 10,000 cd/m².</summary>
    private static double Pq(double signal)
    {
        var power = Math.Pow(signal, 1 / 78.84375);
        return 100 * Math.Pow(Math.Max(power - 0.8359375, 0) / (18.8515625 - (18.6875 * power)), 1 / 0.1593017578125);
    }

    /// <summary>Hybrid log-gamma of ITU-R BT.2100 on a display of 1,000 cd/m², with the system gamma applied to each channel.</summary>
    private static double Hlg(double signal) =>
        10 * Math.Pow(signal <= 0.5 ? signal * signal / 3 : (Math.Exp((signal - 0.55991073) / 0.17883277) + 0.28466892) / 12, 1.2);
}
