using Lifecycle.Store.Analytics;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Analytics;

/// <summary>Shows a video's owner how it is watched.</summary>
internal static class AnalyticsRoutes
{
    internal const string Figures = """
        "views":2,"embedded_views":1,"watch_seconds":99,"average_startup_ms":240,"rebuffers":1,"rebuffer_seconds":1,"rebuffer_ratio":0.01
        """;

    public static IServiceCollection AddAnalytics(this IServiceCollection services) =>
        services
            .AddSingleton<ViewingStore>()
            .AddBodies(AnalyticsJson.Default)
            .AddPeriodicService<ViewingStore>("old viewing figures", TimeSpan.FromMinutes(10), (store, ct) => store.ForgetOldAsync(ct));

    public static void MapAnalytics(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Viewing figures", "Sums of what players report. docs/using/analytics.md describes them.");
        routes.MapPlaylistAnalytics();
        routes
            .MapGet("/api/v1/videos/{videoId}/analytics", GetAsync)
            .RequireAuthorization()
            .AllowEditors()
            .Describe("getAnalytics", "Views, watch time, retention, start time and rebuffering")
            .Reads(ViewingPeriod.From, ViewingPeriod.To)
            .Query<int>("version", "The version whose retention is shown. Default: the served one.")
            .Query("format", "`csv` gives one table as text/csv. Default: `json`.", ["json", "csv"])
            .Query("table", "For CSV. Default: `days`.", ["days", "retention"])
            .Returns<AnalyticsBody>(200, "The figures. A beacon is included about 5 s after it was sent.")
            .WithExample(
                $$"""
                {"video_id":"{{Example.Video}}","from":"2025-01-17","to":"2025-01-17","total":{ {{Figures}} },
                 "days":[{ {{Figures}},"date":"2025-01-17"}],"startup":[{"up_to_ms":250,"views":2},{"views":0}],
                 "retention":{"version":1,"duration":60,"views":2,"parts":[2,2,1]},"versions":[1]}
                """
            )
            .Fails(Problems.InvalidField);
    }

    private static async Task<IResult> GetAsync(
        ManagedVideo managed,
        string? from,
        string? to,
        int? version,
        string? format,
        string? table,
        ViewingStore viewing,
        TimeProvider time,
        CancellationToken ct
    )
    {
        var video = managed.Video;
        if (ViewingPeriod.Read(from, to, time) is not var (first, last))
        {
            return ViewingPeriod.Refusal();
        }

        if (version < 1 || format is not (null or "" or "json" or "csv") || table is not (null or "" or "days" or "retention"))
        {
            return Problems.InvalidField.ToResult("version must be at least 1, format json or csv, and table days or retention.");
        }

        var rows = await viewing.ReadAsync(video.Id, first, last, ct);
        var figures = AnalyticsBody.Of(video.Id, first, last, rows, await viewing.VersionAsync(video.Id, version, ct));
        if (format != "csv")
        {
            return PlainJson.Answer(figures, AnalyticsJson.Default.AnalyticsBody);
        }

        var (csv, ending) =
            table == "retention"
                ? (AnalyticsCsv.Retention(figures.Retention, video.Title), " retention.csv")
                : (AnalyticsCsv.Days(figures.Days, video.Title), " views.csv");
        return TypedResults.File(csv, "text/csv; charset=utf-8", DownloadNames.Of(video.Title, ending));
    }
}
