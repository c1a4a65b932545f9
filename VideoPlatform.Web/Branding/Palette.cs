using Lifecycle.Contracts.Branding;

namespace VideoPlatform.Web.Branding;

/// <summary>Derives readable shades of an accent colour, for the light theme and for the dark one, which the player has too.</summary>
internal static class Palette
{
    /// <summary>As in app.css.</summary>
    public const string Default = "#3451d1";

    /// <summary>The darkest background of the light theme in app.css, and the lightest of the dark theme.</summary>
    private static readonly Rgb _light = new(0xf6, 0xf7, 0xf9),
        _dark = new(0x1e, 0x22, 0x2b);

    /// <returns>Declarations of the variables that app.css reads, or <see langword="null"/> without a colour.</returns>
    public static string? StyleOf(string? colour) =>
        Rgb.Read(colour ?? "") is { } accent
            ? Theme("light", accent, _light, Rgb.Black) + Theme("dark", accent.ReadableOn(_dark, 7), _dark, Rgb.White)
            : null;

    private static string Theme(string name, Rgb accent, Rgb background, Rgb opposite)
    {
        var soft = background.Mix(accent, 0.08);
        var text = accent.ReadableOn(soft).ReadableOn(background); // a pale accent makes soft the lighter of the two
        return $"--{name}-accent:{text};--{name}-accent-strong:{text.Mix(opposite, 0.2)};--{name}-accent-soft:{soft};";
    }
}
