using System.Buffers.Text;
using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Authorization;

namespace Upload.Api.Uploads.Tokens;

/// <summary>Marks a route that upload tokens can use. On all other routes they are invalid credentials.</summary>
/// <param name="InAddress">Whether the token can be in the address instead of a header, for HTML forms.</param>
internal sealed record TakesUploadTokens(bool InAddress = false);

/// <summary>
/// Identifies clients by their upload token. Such a client is not the account: it has no <see cref="Caller"/>, only an
/// <see cref="Uploader"/>.
/// </summary>
public static class UploadTokenAccess
{
    /// <summary>The query parameter of <c>POST /upload</c>.</summary>
    public const string Parameter = "token";

    /// <summary>Tells upload tokens from login tokens.</summary>
    private const string Prefix = "vpu_";

    /// <summary>
    /// Names no scheme, because a scheme's handler would replace the identity that <see cref="UseUploadTokens"/> has set.
    /// </summary>
    private static readonly AuthorizationPolicy _anyUploader = new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build();

    /// <summary>Creates a token of 256 random bits. It is shown once, and only its hash is stored.</summary>
    internal static (string Secret, byte[] Hash) NewSecret()
    {
        var secret = $"{Prefix}{Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32))}";
        return (secret, Credentials.HashOf(secret));
    }

    /// <summary>Requires an account or an upload token.</summary>
    public static TBuilder RequireUploader<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder =>
        routes.RequireAuthorization(_anyUploader).WithMetadata(new TakesUploadTokens(), Access);

    /// <summary>For the table in docs/administering/routes.tsv.</summary>
    internal static RouteAccess Access { get; } = new("an account, or its upload token");

    /// <summary>Must run after authentication, and before rate limits.</summary>
    public static IApplicationBuilder UseUploadTokens(this IApplicationBuilder app)
    {
        var tokens = app.ApplicationServices.GetRequiredService<UploadTokens>();
        return app.Use(
            async (context, next) =>
            {
                if (
                    context.GetEndpoint()?.Metadata.GetMetadata<TakesUploadTokens>() is { } route
                    && SecretOf(context.Request, route) is { } secret
                )
                {
                    var token = await tokens.FindAsync(Credentials.HashOf(secret), context.RequestAborted);
                    // This also replaces an account's identity: a token in the address decides who gets the video.
                    context.User = new(token is null ? new ClaimsIdentity() : new ClaimsIdentity("upload token"));
                    context.Features.Set(token);
                }

                await next(context);
            }
        );
    }

    /// <param name="text">Anything that a client has sent as a token.</param>
    /// <returns>Whether it is the upload token with which the video was uploaded.</returns>
    internal static async Task<bool> HasMadeAsync(UploadTokens tokens, string? text, Guid videoId, CancellationToken ct) =>
        text?.StartsWith(Prefix, StringComparison.Ordinal) == true
        && (await tokens.FindAsync(Credentials.HashOf(text), ct))?.VideoId == videoId;

    /// <summary>
    /// Whether pages of any origin can send this request, or the one that its preflight announces: it has a credential, which the page
    /// must have been given. A preflight does not show the credential itself.
    /// </summary>
    internal static bool IsOpenToPages(HttpRequest request) =>
        request.Headers.Authorization.Count > 0
        || request
            .Headers.AccessControlRequestHeaders.ToString()
            .Split(',', StringSplitOptions.TrimEntries)
            .Contains("authorization", StringComparer.OrdinalIgnoreCase)
        || (request.Path == "/upload" && request.Query.ContainsKey(Parameter));

    /// <returns>The presented token, valid or not, or <see langword="null"/> if there is none.</returns>
    private static string? SecretOf(HttpRequest request, TakesUploadTokens route)
    {
        if (route.InAddress && request.Query.TryGetValue(Parameter, out var inAddress))
        {
            return inAddress.ToString();
        }

        return request.BearerCredential() is { } secret && secret.StartsWith(Prefix, StringComparison.Ordinal) ? secret : null;
    }
}
