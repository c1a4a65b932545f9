using System.Buffers.Text;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.WebUtilities;
using VideoPlatform.Management.Lti.Protocol;

namespace VideoPlatform.Management.Lti;

/// <summary>The two steps of a launch, and the tool's keys. A login stores nothing on the server.</summary>
internal static class LtiLaunchRoutes
{
    private const int SecretChars = 48;

    public static void MapLtiLaunches(this IEndpointRouteBuilder routes)
    {
        // Below /auth, an address has the limits of sign-ins: room for a whole class.
        var open = routes.MapGroup("/api/v1/auth/lti").AllowAnonymous().AllowViewers();
        open.MapGet("/keys", KeysAsync)
            .Describe("getLtiKeys", "The tool's public keys, as at /lti/jwks")
            .Returns<LtiKeysBody>(200, "A JSON Web Key Set.")
            .WithExample("""{"keys":[{"kty":"RSA","use":"sig","alg":"RS256","kid":"1","n":"k3Jd","e":"AQAB"}]}""");
        open.MapGet("/login", LoginAsync)
            .Describe("beginLtiLogin", "Begin a launch")
            .Query<string>("iss", "The platform's issuer.", required: true)
            .Query<string>("client_id", "Needed if the issuer has several registrations.")
            .Returns<LtiLoginBody>(200, "The next step.", """{"url":"https://lms.example/auth","state":"0d4b","nonce_verifier":"7e21"}""")
            .Fails(Problems.UnknownLtiPlatform);
        open.MapPost("/launch", LaunchAsync)
            .Describe("launchLti", "Exchange a learning platform's ID token for a session")
            .Takes<LtiLaunchRequest>("""{"id_token":"eyJhbGciOiJSUzI1NiJ9.e30.example","nonce_verifier":"7e21"}""")
            .Returns<LtiLaunchBody>(200, "A session. A person's first one creates an account.", """{"session":"k3Jd"}""")
            .Fails(Problems.LtiRefused, Problems.AccountSuspended);
    }

    private static async Task<IResult> KeysAsync(ToolKey tool, CancellationToken ct)
    {
        var key = await tool.GetAsync(ct);
        var (modulus, exponent) = (Base64Url.EncodeToString(key.Parameters.Modulus), Base64Url.EncodeToString(key.Parameters.Exponent));
        return PlainJson.Answer(new LtiKeysBody([new("RSA", "sig", "RS256", key.KeyId, modulus, exponent)]), LtiJson.Default.LtiKeysBody);
    }

    private static async Task<IResult> LoginAsync(
        string? iss,
        [FromQuery(Name = "client_id")] string? client,
        HttpRequest request,
        LtiPlatforms platforms,
        CancellationToken ct
    )
    {
        var known = LtiValues.IsId(iss) ? await platforms.OfIssuerAsync(iss, ct) : [];
        if (known.Count == 0 && LtiValues.IsId(iss))
        {
            // OpenIddict ends the issuer with a slash only in its tokens. Those must still match exactly.
            known = await platforms.OfIssuerAsync($"{iss}/", ct);
        }

        if (known.FindAll(each => string.IsNullOrEmpty(client) || each.ClientId == client) is not [var platform])
        {
            return Problems.UnknownLtiPlatform.ToResult();
        }

        var (state, verifier) = (RandomNumberGenerator.GetHexString(SecretChars), RandomNumberGenerator.GetHexString(SecretChars));
        Dictionary<string, string?> query = new()
        {
            ["scope"] = "openid",
            ["response_type"] = "id_token",
            ["response_mode"] = "form_post",
            ["prompt"] = "none",
            ["client_id"] = platform.ClientId,
            ["redirect_uri"] = ToolAddresses.Of(request).LaunchUrl,
            ["state"] = state,
            ["nonce"] = LaunchVerifier.NonceOf(verifier),
        };
        LtiLoginBody body = new(QueryHelpers.AddQueryString(platform.AuthorizationUrl, query), state, verifier);
        return PlainJson.Answer(body, LtiJson.Default.LtiLoginBody);
    }

    private static async Task<IResult> LaunchAsync(
        LtiLaunchRequest body,
        LaunchVerifier verifier,
        LtiSessions sessions,
        LtiPlatforms platforms,
        CancellationToken ct
    )
    {
        if (body is not { IdToken: { } token, NonceVerifier: { Length: SecretChars } secret })
        {
            return Problems.InvalidField.ToResult("id_token and the login's nonce_verifier are required.");
        }

        // A platform has a link only if it has verified our response to deep linking.
        var launch = await verifier.VerifyAsync(token, secret, ct);
        string[] steps = launch.LinkId is null ? [LtiSteps.Launch] : [LtiSteps.Keys, LtiSteps.Launch, LtiSteps.Link];
        await platforms.NoteStepsAsync(launch.PlatformId, steps, ct);
        return await sessions.BeginAsync(launch, ct) is { } session
            ? PlainJson.Answer(new LtiLaunchBody(session), LtiJson.Default.LtiLaunchBody)
            : Problems.AccountSuspended.ToResult();
    }
}
