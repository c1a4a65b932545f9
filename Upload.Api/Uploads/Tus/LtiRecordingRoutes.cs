using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Lti;

namespace Upload.Api.Uploads.Tus;

/// <summary>
/// tus for an instructor inside a learning platform, whose account can have no login. A launch reaches only the recordings that a launch
/// has made, so it cannot change or discard the other uploads of a connected account (ADR 90).
/// </summary>
internal static class LtiRecordingRoutes
{
    /// <summary>Begins the stored metadata of these recordings.</summary>
    private const string Mark = "recording,launch";

    public static void MapLtiRecordings(this IEndpointRouteBuilder routes)
    {
        var recordings = routes.TaggedLti().MapLtiSession(isForInstructors: true).MapGroup("/recordings").AddEndpointFilter(LimitAsync);
        recordings
            .MapPost("", TusRoutes.OnCollectionAsync)
            .Describe("createLtiRecording", "Begin a recording")
            .Note("Headers and problems are those of `tusCreate`. The metadata `recording` is implied.")
            .InLtiSession()
            .Returns(201, "Created.");
        var recording = recordings
            .MapMethods("/{fileId}", [HttpMethods.Head, HttpMethods.Patch, HttpMethods.Delete], TusRoutes.OnFileAsync)
            .IsDataPlane();
        recording
            .Describe("getLtiRecordingOffset", "Get a recording's offset", HttpMethods.Head)
            .InLtiSession()
            .Returns(200, "As `tusOffset`.");
        recording
            .Describe("appendToLtiRecording", "Append to a recording", HttpMethods.Patch)
            .InLtiSession()
            .Returns(204, "As `tusAppend`.");
        recording
            .Describe("discardLtiRecording", "Discard a recording", HttpMethods.Delete)
            .InLtiSession()
            .Returns(204, "As `tusTerminate`.");
    }

    private static async ValueTask<object?> LimitAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        var (request, response) = (context.Request, context.Response);
        response.Headers[TusHeaders.Resumable] = TusHeaders.Version;
        var named = request.RouteValues["fileId"] as string;
        if (named is null)
        {
            var sent = $"{request.Headers[TusHeaders.UploadMetadata]}".Split(',', StringSplitOptions.TrimEntries);
            var kept = sent.Where(pair => pair.Split(' ')[0] is not ("" or "recording" or "launch"));
            request.Headers[TusHeaders.UploadMetadata] = string.Join(',', kept.Prepend(Mark));
            named = TusHeaders.TryMetadata(request, new(context), out var metadata) ? metadata.Continues : null;
        }

        var sessions = context.RequestServices.GetRequiredService<UploadSessions>();
        if (
            Guid.TryParseExact(named, "D", out var id)
            && await sessions.FindAsync(id, context.RequestAborted) is { } session
            && session.OwnerId == request.Launch().User.Id
            && session.Metadata?.StartsWith(Mark, StringComparison.Ordinal) != true
        )
        {
            return Problems.Forbidden.ToResult("This upload was not recorded in a learning platform. Sign in to use it.");
        }

        var result = await next(invocation);
        if (response.Headers.Location is [{ } location])
        {
            response.Headers.Location = $"/api/v1/lti/session/recordings/{location.Split('/')[^1]}";
        }

        return result;
    }
}
