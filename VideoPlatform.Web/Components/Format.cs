namespace VideoPlatform.Web.Components;

/// <summary>Numbers as people read them.</summary>
internal static class Format
{
    private static readonly string[] _units = ["B", "kB", "MB", "GB", "TB"];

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
            < 10 => $"{seconds:0.0} s",
            < 90 => $"{seconds:0} s",
            _ => $"{seconds / 60:0} min",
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

        return unit < 2 ? $"{value:0} {_units[unit]}" : $"{value:0.#} {_units[unit]}";
    }

    public static string Bitrate(long? bitsPerSecond) =>
        bitsPerSecond switch
        {
            null => "",
            >= 1_000_000 => $"{bitsPerSecond / 1e6:0.#} Mbit/s",
            _ => $"{bitsPerSecond / 1000} kbit/s",
        };

    /// <returns><c>H.264</c> for <c>h264</c>, <c>VP9</c> for <c>vp9</c>.</returns>
    public static string? Codec(string? name) =>
        name?.ToUpperInvariant() switch
        {
            "H264" => "H.264",
            "OPUS" => "Opus",
            var other => other,
        };

    public static string Percent(double share) => $"{Math.Clamp(share, 0, 1) * 100:0}%";
}
