using Microsoft.AspNetCore.Authorization;
using Microsoft.OpenApi;
using Upload.Api.Status;
using Upload.Api.Uploads.Tokens;
using VideoPlatform.Management.Lti;
using VideoPlatform.Management.Webhooks;
using static VideoPlatform.OpenApi.SecuritySchemes;

namespace Upload.Api.OpenApi;

/// <summary>Generates docs/openapi/upload-api.json. Its version is that of the Transcoding API.</summary>
internal sealed class UploadDocument() : ApiDocument("VideoPlatform", "3.0.0", JsonNamingPolicy.SnakeCaseLower)
{
    private static readonly Dictionary<string, (string Description, Problem? Unknown)> _inPaths = new()
    {
        ["loginId"] = ("The login's id.", Problems.UnknownLogin),
        ["keyId"] = ("The API key's id.", Problems.UnknownApiKey),
        ["signingKeyId"] = ("The signing key's id.", Problems.UnknownSigningKey),
        ["invitationId"] = ("The invitation's id.", Problems.UnknownInvitation),
        ["groupId"] = ("The group's id.", Problems.UnknownGroup),
        ["offerId"] = ("The offer's id.", Problems.UnknownInvitation),
        ["userId"] = ("The account's id.", Problems.UnknownUser),
        ["videoId"] = ("The video's id.", Problems.UnknownVideo),
        ["channelId"] = ("The channel's id.", Problems.UnknownChannel),
        ["streamId"] = ("The live stream's id.", Problems.UnknownStream),
        ["reportId"] = ("The report's id.", Problems.UnknownReport),
        ["trashedId"] = ("The id that it had before its deletion.", Problems.UnknownTrashEntry),
        ["fileNumber"] = ("The file's place in the hold's `files`, from 0.", Problems.UnknownVideo),
        ["playlistId"] = ("The playlist's id.", Problems.UnknownPlaylist),
        ["shareLinkId"] = ("The share link's id.", Problems.UnknownShareLink),
        ["userOrGroupId"] = ("The id of an account or a group, or of an offer in the list.", Problems.UnknownGrantee),
        ["slideId"] = ("The slide's id.", Problems.UnknownSlide),
        ["jobId"] = ("The job's id.", Problems.UnknownJob),
        ["language"] = ("A BCP 47 tag, such as en or pt-BR.", Problems.InvalidField),
        ["name"] = ("The name of an output file, as in the playlist.", Problems.UnknownRoute),
        ["entryId"] = ("The entry's id.", Problems.UnknownDeadLetter),
        ["uploadId"] = ("The upload's id.", Problems.UnknownUpload),
        ["importId"] = ("The import's id.", Problems.UnknownImport),
        ["partNumber"] = ("1 to the upload's total_parts.", null),
        ["version"] = ("The version's number.", Problems.UnknownVersion),
        ["webhookId"] = ("The webhook's id.", Problems.UnknownWebhook),
        ["deliveryId"] = ("The delivery's id.", Problems.UnknownDelivery),
        ["platformId"] = ("The learning platform's id.", Problems.UnknownLtiPlatform),
        ["courseId"] = ("The course_id of a use.", Problems.UnknownLtiUse),
        ["useId"] = ("The id of a course's use.", Problems.UnknownLtiUse),
        ["sessionId"] = ("The upload_session_id from the response to the upload.", Problems.UnknownUpload),
        ["tokenId"] = ("The upload token's id.", Problems.UnknownUploadToken),
        ["fileId"] = ("The upload's id: the last path segment of the Location from its creation.", Problems.UnknownUpload),
    };

    protected override string Description =>
        "Authenticate with `Authorization: Bearer TOKEN`, from a login, or with `X-API-Key`. Errors are `application/problem+json` "
        + "(RFC 9457): `type` is stable and tells them apart,\n`title` is the same for every error of a type, and `detail` says what to "
        + "fix. Resources of other accounts are answered with 404.\n\n"
        + "Names of fields and parameters can have any letter case, or camelCase. Unknown fields of tokens, keys, users and changes of "
        + "videos get 400.\nElsewhere `X-Ignored-Fields` names them.\n\n"
        + "Lists are sorted newest first, with `limit` entries per page. Send a page's `next` as `after` to get the following page. "
        + "An `Idempotency-Key` makes creations safe\nto repeat. Requests are limited per account or client address "
        + "(`RateLimit`, `RateLimit-Policy`). Beyond the limit the answer is 429 with `Retry-After`.";

    protected override void AddGenerator(IServiceCollection services) => services.AddOpenApi();

    protected override ParameterDoc PathParameter(string name) =>
        new(
            name,
            "path",
            _inPaths[name].Description,
            name switch
            {
                "partNumber" or "version" => typeof(int),
                "name" or "language" or "streamId" or "channelId" => typeof(string),
                _ => typeof(Guid),
            }
        );

    protected override void Derive(OperationDoc operation, RouteEndpoint route)
    {
        var metadata = route.Metadata;
        var takesJson = operation.Request?.MediaType == BodyDoc.Json;
        operation.Security = operation.Method == HttpMethods.Options ? [] : SecurityOf(metadata);
        operation.IsRateLimited = UploadApi.RateLimited.Any(path => route.RoutePattern.RawText!.StartsWith(path, StringComparison.Ordinal));
        operation.Problems =
        [
            .. route.RoutePattern.Parameters.Select(parameter => _inPaths[parameter.Name].Unknown).OfType<Problem>(),
            .. If(takesJson || operation.Parameters.Contains(Parameters.Limit), Problems.InvalidField),
            .. operation.Problems,
            .. If(operation.Problems.Contains(Problems.InsufficientStorage), Problems.StorageQuotaExceeded),
            .. If(operation.Security.Count > 0 && !metadata.Contains(StatusAccess.Who), Problems.Unauthorized),
            .. If(metadata.Contains(AccountAuthentication.AdminOnly) || route.RefusesViewers(), Problems.Forbidden),
            .. If(operation.Request is not null, Problems.MalformedBody),
            .. If(takesJson, Problems.UnsupportedMediaType, Problems.TooLarge),
            .. If(operation.IsRateLimited, Problems.TooManyRequests),
            Problems.Unavailable,
        ];
        if (operation.Request is not null || operation.Parameters.Any(parameter => parameter.In == "query"))
        {
            operation.Responses = [.. operation.Responses.Select(each => each with { Headers = [.. each.Headers, Headers.IgnoredFields] })];
        }

        if (operation.IsRateLimited && metadata.GetMetadata<DataPlaneAttribute>() is null)
        {
            operation.Responses = [.. operation.Responses.Select(each => each with { Headers = [.. each.Headers, .. Headers.RateLimits] })];
        }
    }

    protected override async Task CompleteAsync(OpenApiDocument document, DocumentWriter writer)
    {
        document.Webhooks = new SortedDictionary<string, IOpenApiPathItem>(StringComparer.Ordinal);
        foreach (var (name, operation) in WebhookEventDocs.All)
        {
            await writer.AddAsync(document.Webhooks, name, "Webhooks", operation);
        }
    }

    private static string?[] SecurityOf(EndpointMetadataCollection metadata)
    {
        var tokens = metadata.GetMetadata<TakesUploadTokens>();
        string[] any =
        [
            Bearer,
            ApiKey,
            .. If(tokens is not null, UploadTokenInHeader),
            .. If(tokens is { InAddress: true }, UploadTokenInAddress),
        ];
        var isAuthorized = metadata.GetMetadata<IAuthorizeData>() is not null && metadata.GetMetadata<IAllowAnonymous>() is null;
        return isAuthorized || metadata.Contains(UploadTokenAccess.Access) ? [.. any]
            : metadata.GetMetadata<RouteAccess>() is null || LtiAccess.NeedsLaunch(metadata) ? []
            : [null, .. any];
    }

    private static T[] If<T>(bool condition, params T[] items) => condition ? items : [];
}
