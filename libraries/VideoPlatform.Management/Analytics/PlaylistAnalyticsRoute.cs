using Lifecycle.Store.Analytics;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Playlists;

namespace VideoPlatform.Management.Analytics;

public sealed record VideoFigures(Guid VideoId, string Title, ViewingFigures Total);

/// <param name="Days">Every day of the period, oldest first.</param>
/// <param name="Videos">Those that the caller can edit, in the playlist's order.</param>
public sealed record PlaylistAnalyticsBody(
    Guid PlaylistId,
    DateOnly From,
    DateOnly To,
    ViewingFigures Total,
    IReadOnlyList<ViewingFigures> Days,
    IReadOnlyList<VideoFigures> Videos
);

/// <summary>Shows a playlist's owner and editors how its videos are watched.</summary>
internal static class PlaylistAnalyticsRoute
{
    public static void MapPlaylistAnalytics(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/api/v1/playlists/{playlistId}/analytics", GetAsync)
            .RequireAuthorization()
            .Describe("getPlaylistAnalytics", "The figures of a playlist's videos: in total, by day and by video")
            .Note("A video's views count wherever it was opened.")
            .Reads(ViewingPeriod.From, ViewingPeriod.To)
            .Query("format", "`csv` gives one table as text/csv. Default: `json`.", ["json", "csv"])
            .Query("table", "For CSV. Default: `days`.", ["days", "videos"])
            .Returns<PlaylistAnalyticsBody>(200, "The figures.")
            .WithExample(
                $$"""
                {"playlist_id":"{{Example.Entry}}","from":"2025-01-17","to":"2025-01-17","total":{ {{AnalyticsRoutes.Figures}} },
                 "days":[{ {{AnalyticsRoutes.Figures}},"date":"2025-01-17"}],
                 "videos":[{"video_id":"{{Example.Video}}","title":"Cells","total":{ {{AnalyticsRoutes.Figures}} } }]}
                """
            )
            .Fails(Problems.InvalidField);

    private static async Task<IResult> GetAsync(
        string playlistId,
        string? from,
        string? to,
        string? format,
        string? table,
        [AsParameters] OwnPlaylists playlists,
        ViewingStore viewing,
        TimeProvider time,
        CancellationToken ct
    )
    {
        var (playlist, caller, refusal) = await playlists.RequireAsync(playlistId, AccessAction.Edit, ct);
        if (playlist is null)
        {
            return refusal!;
        }

        if (ViewingPeriod.Read(from, to, time) is not var (first, last))
        {
            return ViewingPeriod.Refusal();
        }

        if (format is not (null or "" or "json" or "csv") || table is not (null or "" or "days" or "videos"))
        {
            return Problems.InvalidField.ToResult("format must be json or csv, and table days or videos.");
        }

        // A playlist's grant does not cover a recording that its channel keeps private.
        var all = await playlists.Store.VideosAsync(playlist, ct);
        var callerOf = await playlists.Roles.ForVideosAsync(caller, all.Select(video => video.Resource), ct);
        var videos = all.FindAll(video => callerOf(video.Resource).May(AccessAction.Edit, video.Resource));
        var figures = await ReadAsync(viewing, playlist.Id, videos, first, last, ct);
        if (format != "csv")
        {
            return PlainJson.Answer(figures, AnalyticsJson.Default.PlaylistAnalyticsBody);
        }

        var (csv, ending) =
            table == "videos"
                ? (AnalyticsCsv.Videos(figures.Videos), " videos.csv")
                : (AnalyticsCsv.Days(figures.Days, playlist.Title), " views.csv");
        return TypedResults.File(csv, "text/csv; charset=utf-8", DownloadNames.Of(playlist.Title, ending));
    }

    private static async Task<PlaylistAnalyticsBody> ReadAsync(
        ViewingStore viewing,
        Guid playlistId,
        List<VideoDetails> videos,
        DateOnly from,
        DateOnly to,
        CancellationToken ct
    )
    {
        var rows = await viewing.SumAsync([.. videos.Select(video => video.Id)], from, to, ct);
        var (byDay, byVideo) = (rows.ToLookup(row => row.Day, row => row.Counts), rows.ToLookup(row => row.VideoId, row => row.Counts));
        var days = Enumerable.Range(0, to.DayNumber - from.DayNumber + 1).Select(from.AddDays);
        return new(
            playlistId,
            from,
            to,
            ViewingFigures.Of(ViewingCounts.Sum(videos.SelectMany(video => byVideo[video.Id]))),
            [.. days.Select(day => ViewingFigures.Of(ViewingCounts.Sum(byDay[day]), day))],
            videos.ConvertAll(video => new VideoFigures(video.Id, video.Title, ViewingFigures.Of(ViewingCounts.Sum(byVideo[video.Id]))))
        );
    }
}
