using Lifecycle.Store.Live;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Playlists;

namespace VideoPlatform.Management.Progress;

/// <summary><c>/api/v1/playlists/ID/completion</c>: who has finished which video of a course.</summary>
internal static class CompletionRoutes
{
    private const int MaxCsvRows = 20_000;

    public static void MapCompletion(this IEndpointRouteBuilder routes)
    {
        var course = routes.MapGroup("/api/v1/playlists/{playlistId}/completion").RequireAuthorization();
        course
            .MapPut("/", AskAsync)
            .Describe("askForCompletion", "Record from now on who finishes which video of a playlist")
            .Note("It must be shared with a group of viewers. They get a notice before they play.")
            .Returns(204, "It is recorded.")
            .Fails(Problems.InvalidField);
        course
            .MapDelete("/", StopAsync)
            .Describe("stopCompletion", "Stop asking for completion, and delete what was recorded")
            .Returns(204, "Nothing is left of it.")
            .Fails(Problems.Forbidden);
        course
            .MapGet("/", GetAsync)
            .Describe("getCompletion", "Who has finished which video of a playlist")
            .Query("format", "`csv` gives up to 20,000 learners as text/csv, with 1 for finished. Default: `json`.", ["json", "csv"])
            .Reads(Parameters.Paging)
            .Returns<CompletionBody>(200, "A page of learners.")
            .WithExample(
                $$"""
                {"asked_at":"2025-01-17T10:30:00Z","lessons":[{"video_id":"{{Example.Video}}","title":"Cells"}],"unnamed":0,
                 "learners":[{"user_id":"{{Example.Entry}}","email":"pupil@example.com","finished":["{{Example.Video}}"]}]}
                """
            );
        course
            .MapPost("/{videoId}", RecordAsync)
            .AllowViewers()
            .Describe("recordCompletion", "Report what a learner has played in a playlist that asks for completion")
            .Note("A report of a version that is no longer kept is ignored. If the request has ended, the response is 403.")
            .Takes<CompletionReport>($$"""{"request_id":"{{Example.Entry}}","duration":600,"played":[{"start":0,"end":30}]}""")
            .Returns<PlayedBody>(200, "It was saved.", """{"is_finished":false}""")
            .Fails(Problems.Forbidden);
    }

    private static async Task<IResult> AskAsync(
        string playlistId,
        [AsParameters] OwnPlaylists playlists,
        CompletionStore completions,
        CancellationToken ct
    )
    {
        var (playlist, _, refusal) = await playlists.RequireAsync(playlistId, AccessAction.Manage, ct);
        return playlist is null ? refusal!
            : await completions.AskAsync(playlist.Id, ct) ? Results.NoContent()
            : Problems.InvalidField.ToResult("Share it first with a group that can watch.");
    }

    private static async Task<IResult> StopAsync(
        string playlistId,
        [AsParameters] OwnPlaylists playlists,
        CompletionStore completions,
        CancellationToken ct
    )
    {
        var (playlist, _, refusal) = await playlists.RequireAsync(playlistId, AccessAction.Manage, ct);
        if (playlist is null)
        {
            return refusal!;
        }

        await completions.StopAsync(playlist.Id, ct);
        return Results.NoContent();
    }

    private static async Task<IResult> GetAsync(
        string playlistId,
        string? format,
        string? after,
        int? limit,
        [AsParameters] OwnPlaylists playlists,
        ChannelStore channels,
        CompletionStore completions,
        CancellationToken ct
    )
    {
        var (playlist, _, refusal) = await playlists.RequireAsync(playlistId, AccessAction.Edit, ct);
        if (playlist is null)
        {
            return refusal!;
        }

        if (Page.Read(after, limit, out var page) is { } invalid)
        {
            return invalid;
        }

        if (format is not (null or "" or "json" or "csv"))
        {
            return Problems.InvalidField.ToResult("format must be json or csv.");
        }

        var videos = await channels.PublishedAsync(await playlists.Store.VideosAsync(playlist, ct), ct);
        var lessons = videos.FindAll(video => video.Served is not null).ConvertAll(video => new CourseLesson(video.Id, video.Title));
        page = format == "csv" ? new(null, MaxCsvRows) : page;
        var askedAt = await completions.AskedAtAsync(playlist.Id, ct);
        var (learners, unnamed) = askedAt is null
            ? ([], 0)
            : await completions.ListAsync(playlist.Id, playlists.Caller, [.. lessons.Select(each => each.VideoId)], page, ct);
        var (shown, next) = page.Cut(learners, learner => learner.UserId);
        playlists.Request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        CompletionBody body = new(askedAt, lessons, shown, unnamed, next);
        return format != "csv" ? PlainJson.Answer(body, ProgressJson.Default.CompletionBody)
            : next is null ? Csv.Download(CsvRowsOf(body), DownloadNames.Of(playlist.Title, " completion.csv"))
            : Problems.InvalidField.ToResult($"A CSV file has at most {MaxCsvRows} learners. Read the pages as JSON.");
    }

    private static IEnumerable<string> CsvRowsOf(CompletionBody course) =>
        course
            .Learners.Select(learner =>
            {
                var finished = learner.Finished.ToHashSet();
                var ticks = course.Lessons.Select(lesson => finished.Contains(lesson.VideoId) ? ",1" : ",0");
                return $"{Csv.Text(learner.Name)},{Csv.Text(learner.Email)},{finished.Count}{string.Concat(ticks)}";
            })
            .Prepend($"name,email,finished{string.Concat(course.Lessons.Select(lesson => $",{Csv.Text(lesson.Title)}"))}");

    private static async Task<IResult> RecordAsync(
        string playlistId,
        string videoId,
        CompletionReport report,
        [AsParameters] OwnPlaylists playlists,
        PlayedVersions versions,
        CompletionStore completions,
        CancellationToken ct
    )
    {
        var (playlist, _, refusal) = await playlists.RequireAsync(playlistId, AccessAction.Watch, ct);
        if (playlist is null)
        {
            return refusal!;
        }

        var rule = report is { RequestId: not null, Played: [_, ..] } ? null : "request_id and played are required.";
        if ((rule ?? PlayedRange.RuleBrokenBy(report.Played, report.Duration, report.Age)) is { } broken)
        {
            return Problems.InvalidField.ToResult(broken);
        }

        if (!Guid.TryParseExact(videoId, "D", out var id) || !playlist.VisibleIds.Contains(id))
        {
            return Problems.UnknownVideo.ToResult();
        }

        var version = await versions.FindAsync(id, report.Duration!.Value, report.Age ?? 0, ct);
        var outcome = version is null ? false : await completions.RecordAsync(playlists.Caller.UserId, playlist.Id, version, report, ct);
        return outcome is { } isFinished
            ? PlainJson.Answer(new PlayedBody(isFinished), ProgressJson.Default.PlayedBody)
            : Problems.Forbidden.ToResult("This request for completion has ended, or is not for this account.");
    }
}
