namespace VideoPlatform.Management.Analytics;

/// <summary>Writes viewing figures as CSV.</summary>
internal static class AnalyticsCsv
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

    private static string Row(string cells, string title) => $"{cells},{Csv.Text(title)}";

    private static byte[] Write(string head, IEnumerable<string> rows) => Csv.Write(rows.Prepend($"{head},title"));
}
