using System.ComponentModel.DataAnnotations;
using System.Globalization;
using VideoPlatform.Media.Optimizing;

namespace Processing.Worker.Tasks;

public sealed class EncodingOptions
{
    public const string Section = "Encoding";

    private const string Between = "Encoding:{0} must be between {1} and {2}.";
    private const string Cap = "(2160|1440|1080|720|480|360|240)=[1-9][0-9]{2,4}";

    /// <summary>Which videos get an optimised version without their owners' request.</summary>
    [AllowedValues("off", "watched", "all", ErrorMessage = "Encoding:Optimize must be off, watched or all. In YAML, quote \"off\".")]
    public string Optimize { get; set; } = "watched";

    /// <summary>Requests for its manifest from which a video counts as watched.</summary>
    [Range(1, int.MaxValue, ErrorMessage = Between)]
    public int WatchedViews { get; set; } = 5;

    /// <summary>The age from which a watched version is optimised. Owners often edit or delete a new video.</summary>
    [Range(0, 525_600, ErrorMessage = Between)]
    public int WatchedDelayMinutes { get; set; } = 60;

    [Range(0.9, 0.999, ErrorMessage = Between)]
    public double TargetSsim { get; set; } = OptimizationGoal.DefaultSsim;

    /// <summary>Caps that replace the default ladder's, such as <c>1080=4000,720=2000</c>.</summary>
    [RegularExpression(
        $"^{Cap}(,{Cap})*$",
        ErrorMessage = "Encoding:MaxKbps must list rungs with 100 to 99999 kbit/s, such as 1080=4000,720=2000."
    )]
    public string MaxKbps { get; set; } = "";

    [AllowedValues(
        "veryfast",
        "faster",
        "fast",
        "medium",
        "slow",
        "slower",
        "veryslow",
        ErrorMessage = "Encoding:Preset must be one of x264's presets, veryfast to veryslow."
    )]
    public string Preset { get; set; } = OptimizationGoal.DefaultPreset;

    /// <summary>For videos whose owners have not chosen.</summary>
    public bool NormalizeLoudness { get; set; }

    [Range(-31.0, -10.0, ErrorMessage = Between)]
    public double LoudnessLufs { get; set; } = -23;

    /// <summary>No repair starts while old versions of this size are kept for their viewers. 0 turns repairs off.</summary>
    [Range(0, long.MaxValue, ErrorMessage = Between)]
    public long RepairSpareBytes { get; set; } = 20L << 30;

    internal MediaSettings WithCaps(MediaSettings settings)
    {
        var caps = MaxKbps.Split(',').Select(cap => cap.Split('=')).ToList();
        return settings with { Ladder = [.. settings.Ladder.Select(Capped)] };

        LadderRung Capped(LadderRung rung) =>
            caps.FindLast(cap => cap[0] == $"{rung.ShortSide}") is [_, var kbps]
                ? rung with
                {
                    MaxKbps = int.Parse(kbps, CultureInfo.InvariantCulture),
                }
                : rung;
    }
}
