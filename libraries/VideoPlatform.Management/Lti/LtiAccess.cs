using System.Security.Claims;

namespace VideoPlatform.Management.Lti;

/// <summary>
/// Identifies the requests below <c>/api/v1/lti/session</c> by their launch, so that they have their account's rate limit and audit
/// entries. No other route reads the header, and these routes take no other credential.
/// </summary>
public static class LtiAccess
{
    private const string Header = "X-Lti-Session";

    private static readonly RouteAccess _member = new("an LTI launch");
    private static readonly RouteAccess _instructor = new("an instructor's LTI launch");

    public static IEndpointRouteBuilder TaggedLti(this IEndpointRouteBuilder routes) =>
        routes.Tagged("LTI", "Videos inside a learning platform. The routes of launches and sessions serve the pages below `/lti`.");

    public static bool NeedsLaunch(EndpointMetadataCollection route) => route.Contains(_member) || route.Contains(_instructor);

    public static RouteGroupBuilder MapLtiSession(this IEndpointRouteBuilder routes, bool isForInstructors) =>
        routes
            .MapGroup("/api/v1/lti/session")
            .AllowAnonymous()
            .WithMetadata(isForInstructors ? _instructor : _member)
            .AddEndpointFilter(
                async (invocation, next) =>
                    invocation.HttpContext.Features.Get<LtiSession>() is not { } session ? Problems.LtiSessionEnded.ToResult()
                    : isForInstructors && !session.IsInstructor ? Problems.Forbidden.ToResult("Only the course's instructors can do this.")
                    : isForInstructors && session.NeedsCode ? Problems.CodeRequired.ToResult()
                    : await next(invocation)
            );

    public static OperationDoc InLtiSession(this OperationDoc operation) =>
        operation
            .Header(Header, "The session from `launchLti`.", required: true)
            .Fails(Problems.LtiSessionEnded, Problems.Forbidden, Problems.CodeRequired);

    public static LtiSession Launch(this HttpRequest request) => request.HttpContext.Features.Get<LtiSession>()!;

    /// <summary>Must run after authentication, and before rate limits.</summary>
    public static IApplicationBuilder UseLtiSessions(this IApplicationBuilder app)
    {
        var sessions = app.ApplicationServices.GetRequiredService<LtiSessions>();
        return app.Use(
            async (context, next) =>
            {
                if (context.GetEndpoint() is { } route && NeedsLaunch(route.Metadata))
                {
                    var session = await sessions.FindAsync($"{context.Request.Headers[Header]}", context.RequestAborted);
                    context.User = new(session is null ? new ClaimsIdentity() : IdentityOf(session.User));
                    context.Features.Set(session);
                }

                await next(context);
            }
        );
    }

    private static ClaimsIdentity IdentityOf(User user) =>
        new(
            [
                new(ClaimTypes.NameIdentifier, $"{user.Id}"),
                new(ClaimTypes.Role, user.Role == Role.Viewer ? nameof(Role.Viewer) : nameof(Role.User)),
                new(Caller.TierClaim, user.Tier),
            ],
            "launch"
        );
}
