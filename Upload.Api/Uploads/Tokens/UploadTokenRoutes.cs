using Microsoft.AspNetCore.Diagnostics;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Uploads.Tokens;

/// <summary>
/// <c>/api/v1/upload-tokens</c>: an account issues tokens to clients without an account. Each token makes one video for the account, by
/// form, in parts or with tus, shows its status, and can do nothing else.
/// </summary>
public static class UploadTokenRoutes
{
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
        var tokens = routes.MapGroup("/api/v1/upload-tokens").RequireAuthorization();
        tokens.MapPost("/", CreateAsync);
        tokens.MapGet("/", ListAsync);
        tokens.MapDelete("/{tokenId}", RevokeAsync);
    }

    private static async Task<IResult> CreateAsync(
        UploadTokenRequest? request,
        HttpRequest http,
        Caller caller,
        UploadTokens tokens,
        IOptions<UploadOptions> options,
        CancellationToken ct
    )
    {
        request ??= new();
        if (RuleBrokenBy(request, options.Value) is { } rule)
        {
            return Problems.InvalidField.ToResult(rule);
        }

        var (secret, hash) = UploadTokenAccess.NewSecret();
        var token = await tokens.CreateAsync(
            caller.UserId,
            hash,
            request.MaxBytes ?? options.Value.MaxBytes,
            request.Title?.Trim(),
            request.Visibility,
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
        : request.Title is { } title && (title.Trim().Length is 0 or > VideoPatch.MaxTitleChars || !title.IsText())
            ? $"title must have 1 to {VideoPatch.MaxTitleChars} characters."
        : request.Visibility is { } visibility && !VideoPatch.Visibilities.Contains(visibility) ? VideoPatch.VisibilityRule
        : null;
}
