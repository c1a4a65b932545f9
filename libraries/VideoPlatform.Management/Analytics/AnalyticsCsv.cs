using System.Text;
using System.Text.RegularExpressions;

namespace VideoPlatform.Management.Analytics;

/// <summary>Writes viewing figures as CSV (RFC 4180), with the byte order mark by which Excel recognizes UTF-8.</summary>
internal static partial class AnalyticsCsv
{
    public static byte[] Days(AnalyticsBody figures, string title) =>
        Write(
            "date,views,embedded_views,watch_seconds,average_startup_ms,rebuffers,rebuffer_seconds",
            figures.Days.Select(day =>
                $"{day.Date:O},{day.Views},{day.EmbeddedViews},{day.WatchSeconds},{day.AverageStartupMs},"
                + $"{day.Rebuffers},{day.RebufferSeconds}"
            ),
            title
        );

    public static byte[] Retention(RetentionCurve curve, string title) =>
        Write(
            "version,percent,seconds,views",
            curve.Parts.Select((views, part) => $"{curve.Version},{part},{curve.Duration * part / curve.Parts.Count:0.###},{views}"),
            title
        );

    private static byte[] Write(string head, IEnumerable<string> rows, string title)
    {
        var cell = FormulaStart().Replace(title, "'").Replace("\"", "\"\"");
        return Encoding.UTF8.GetBytes($"\uFEFF{head},title\r\n{string.Concat(rows.Select(row => $"{row},\"{cell}\"\r\n"))}");
    }

    /// <summary>Where a spreadsheet would begin a formula. In many locales it splits cells at semicolons, despite the quotes.</summary>
    [GeneratedRegex("""(?<=^|[;\t\r\n])(?=[\s"\p{Cf}]*[-=+@\uff0d\uff1d\uff0b\uff20])""", RegexOptions.None, 1000)]
    private static partial Regex FormulaStart();
}
