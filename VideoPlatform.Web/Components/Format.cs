using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Components;

/// <summary>Numbers as people read them, in the language of the request. Not for styles or the values of fields.</summary>
internal static class Format
{
    private static readonly string[] _units = [Text("{0} B"), Text("{0} kB"), Text("{0} MB"), Text("{0} GB"), Text("{0} TB")];

    public static string Number(double? value, string format = "") => PageLanguage.Current.Write(value, format);

    public static string Count(double count) => Number(count, "N0");

    // Translators: a .NET date format. d is the day, MMM the short month, MMMM the long one. Put words in single quotes.
    public static string Day(DateOnly? day) => PageLanguage.Current.Say("{0:d MMM}", day);

    /// <returns><c>4:05</c> or <c>1:04:05</c>.</returns>
    public static string Duration(double? seconds) =>
        seconds is not { } known ? ""
        : TimeSpan.FromSeconds(Math.Round(known)) is { TotalHours: >= 1 } hours ? $"{(int)hours.TotalHours}:{hours:mm\\:ss}"
        : $"{TimeSpan.FromSeconds(Math.Round(known)):m\\:ss}";

    /// <returns><c>0.4 s</c>, <c>40 s</c> or <c>12 min</c>.</returns>
    public static string Span(double? seconds) =>
        seconds switch
        {
            null => "",
            > 0 and < 10 => Say("{0} s", seconds, "0.0"),
            < 90 => Say("{0} s", seconds, "0"),
            < 7200 => Say("{0} min", seconds / 60, "0"),
            _ => Say("{0} h", seconds / 3600, "#,0.#"),
        };

    public static string Bytes(long? bytes)
    {
        if (bytes is not { } count)
        {
            return "";
        }

        var (value, unit) = ((double)count, 0);
        while (value >= 999.5 && unit < _units.Length - 1) // which could be written as 1000
        {
            (value, unit) = (value / 1000, unit + 1);
        }

        return Say(_units[unit], value, unit < 2 ? "0" : "0.#");
    }

    public static string Bitrate(long? bitsPerSecond) =>
        bitsPerSecond switch
        {
            null => "",
            >= 1_000_000 => Say("{0} Mbit/s", bitsPerSecond / 1e6, "0.#"),
            _ => Say("{0} kbit/s", bitsPerSecond / 1000, "0"),
        };

    /// <returns><c>H.264</c> for <c>h264</c>, <c>VP9</c> for <c>vp9</c>.</returns>
    public static string? Codec(string? name) =>
        name?.ToUpperInvariant() switch
        {
            "H264" => "H.264",
            "OPUS" => "Opus",
            var other => other,
        };

    public static string Percent(double share) => Say("{0}%", Math.Clamp(share, 0, 1) * 100, "0");

    private static string Say(string english, double? value, string format) => PageLanguage.Current.Say(english, Number(value, format));
}
