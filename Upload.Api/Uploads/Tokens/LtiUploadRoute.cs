using VideoPlatform.Management.Lti;

namespace Upload.Api.Uploads.Tokens;

/// <summary>Lets an instructor upload inside a learning platform: a new, private video, and never a replacement.</summary>
internal static class LtiUploadRoute
{
    private const int LifeSeconds = 24 * 3600;

    public static void MapLtiUploads(this IEndpointRouteBuilder routes) =>
        routes
            .TaggedLti()
            .MapLtiSession(isForInstructors: true)
            .MapPost("/upload-token", CreateAsync)
            .Describe("createLtiUploadToken", "Create an upload token for a private video")
            .InLtiSession()
            .Returns<UploadTokenBody>(201, "The token.", $$"""{{{UploadTokenRoutes.TokenExample}},"token":"vpu_k3Jd"}""");

    private static Task<IResult> CreateAsync(
        HttpRequest request,
        Caller? caller,
        UploadTokens tokens,
        Lifecycle.Store.Versions.VersionStore versions,
        IOptions<UploadOptions> options,
        CancellationToken ct
    ) => UploadTokenRoutes.CreateAsync(new(ExpiresIn: LifeSeconds, Visibility: "private"), request, caller!, tokens, versions, options, ct);
}
