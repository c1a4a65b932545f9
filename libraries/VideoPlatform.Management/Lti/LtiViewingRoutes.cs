using VideoPlatform.Management.Progress;

namespace VideoPlatform.Management.Lti;

/// <summary>What a launch opens, and what a learner has watched of it.</summary>
internal static class LtiViewingRoutes
{
    private const int Parts = 100;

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
            .Takes<LtiProgressRequest>($$"""{"video_id":"{{Example.Entry}}","duration":600,"played":[{"start":0,"end":300}]}""")
            .Returns<LtiProgressBody>(200, "The share that goes to the gradebook.", """{"percent":50,"is_overridden":false}""")
            .Fails(Problems.UnknownVideo);
    }

    /// <summary>The platform decides: an instructor can add a column there, whatever was ticked here.</summary>
    private static bool IsGraded(LtiSession session, LtiLink? link) =>
        link is { Target.ChannelId: null, State: LtiUses.Active } && session.LineItem is not null;

    private static async Task<IResult> OpenAsync(
        HttpRequest request,
        LtiLinks links,
        LtiUses uses,
        LinkedContent contents,
        LtiProgress progress,
        CancellationToken ct
    )
    {
        var session = request.Launch();
        var canShare = session.IsInstructor && session.User.Role != Role.Viewer && !session.NeedsCode;
        var state =
            session.Return is not null ? "picking"
            : session.LinkId is null ? "unlinked"
            : "missing";
        LtiSessionBody body = new(state, canShare, session.IsConnected, session.Return?.TakesGrades == true, null, null)
        {
            SuggestsGrade = session.SuggestsGrade ? true : null,
            IsGuest = session.IsGuest ? true : null,
            NeedsCode = session.NeedsCode ? true : null,
            AccountId = canShare ? session.User.Id : null,
        };
        if (await links.FindAsync(session, ct) is not { } link || await contents.FindAsync(link.Target, ct) is not { } content)
        {
            return PlainJson.Answer(body, LtiJson.Default.LtiSessionBody);
        }

        if (IsGraded(session, link) && await progress.HasScoreAsync(session, ct))
        {
            await progress.RecordAsync(session, await contents.CountedAsync(link.Target, ct), null, isOpening: true, ct);
        }

        var (isActive, decides) = (link.State == LtiUses.Active, canShare && session.Principal.May(AccessAction.Manage, content.Resource));
        body = body with
        {
            State = link.State,
            IsGraded = IsGraded(session, link),
            UseId = decides ? link.UseId : null,
            CourseId = decides ? session.GroupId : null,
            Owner =
                session.IsInstructor && link.State == LtiUses.Requested && !decides
                    ? await uses.WhomToAskAsync(link.UseId, session.PlatformId, ct)
                    : null,
            Content = isActive ? await contents.OpenAsync(content, session.Principal, request, ct) : null,
        };
        return PlainJson.Answer(body, LtiJson.Default.LtiSessionBody);
    }

    private static async Task<IResult> RecordAsync(
        LtiProgressRequest body,
        HttpRequest request,
        LtiLinks links,
        LinkedContent contents,
        LtiProgress progress,
        PlayedVersions versions,
        CancellationToken ct
    )
    {
        if (RuleBrokenBy(body) is { } rule)
        {
            return Problems.InvalidField.ToResult(rule);
        }

        var session = request.Launch();
        if (await links.FindAsync(session, ct) is not { } link || !IsGraded(session, link))
        {
            return Problems.Forbidden.ToResult("This launch has no grade, so nothing is recorded.");
        }

        var counted = await contents.CountedAsync(link.Target, ct);
        if (!Guid.TryParse(body.VideoId, out var id) || counted.Find(each => each.VideoId == id) is not { } served)
        {
            return Problems.UnknownVideo.ToResult();
        }

        (ShownFile, string)? played = body switch
        {
            { Played: [_, ..] ranges, Duration: { } duration }
                when await versions.FindAsync(id, duration, body.Age ?? 0, ct) is { } version => (
                version,
                version.TimesOf(ranges, duration)
            ),
            { Played: null, Parts: { } parts } when parts.Contains('1') => (served, served.TimesOf(parts)),
            _ => null,
        };
        return PlainJson.Answer(
            await progress.RecordAsync(session, counted, played, isOpening: false, ct),
            LtiJson.Default.LtiProgressBody
        );
    }

    private static string? RuleBrokenBy(LtiProgressRequest body) =>
        body switch
        {
            { Played: null, Parts: { Length: Parts } parts } when !parts.AsSpan().ContainsAnyExcept('0', '1') => null,
            { Played: null } => $"played is required, or else parts: {Parts} digits, each 0 or 1.",
            { Played: [] } => null,
            _ => PlayedRange.RuleBrokenBy(body.Played, body.Duration, body.Age),
        };
}
