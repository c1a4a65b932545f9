using VideoPlatform.Management.Lti.Protocol;

namespace VideoPlatform.Management.Lti;

/// <summary>Deep linking: an instructor puts a video, a playlist or a channel into the course of the launch.</summary>
internal static class LtiPickingRoutes
{
    public static void MapLtiPicking(this IEndpointRouteBuilder routes)
    {
        var session = routes.MapLtiSession(isForInstructors: true);
        session
            .MapGet("/choices", ListAsync)
            .Describe("listLtiChoices", "List what an instructor can link")
            .InLtiSession()
            .Query<string>("q", "A part of the title.")
            .Returns<LtiChoicesBody>(200, "The newest 50 of each kind.", """{"choices":[]}""")
            .Fails(Problems.InvalidField);
        session
            .MapPost("/links", LinkAsync)
            .Describe("createLtiLink", "Let the course watch, and sign the response to deep linking")
            .InLtiSession()
            .Takes<LtiLinkRequest>($$"""{"kind":"video","id":"{{Example.Entry}}","is_graded":true}""")
            .Fails(Problems.TooManyGrants)
            .Returns<LtiLinkBody>(200, "The response.", """{"return_url":"https://lms.example/return","jwt":"eyJ9.e30.example"}""")
            .Fails(Problems.UnknownRoute);
    }

    private static async Task<IResult> ListAsync(string? q, HttpRequest request, LtiChoices choices, CancellationToken ct) =>
        $"{q}".Trim() is var part && (part.Length == 0 || LtiValues.IsId(part))
            ? PlainJson.Answer(new LtiChoicesBody(await choices.ListAsync(request, part, ct)), LtiJson.Default.LtiChoicesBody)
            : Problems.InvalidField.ToResult($"q must be one line of up to {LtiValues.MaxIdChars} characters.");

    private static async Task<IResult> LinkAsync(
        LtiLinkRequest body,
        HttpRequest request,
        LtiLinks links,
        LinkedContent contents,
        LtiPlatforms platforms,
        ToolKey key,
        CancellationToken ct
    )
    {
        var session = request.Launch();
        if (session.Return is not { } back || await platforms.FindAsync(session.PlatformId, ct) is not { } platform)
        {
            return Problems.Forbidden.ToResult("This launch does not ask for a link.");
        }

        if (body.IsGraded == true && (body.Kind == "channel" || !back.TakesGrades))
        {
            return Problems.InvalidField.ToResult("This link cannot have a grade.");
        }

        LtiTarget target = body.Kind switch
        {
            "video" when Guid.TryParse(body.Id, out var id) => new(VideoId: id),
            "playlist" when Guid.TryParse(body.Id, out var id) => new(PlaylistId: id),
            "channel" when LtiValues.IsId(body.Id) => new(ChannelId: body.Id),
            _ => new(),
        };
        if (await contents.FindAsync(target, ct) is not { } content || !session.Principal.May(AccessAction.Manage, content.Resource))
        {
            return Problems.UnknownRoute.ToResult("You own no such video, playlist or channel.");
        }

        // Moodle deletes a column, with its grades, if content is selected again without one.
        var isGraded = body.IsGraded ?? (back.TakesGrades && await links.IsGradedAsync(session.GroupId, target, ct));
        var (outcome, linkId) = await links.CreateAsync(session.User.Id, session.GroupId, target, isGraded, ct);
        if (LtiUseRoutes.RefusalOf(outcome) is { } notGranted)
        {
            return notGranted;
        }

        var item = DeepLinkResponse.ItemOf(linkId, content.Title, isGraded, ToolAddresses.Of(request));
        var jwt = await key.SignAsync(DeepLinkResponse.ClaimsOf(platform, session, item), ct);
        return PlainJson.Answer(new LtiLinkBody(back.Url, jwt), LtiJson.Default.LtiLinkBody);
    }
}
