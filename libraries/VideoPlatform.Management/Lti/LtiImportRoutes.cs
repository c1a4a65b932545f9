using VideoPlatform.Management.Sharing;

namespace VideoPlatform.Management.Lti;

/// <summary>An owner approves an imported course in one step, with the list of an earlier course.</summary>
internal static class LtiImportRoutes
{
    private const string Sample = $$"""
        {"courses":[{"id":"{{Example.Entry}}","name":"Biology 101 (LTI 5e1b2c7d)","platform":"Moodle",
        "deployment_id":"1","context_id":"42","uses":12}],{{Example.Next}}}
        """;

    public static void MapLtiImports(this IEndpointRouteBuilder routes)
    {
        Map(routes.MapGroup("/api/v1/lti").RequireAuthorization(), "");
        Array.ForEach(Map(routes.MapLtiSession(isForInstructors: true), "InSession"), operation => operation.InLtiSession());
    }

    private static OperationDoc[] Map(RouteGroupBuilder group, string suffix) =>
        [
            group
                .MapGet("/courses", ListAsync)
                .Describe($"listLtiCourses{suffix}", "List the courses that can watch something of yours")
                .Reads(Parameters.Paging)
                .Returns<LtiCoursesBody>(200, "A page of courses.", Sample),
            group
                .MapPost("/courses/{courseId}/grants", AllowAsync)
                .Describe($"allowLtiCourse{suffix}", "Let a course that has asked you watch what an earlier one can")
                .Takes<LtiImportRequest>($$"""{"use_ids":["{{Example.Entry}}"]}""")
                .Returns(204, "It can watch all that these uses name. Any other link asks again.")
                .Fails(Problems.TooManyGrants),
        ];

    private static async Task<IResult> ListAsync(Caller? caller, LtiImports imports, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await imports.ListCoursesAsync(caller!.UserId, page.Below, page.Asked, ct), course => course.Id);
        return PlainJson.Answer(new LtiCoursesBody(shown, next), LtiJson.Default.LtiCoursesBody);
    }

    private static async Task<IResult> AllowAsync(
        string courseId,
        LtiImportRequest body,
        Caller? caller,
        LtiImports imports,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(courseId, "D", out var id))
        {
            return Problems.UnknownLtiUse.ToResult();
        }

        if (body.UseIds is not { Count: > 0 and <= LtiImports.MaxUses } listed || !listed.All(each => Guid.TryParse(each, out _)))
        {
            return Problems.InvalidField.ToResult($"use_ids must be 1 to {LtiImports.MaxUses} ids of uses.");
        }

        var outcome = await imports.AllowAsync(caller!.UserId, id, [.. listed.Select(each => Guid.Parse(each!)).Distinct()], ct);
        return outcome == GrantOutcome.TargetChanged
            ? Problems.UnknownLtiUse.ToResult("The course has not asked you, or the list has changed. Nothing was allowed.")
            : LtiUseRoutes.RefusalOf(outcome) ?? Results.NoContent();
    }
}
