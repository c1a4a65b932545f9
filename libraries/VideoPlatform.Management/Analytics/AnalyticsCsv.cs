using System.Text;
using System.Text.RegularExpressions;

namespace VideoPlatform.Management.Analytics;

/// <summary>Writes viewing figures as CSV (RFC 4180), with the byte order mark by which Excel recognizes UTF-8.</summary>
internal static partial class AnalyticsCsv
{
    private const string FigureNames = "views,embedded_views,watch_seconds,average_startup_ms,rebuffers,rebuffer_seconds";

    public static byte[] Days(IEnumerable<ViewingFigures> days, string title) =>
        Write($"date,{FigureNames}", days.Select(day => Row($"{day.Date:O},{CellsOf(day)}", title)));

    public static byte[] Videos(IEnumerable<VideoFigures> videos) =>
        Write($"video_id,{FigureNames}", videos.Select(video => Row($"{video.VideoId},{CellsOf(video.Total)}", video.Title)));

    public static byte[] Retention(RetentionCurve curve, string title) =>
        Write(
            "version,percent,seconds,views",
            curve.Parts.Select(
                (views, part) => Row($"{curve.Version},{part},{curve.Duration * part / curve.Parts.Count:0.###},{views}", title)
            )
        );

    private static string CellsOf(ViewingFigures sum) =>
        $"{sum.Views},{sum.EmbeddedViews},{sum.WatchSeconds},{sum.AverageStartupMs},{sum.Rebuffers},{sum.RebufferSeconds}";

    private static string Row(string cells, string title) => $"{cells},\"{FormulaStart().Replace(title, "'").Replace("\"", "\"\"")}\"\r\n";

    private static byte[] Write(string head, IEnumerable<string> rows) =>
        Encoding.UTF8.GetBytes($"\uFEFF{head},title\r\n{string.Concat(rows)}");

    /// <summary>Where a spreadsheet would begin a formula. In many locales it splits cells at semicolons, despite the quotes.</summary>
    [GeneratedRegex("""(?<=^|[;\t\r\n])(?=[\s"\p{Cf}]*[-=+@\uff0d\uff1d\uff0b\uff20])""", RegexOptions.None, 1000)]
    private static partial Regex FormulaStart();
}
