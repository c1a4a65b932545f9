using Lifecycle.Store.Analytics;

namespace VideoPlatform.Management.Analytics;

/// <summary>The viewing figures of a period or a day.</summary>
/// <param name="Views">Players that began to play.</param>
/// <param name="EmbeddedViews">Those of them in the embedded player.</param>
/// <param name="AverageStartupMs">From the request to play until the first frame. Absent without views.</param>
/// <param name="Rebuffers">Stops for lack of data.</param>
/// <param name="RebufferRatio">Their share of the time spent playing or stopped, 0 to 1.</param>
/// <param name="Date">Only of a day, in UTC.</param>
public sealed record ViewingFigures(
    long Views,
    long EmbeddedViews,
    double WatchSeconds,
    long? AverageStartupMs,
    long Rebuffers,
    double RebufferSeconds,
    double RebufferRatio,
    DateOnly? Date
)
{
    internal static ViewingFigures Of(ViewingCounts counts, DateOnly? date = null) =>
        new(
            counts.Views,
            counts.EmbeddedViews,
            counts.WatchedMs / 1000.0,
            counts.Views > 0 ? counts.StartupMs / counts.Views : null,
            counts.Rebuffers,
            counts.RebufferMs / 1000.0,
            Math.Round((double)counts.RebufferMs / Math.Max(1, counts.WatchedMs + counts.RebufferMs), 4),
            date
        );
}

/// <param name="UpToMs">Absent in the last class.</param>
public sealed record StartupClass(int? UpToMs, long Views);

/// <summary>Which parts of one version were watched. A trim or a replacement makes a new version.</summary>
/// <param name="Duration">Seconds. Absent if the version is not stored.</param>
/// <param name="Views">Of this version.</param>
/// <param name="Parts">For each hundredth of the version, the views that played some of it.</param>
public sealed record RetentionCurve(int Version, double? Duration, long Views, IReadOnlyList<long> Parts);

/// <param name="Days">Every day of the period, oldest first.</param>
/// <param name="Startup">Views by the time until their first frame.</param>
/// <param name="Versions">Those that were watched in the period.</param>
public sealed record AnalyticsBody(
    Guid VideoId,
    DateOnly From,
    DateOnly To,
    ViewingFigures Total,
    IReadOnlyList<ViewingFigures> Days,
    IReadOnlyList<StartupClass> Startup,
    RetentionCurve Retention,
    IReadOnlyList<int> Versions
)
{
    internal static AnalyticsBody Of(
        Guid videoId,
        DateOnly from,
        DateOnly to,
        List<(ViewingKey Key, ViewingCounts Counts)> rows,
        (int Version, double? Seconds) shown
    )
    {
        var total = ViewingCounts.Sum(rows.Select(row => row.Counts));
        var ofVersion = ViewingCounts.Sum(rows.Where(row => row.Key.Version == shown.Version).Select(row => row.Counts));
        var byDay = rows.ToLookup(row => row.Key.Day, row => row.Counts);
        var days = Enumerable.Range(0, to.DayNumber - from.DayNumber + 1).Select(from.AddDays);
        int?[] bounds = [.. ViewingCounts.StartupBoundsMs, null];
        return new(
            videoId,
            from,
            to,
            ViewingFigures.Of(total),
            [.. days.Select(day => ViewingFigures.Of(ViewingCounts.Sum(byDay[day]), day))],
            [.. bounds.Select((bound, index) => new StartupClass(bound, total.Startups[index]))],
            new(shown.Version, shown.Seconds, ofVersion.Views, ofVersion.Parts.ToArray()),
            [.. rows.Select(row => row.Key.Version).Distinct().Order()]
        );
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AnalyticsBody))]
[JsonSerializable(typeof(PlaylistAnalyticsBody))]
internal sealed partial class AnalyticsJson : JsonSerializerContext;
