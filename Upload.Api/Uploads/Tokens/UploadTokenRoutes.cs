using Lifecycle.Store.Versions;
using Microsoft.AspNetCore.Diagnostics;
using VideoPlatform.Management.Editing;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Uploads.Tokens;

/// <summary>
/// <c>/api/v1/upload-tokens</c>: an account issues tokens to clients without an account. Each token makes one video for the account, by
/// form, in parts or with tus, shows its status, and can do nothing else.
/// </summary>
public static class UploadTokenRoutes
{
    internal const string TokenExample = $$"""
        "id":"{{Example.Key}}","created_at":"2025-01-17T10:00:00Z","expires_at":"2025-01-17T11:00:00Z","max_bytes":1073741824,
        "title":"Application of Jane Doe","visibility":"private"
        """;

    private const string SecretExample = "vpu_k3JdExampleExampleExampleExampleExampleExam";

    private const int MinSeconds = 60;
    private const int DefaultSeconds = 3600;
    private const int MaxSeconds = 7 * 24 * 3600;

    public static IServiceCollection AddUploadTokens(this IServiceCollection services)
    {
        // Must come first, because the handler for unexpected exceptions handles every exception.
        services.Insert(0, ServiceDescriptor.Singleton<IExceptionHandler, UploadTokenRefusals>());
        return services;
    }

    public static void MapUploadTokens(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged(
            "Upload tokens",
            "Tokens with which clients without an account, such as visitors of a web page, upload a video to your account. "
                + "A token makes one video, however often a request is repeated. "
                + "An interrupted upload can be continued, or replaced by another file until the token expires. "
                + "It also shows the status of its video, and can do nothing else."
        );
        var tokens = routes.MapGroup("/api/v1/upload-tokens").RequireAuthorization();
        tokens
            .MapPost("/", CreateAsync)
            .Describe("createUploadToken", "Create an upload token")
            .Takes<UploadTokenRequest>(
                """{"max_bytes":1073741824,"expires_in":3600,"title":"Application of Jane Doe","visibility":"private"}""",
                optional: true
            )
            .Fails(Problems.UnknownVideo, Problems.NotReady, Problems.EditConflict)
            .Returns<UploadTokenBody>(201, "The token. Only this response contains it.")
            .WithExample(
                $$"""
                {{{TokenExample}},"token":"{{SecretExample}}","upload_url":"http://127.0.0.1:8080/upload?token={{SecretExample}}",
                 "tus_url":"http://127.0.0.1:8080/files"}
                """
            );
        tokens
            .MapGet("/", ListAsync)
            .Describe("listUploadTokens", "List the upload tokens that can still make a video")
            .Reads(Parameters.Paging)
            .Returns<UploadTokensBody>(200, "A page of tokens.", $$"""{"upload_tokens":[{{{TokenExample}}}],{{Example.Next}}}""");
        tokens
            .MapDelete("/{tokenId}", RevokeAsync)
            .Describe("revokeUploadToken", "Revoke an upload token")
            .Returns(204, "Revoked, on every replica. Its unfinished upload is removed; a finished video stays.");
    }

    internal static async Task<IResult> CreateAsync(
        UploadTokenRequest? request,
        HttpRequest http,
        Caller caller,
        UploadTokens tokens,
        VersionStore versions,
        IOptions<UploadOptions> options,
        CancellationToken ct
    )
    {
        request ??= new();
        if (RuleBrokenBy(request, options.Value) is { } rule)
        {
            return Problems.InvalidField.ToResult(rule);
        }

        var replaces = request.Replaces is null ? default(Guid?) : Guid.Parse(request.Replaces);
        if (replaces is { } videoId && (await versions.CanReplaceAsync(videoId, caller.UserId, ct)).Refusal() is { } refusal)
        {
            return refusal;
        }

        var (secret, hash) = UploadTokenAccess.NewSecret();
        var token = await tokens.CreateAsync(
            caller.UserId,
            hash,
            request.MaxBytes ?? options.Value.MaxBytes,
            new(
                request.Title,
                request.Description,
                request.Tags is null ? null : VideoPatch.ReadTags(request.Tags),
                VisibilityNames.Find(request.Visibility)
            ),
            replaces,
            request.RemoveOlder == true,
            TimeSpan.FromSeconds(request.ExpiresIn ?? DefaultSeconds),
            options.Value.MaxTokens,
            ct
        );
        return token is null
            ? Problems.TooManyRequests.ToResult(
                $"An account has at most {options.Value.MaxTokens} upload tokens that have not expired. Revoke one."
            )
            : PlainJson.Answer(
                UploadTokenBody.Of(token, secret, VideoAddresses.OriginOf(http)),
                UploadTokenJson.Default.UploadTokenBody,
                statusCode: Status201Created
            );
    }

    private static async Task<IResult> ListAsync(Caller caller, UploadTokens tokens, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await tokens.ListOpenAsync(caller.UserId, page.Below, page.Asked, ct), token => token.Id);
        return PlainJson.Answer(
            new UploadTokensBody([.. shown.Select(UploadTokenBody.Of)], next),
            UploadTokenJson.Default.UploadTokensBody
        );
    }

    private static async Task<IResult> RevokeAsync(string tokenId, Caller caller, UploadTokens tokens, CancellationToken ct) =>
        Guid.TryParseExact(tokenId, "D", out var id) && await tokens.RevokeAsync(caller.UserId, id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownUploadToken.ToResult();

    private static string? RuleBrokenBy(UploadTokenRequest request, UploadOptions options) =>
        request.MaxBytes is { } bytes && (bytes < 1 || bytes > options.MaxBytes) ? $"max_bytes must be between 1 and {options.MaxBytes}."
        : request.ExpiresIn is < MinSeconds or > MaxSeconds ? $"expires_in must be between {MinSeconds} and {MaxSeconds} seconds."
        : request.Title is { } title && !VideoPatch.IsTitle(title) ? VideoPatch.TitleRule
        : request.Description is { } description && !VideoPatch.IsDescription(description) ? VideoPatch.DescriptionRule
        : request.Tags is { } tags && VideoPatch.ReadTags(tags) is null ? VideoPatch.TagRule
        : request.Visibility is { } visibility && VisibilityNames.Find(visibility) is null ? VideoPatch.VisibilityRule
        : request.Replaces is { } id && !Guid.TryParseExact(id, "D", out _) ? "replaces must be the id of a video."
        : request is { Replaces: null, RemoveOlder: true } ? "remove_older needs replaces."
        : request is { Replaces: not null } and not { Title: null, Description: null, Tags: null, Visibility: null }
            ? "A replacement keeps the video's title, description, tags and visibility. Change them with PATCH."
        : null;
}
