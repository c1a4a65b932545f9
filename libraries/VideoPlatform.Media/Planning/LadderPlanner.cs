using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media.Planning;

/// <summary>Chooses the renditions by the shorter side: none larger than the source, and at least one.</summary>
internal static class LadderPlanner
{
    /// <summary>
    /// A source that is larger than its best rung by this factor gets a rung of its own size. 1.31 times the size is about 1.5 times the
    /// bit rate. With <see cref="MediaSettings.FitsLadder"/>, any larger source does.
    /// </summary>
    private const double OwnRungFactor = 1.31;

    /// <summary>Practical limit of level 5.2, which hardware decoders share.</summary>
    private const int MaxLongSide = 4096;

    /// <summary>H.264 Annex A, table A-1: level, macroblocks per second, macroblocks per frame.</summary>
    private static readonly (string Level, int PerSecond, int PerFrame)[] _levels =
    [
        ("3.0", 40_500, 1_620),
        ("3.1", 108_000, 3_600),
        ("3.2", 216_000, 5_120),
        ("4.0", 245_760, 8_192),
        ("4.2", 522_240, 8_704),
        ("5.0", 589_824, 22_080),
        ("5.1", 983_040, 36_864),
        ("5.2", 2_073_600, 36_864),
        ("6.0", 4_177_920, 139_264),
        ("6.1", 8_355_840, 139_264),
        ("6.2", 16_711_680, 139_264),
    ];

    /// <summary>Each codec has a ladder of its own. All but the default one have their codec in their names: <c>720p-hvc1</c>.</summary>
    public static IReadOnlyList<RenditionPlan> Plan(int width, int height, double frameRate, MediaSettings settings) =>
        [
            .. settings
                .Ladder.DefaultIfEmpty(LadderRung.Default[^1])
                .GroupBy(rung => rung.Encoding?.Codec ?? settings.VideoCodec, StringComparer.Ordinal)
                .SelectMany(ladder => Rungs(Math.Min(width, height), [.. ladder], settings.FitsLadder))
                .Select(rung => settings.FitsLadder ? rung with { MaxKbps = (int)Math.Round(rung.MaxKbps * CapFactor(frameRate)) } : rung)
                .OrderByDescending(rung => rung.ShortSide)
                .Select(rung => Rendition(width, height, frameRate, rung, settings.DefaultEncoding))
                .DistinctBy(rendition => (rendition.Width, rendition.Height, rendition.Encoding.Codec)),
        ];

    /// <summary>Caps hold for 24 to 30 frames a second. Twice as many differ less from each other, and get 1.5 times the bits.</summary>
    private static double CapFactor(double frameRate) => Math.Pow(1.5, Math.Log2(Math.Max(frameRate, 12) / Math.Clamp(frameRate, 24, 30)));

    private static List<LadderRung> Rungs(int shortSide, IReadOnlyList<LadderRung> ladder, bool keepsSize)
    {
        var rungs = ladder.Where(rung => rung.ShortSide <= shortSide).OrderByDescending(rung => rung.ShortSide).ToList();
        if (rungs.Count == 0)
        {
            rungs.Add(Own(shortSide, ladder.MinBy(rung => rung.ShortSide)!));
        }
        else if (
            shortSide >= (keepsSize ? rungs[0].ShortSide + 2 : rungs[0].ShortSide * OwnRungFactor)
            && ladder.Any(rung => rung.ShortSide > shortSide)
        )
        {
            rungs.Insert(0, Own(shortSide, rungs[0]));
        }

        return rungs;
    }

    /// <summary>Returns a rung of the source's size, with a bit rate derived from a known rung's.</summary>
    private static LadderRung Own(int shortSide, LadderRung known) =>
        new(shortSide, Math.Max(100, (int)(known.MaxKbps * Math.Pow((double)shortSide / known.ShortSide, 1.5))), known.Encoding);

    private static RenditionPlan Rendition(int width, int height, double frameRate, LadderRung rung, VideoEncoding byDefault)
    {
        var scale = Math.Min(Math.Min(1, (double)rung.ShortSide / Math.Min(width, height)), (double)MaxLongSide / Math.Max(width, height));
        var (w, h) = (Even(width * scale, width), Even(height * scale, height));
        var encoding = rung.Encoding ?? byDefault;
        var suffix = encoding.Codec == byDefault.Codec ? "" : $"-{EncoderProfile.Codec(encoding.Codec).Tag}";
        return new RenditionPlan($"{rung.ShortSide}p{suffix}", w, h, rung.MaxKbps, Level(w, h, frameRate), encoding);
    }

    /// <summary>Rounds to an even number, because 4:2:0 halves the colour planes. Never exceeds the source.</summary>
    private static int Even(double size, int source)
    {
        var even = Math.Max(2, 2 * (int)Math.Round(size / 2, MidpointRounding.AwayFromZero));
        return even > source && even > 2 ? even - 2 : even;
    }

    private static string Level(int width, int height, double frameRate)
    {
        var blocks = (width + 15) / 16 * ((height + 15) / 16);
        return _levels.FirstOrDefault(level => blocks <= level.PerFrame && blocks * frameRate <= level.PerSecond, _levels[^1]).Level;
    }
}
