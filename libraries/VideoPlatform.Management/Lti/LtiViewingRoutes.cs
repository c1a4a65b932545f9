using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Lti;

/// <summary>What a launch opens, and what a learner has watched of it.</summary>
internal static class LtiViewingRoutes
{
    public static void MapLtiViewing(this IEndpointRouteBuilder routes)
    {
        var session = routes.MapLtiSession(isForInstructors: false).AllowViewers();
        session
            .MapGet("/", OpenAsync)
            .Describe("getLtiSession", "What a launch opens, with playback tokens in its addresses")
            .InLtiSession()
            .Returns<LtiSessionBody>(200, "The content, or why there is none.")
            .WithExample("""{"state":"requested","can_share":false,"is_connected":false,"is_graded":false}""");
        session
            .MapPost("/progress", RecordAsync)
            .Describe("recordLtiProgress", "Report what a learner has played of a graded link")
            .InLtiSession()
            .Takes<LtiProgressRequest>($$"""{"video_id":"{{Example.Entry}}","parts":"{{new string('1', LtiScores.Parts)}}"}""")
            .Returns<LtiProgressBody>(200, "The share that goes to the gradebook.", """{"percent":100}""")
            .Fails(Problems.UnknownVideo);
    }

    private static bool IsGraded(LtiSession session, LtiLink? link) =>
        link is { IsGraded: true, State: LtiUses.Active } && session.LineItem is not null;

    private static async Task<IResult> OpenAsync(HttpRequest request, LtiLinks links, LinkedContent contents, CancellationToken ct)
    {
        var session = request.Launch();
        var canShare = session.IsInstructor && session.User.Role != Role.Viewer;
        var state =
            session.Return is not null ? "picking"
            : session.LinkId is null ? "unlinked"
            : "missing";
        LtiSessionBody body = new(state, canShare, session.IsConnected, session.Return?.TakesGrades == true, null, null);
        if (await links.FindAsync(session, ct) is { } link && await contents.FindAsync(link.Target, ct) is { } content)
        {
            body = body with
            {
                State = link.State,
                IsGraded = IsGraded(session, link),
                UseId = canShare && session.Principal.May(AccessAction.Manage, content.Resource) ? link.UseId : null,
                Content = link.State == LtiUses.Active ? await contents.OpenAsync(content, session.Principal, request, ct) : null,
            };
        }

        return PlainJson.Answer(body, LtiJson.Default.LtiSessionBody);
    }

    private static async Task<IResult> RecordAsync(
        LtiProgressRequest body,
        HttpRequest request,
        LtiLinks links,
        LinkedContent contents,
        LtiScores scores,
        CancellationToken ct
    )
    {
        if (body.Parts is not { Length: LtiScores.Parts } parts || parts.AsSpan().ContainsAnyExcept('0', '1'))
        {
            return Problems.InvalidField.ToResult($"parts must be {LtiScores.Parts} digits, each 0 or 1.");
        }

        var session = request.Launch();
        if (await links.FindAsync(session, ct) is not { } link || !IsGraded(session, link))
        {
            return Problems.Forbidden.ToResult("This launch has no grade, so nothing is recorded.");
        }

        var seconds = ((await contents.FindAsync(link.Target, ct))?.Videos ?? [])
            .Where(video => video.State != VideoState.Failed)
            .ToDictionary(
                video => video.Id,
                video => Math.Max(VideoBody.Of(video, request, "").Duration ?? 0, video.State == VideoState.Ready ? 1 : 0)
            );
        return Guid.TryParse(body.VideoId, out var id) && seconds.ContainsKey(id)
            ? PlainJson.Answer(
                new LtiProgressBody(await scores.RecordAsync(session, id, parts, seconds, ct)),
                LtiJson.Default.LtiProgressBody
            )
            : Problems.UnknownVideo.ToResult();
    }
}
