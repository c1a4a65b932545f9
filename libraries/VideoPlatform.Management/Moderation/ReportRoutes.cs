using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Moderation;

/// <summary>Viewers report videos, and admins work through the reports. Owners see neither a report nor its sender.</summary>
internal static class ReportRoutes
{
    private const int RetrySeconds = 3600;

    public static void MapReports(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost("/api/v1/videos/{videoId}/reports", ReportAsync)
            .AllowAnonymous()
            .AllowViewers()
            .WithMetadata(new RouteAccess("anybody who can watch the video"))
            .Describe("reportVideo", "Report a video to the admins")
            .Query("token", "A playback token, for a private video.")
            .Takes<ReasonRequest>("""{"reason":"It shows customer data at 2:10."}""")
            .Returns(204, "The video is in the admins' queue. A second report by the same viewer adds nothing.");
        var reports = routes.MapGroup("/api/v1/reports").RequireAuthorization(AccountAuthentication.AdminOnly);
        reports
            .MapGet("/", ListAsync)
            .Describe("listReports", "List the open reports")
            .Reads(Parameters.Paging)
            .Returns<ReportsBody>(200, "A page of reports.")
            .WithExample(
                $$"""
                {"reports":[{"id":"{{Example.Entry}}","video_id":"{{Example.Video}}","video_title":"Holiday","video_status":"ready",
                "owner":{"id":"{{Example.User}}","email":"user@example.com"},"reason":"Spam.","created_at":"2025-01-17T11:00:00Z"}]}
                """
            );
        reports
            .MapDelete("/{reportId}", DismissAsync)
            .Describe("dismissReport", "Close a report and keep the video")
            .Returns(204, "Closed.");
    }

    private static async Task<IResult> ReportAsync(
        string videoId,
        ReasonRequest request,
        HttpRequest http,
        Caller? caller,
        WatchableVideos videos,
        ReportStore reports,
        Credentials credentials,
        CancellationToken ct
    )
    {
        if (Caller.IsRefused(http, caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        if (await videos.FindAsync(videoId, caller, http, ct) is not var (video, _, _))
        {
            return Problems.UnknownVideo.ToResult();
        }

        if (request.Read() is not { } reason)
        {
            return ReasonRequest.Refusal;
        }

        var reporter = caller?.UserId.ToString() ?? credentials.PseudonymOf(ClientKey.Of(http.HttpContext));
        return await reports.AddAsync(video.Id, reporter, caller?.UserId, reason, ct)
            ? TypedResults.NoContent()
            : Problems.TooManyRequests.ToResult("Too many reports are waiting for an admin. Try again later.", RetrySeconds);
    }

    private static async Task<IResult> ListAsync(ReportStore reports, AccountNames names, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await reports.ListAsync(page.Below, page.Asked, ct), report => report.Id);
        var nameOf = await names.ReadAsync(shown.SelectMany(report => (Guid?[])[report.OwnerId, report.ReporterId]), ct);
        var bodies = shown.Select(report => new ReportBody(
            report.Id,
            report.VideoId,
            report.Title,
            VideoLifecycle.StatusOf(report.State),
            nameOf(report.OwnerId),
            nameOf(report.ReporterId),
            report.Reason,
            report.CreatedAt
        ));
        return PlainJson.Answer(new ReportsBody([.. bodies], next), ModerationJson.Default.ReportsBody);
    }

    private static async Task<IResult> DismissAsync(string reportId, ReportStore reports, CancellationToken ct) =>
        Guid.TryParseExact(reportId, "D", out var id) && await reports.DismissAsync(id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownReport.ToResult();
}
