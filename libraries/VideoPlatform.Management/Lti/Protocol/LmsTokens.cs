using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Keeps the access tokens for the platforms' services.</summary>
internal sealed class LmsTokens(LtiPlatforms platforms, LmsHttp http, ToolKey key, TimeProvider time)
{
    private const int MaxTokenSeconds = 3600;

    private readonly ConcurrentDictionary<(Guid PlatformId, string Scope), (string Token, DateTimeOffset Until)> _tokens = new();

    public void Forget(Guid platformId, string scope) => _tokens.TryRemove((platformId, scope), out _);

    /// <summary>Gets an access token with a signed assertion (RFC 7523), and keeps it for half its life.</summary>
    public async Task<string> GetAsync(Guid platformId, string scope, CancellationToken ct)
    {
        if (_tokens.TryGetValue((platformId, scope), out var known) && known.Until > time.GetUtcNow())
        {
            return known.Token;
        }

        var platform = await platforms.FindAsync(platformId, ct) ?? throw new LtiException("The learning platform was removed.");
        JsonObject assertion = new()
        {
            ["iss"] = platform.ClientId,
            ["sub"] = platform.ClientId,
            ["aud"] = AudiencesOf(platform),
            ["jti"] = $"{Guid.NewGuid()}",
        };
        using FormUrlEncodedContent form = new([
            new("grant_type", "client_credentials"),
            new("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"),
            new("client_assertion", await key.SignAsync(assertion, ct)),
            new("scope", scope),
        ]);
        var response = LtiValues.Parse(await RequestAsync(platform, form, ct));
        var token = response.TextAt("access_token")
            ?? throw new LtiException("The learning platform has sent no access token.") { Status = 401 };
        var seconds = int.TryParse(response.TextAt("expires_in"), CultureInfo.InvariantCulture, out var given) ? given : 0;
        _tokens[(platformId, scope)] = (token, time.GetUtcNow().AddSeconds(Math.Clamp(seconds, 0, MaxTokenSeconds) / 2.0));
        await platforms.NoteStepsAsync(platformId, [LtiSteps.Keys], ct);
        return token;
    }

    /// <summary>An older Canvas names an authorization server, but accepts only its token URL. LTI-PHP can insist on a list.</summary>
    private static JsonArray AudiencesOf(LtiPlatform platform) =>
        platform.TokenAudience is { } named && named != platform.TokenUrl
            ? new(named, platform.TokenUrl)
            : new((JsonNode)platform.TokenUrl);

    private async Task<byte[]> RequestAsync(LtiPlatform platform, HttpContent form, CancellationToken ct)
    {
        try
        {
            return await http.SendAsync(platform.TokenUrl, null, form, ct);
        }
        catch (LtiException failure) when (failure.Status is <= 500 and not 429)
        {
            // Moodle responds with an error page if it cannot fetch our keys.
            throw new LtiException($"The learning platform has refused this site's signature with {failure.Status}.") { Status = 401 };
        }
    }
}
