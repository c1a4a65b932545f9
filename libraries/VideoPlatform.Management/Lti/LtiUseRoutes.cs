using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Sharing;

namespace VideoPlatform.Management.Lti;

/// <summary>Owners decide which courses watch. An account that a launch has made has no login, so launches have these routes too.</summary>
internal static class LtiUseRoutes
{
    private const string Sample = $$"""
        {"uses":[{"id":"{{Example.Entry}}","kind":"video","content_id":"{{Example.Key}}","title":"Cells",
        "course":"Biology 101 (LTI 5e1b2c7d)","platform":"Moodle","state":"requested",
        "deployment_id":"1","context_id":"42","course_id":"{{Example.Entry}}"}],{{Example.Next}}}
        """;

    private static readonly string[] _states = [LtiUses.Requested, LtiUses.Active, LtiUses.Ended];

    public static void MapLtiUses(this IEndpointRouteBuilder routes)
    {
        Map(routes.MapGroup("/api/v1/lti").RequireAuthorization(), "");
        Array.ForEach(Map(routes.MapLtiSession(isForInstructors: true), "InSession"), operation => operation.InLtiSession());
    }

    private static OperationDoc[] Map(RouteGroupBuilder group, string suffix) =>
        [
            group
                .MapGet("/uses", ListAsync)
                .Describe($"listLtiUses{suffix}", "List the courses that link to your videos, playlists and channels")
                .Query("state", "Only those in this state.", _states)
                .Query<string>("course", "Only those with this `course_id`.")
                .Query("owner", "For admins: the uses of the account with this id or email address.")
                .Reads(Parameters.Paging)
                .Returns<LtiUsesBody>(200, "A page of uses.", Sample),
            group
                .MapPut("/uses/{useId}/grant", DecideAsync)
                .Describe($"allowLtiUse{suffix}", "Let a course watch")
                .Returns(204, "Its members can watch, and so can those of its copies.")
                .Fails(Problems.TooManyGrants),
            group
                .MapDelete("/uses/{useId}/grant", DecideAsync)
                .Describe($"endLtiUse{suffix}", "Refuse or end a course's access")
                .Returns(204, "Ended. Copies that already have access keep it."),
        ];

    private static async Task<IResult> ListAsync(
        Caller? caller,
        HttpResponse response,
        LtiUses uses,
        AccountNames names,
        string? owner,
        string? state,
        string? course,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        if (state is not null && !_states.Contains(state, StringComparer.Ordinal))
        {
            return Problems.InvalidField.ToResult("state must be requested, active or ended.");
        }

        Guid? courseId = Guid.TryParseExact(course, "D", out var id) ? id : null;
        if (course is not null && courseId is null)
        {
            return Problems.InvalidField.ToResult("course must be the course_id of a use.");
        }

        var ownerId = await names.OwnerAsync(caller!, owner, response, ct) ?? caller!.UserId;
        var (shown, next) = page.Cut(await uses.ListAsync(ownerId, state, courseId, page.Below, page.Asked, ct), use => use.Id);
        return PlainJson.Answer(new LtiUsesBody(shown, next), LtiJson.Default.LtiUsesBody);
    }

    private static async Task<IResult> DecideAsync(string useId, HttpRequest request, Caller? caller, LtiUses uses, CancellationToken ct)
    {
        if (!Guid.TryParseExact(useId, "D", out var id) || !await uses.MayDecideAsync(Caller.PrincipalOf(caller), id, ct))
        {
            return Problems.UnknownLtiUse.ToResult();
        }

        return RefusalOf(await uses.DecideAsync(id, allows: HttpMethods.IsPut(request.Method), ct)) ?? Results.NoContent();
    }

    internal static IResult? RefusalOf(GrantOutcome outcome) =>
        outcome switch
        {
            GrantOutcome.Saved => null,
            GrantOutcome.TooMany => Problems.TooManyGrants.ToResult($"At most {GrantStore.MaxCoursesPerTarget} courses can have access."),
            _ => Problems.Forbidden.ToResult(),
        };
}
