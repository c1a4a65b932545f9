using System.Buffers.Text;
using System.Net.Sockets;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace VideoPlatform.Management.Sso;

/// <summary>
/// Verifies an ID token against the provider's published keys (OpenID Connect Core, 3.1.3.7), whatever the web client has checked. The
/// token must be fresh and unused, and its nonce must end with the hash of the verifier, so a leaked token alone signs no one in.
/// </summary>
internal sealed partial class IdTokenVerifier : IDisposable
{
    private const int MaxSubject = 255;

    private static readonly TimeSpan _maxAge = TimeSpan.FromMinutes(10);
    private static readonly string[] _algorithms = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"];
    private static readonly JsonWebTokenHandler _tokens = new();

    private readonly HttpClient _http = new(
        new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2), UseCookies = false }
    )
    {
        Timeout = TimeSpan.FromSeconds(10),
        MaxResponseContentBufferSize = 1 << 20,
    };

    private readonly ConfigurationManager<OpenIdConnectConfiguration> _discovery;
    private readonly OidcOptions _options;
    private readonly IdentityStore _identities;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;

    public IdTokenVerifier(IOptions<OidcOptions> options, IdentityStore identities, TimeProvider time, ILogger<IdTokenVerifier> logger)
    {
        (_options, _identities, _time, _logger) = (options.Value, identities, time, logger);
        _discovery = new(
            $"{_options.Authority.TrimEnd('/')}/.well-known/openid-configuration",
            new OpenIdConnectConfigurationRetriever(),
            new HttpDocumentRetriever(_http) { RequireHttps = _options.RequiresHttps }
        );
    }

    /// <returns>Either the claims or a refusal.</returns>
    public async Task<(IdentityClaims? Claims, IResult? Refusal)> VerifyAsync(SsoRequest request, CancellationToken ct)
    {
        if (request is not { IdToken.Length: > 0, NonceVerifier.Length: >= 32 } || request.AccessToken?.IsPrintableAscii() == false)
        {
            return (null, Problems.InvalidField.ToResult("id_token and a nonce_verifier of at least 32 characters are required."));
        }

        if (!_options.IsEnabled)
        {
            return (null, Problems.MethodDisabled.ToResult("Single sign-on is not configured."));
        }

        try
        {
            var provider = await _discovery.GetConfigurationAsync(ct);
            var token = await ValidateAsync(request.IdToken, provider);
            var nonce = token.TryGetPayloadValue<string>("nonce", out var value) ? value : null;
            Require(nonce?.Split('.')[^1] == Base64Url.EncodeToString(Credentials.HashOf(request.NonceVerifier)), "its nonce is wrong");
            // A token is accepted from _maxAge before its time of issue, for clocks that differ, until _maxAge after it.
            Require(await _identities.UseNonceAsync(nonce!, 3 * _maxAge, ct), "it was already used");
            List<JsonElement> sources = [JsonElement.Parse(Base64Url.DecodeFromChars(token.EncodedPayload))];
            if (request.AccessToken is { Length: > 0 } access && provider.UserInfoEndpoint is { Length: > 0 } endpoint)
            {
                sources.Add(await ReadUserInfoAsync(endpoint, access, ct));
                Require(IdentityClaims.ValuesOf(sources[1], "sub").SequenceEqual([token.Subject]), "the access token is another person's");
            }

            return (new(new(provider.Issuer, token.Subject), sources), null);
        }
        catch (SecurityTokenException exception)
        {
            return (null, Problems.InvalidIdentity.ToResult($"The ID token was refused: {exception.Message}."));
        }
        catch (Exception exception)
            when (exception
                    is InvalidOperationException
                        or HttpRequestException
                        or SocketException
                        or JsonException
                        or TaskCanceledException
                && !ct.IsCancellationRequested
            )
        {
            Log.Unavailable(_logger, exception.GetBaseException().Message);
            return (null, Problems.Unavailable.ToResult("The identity provider is unavailable. Try again later."));
        }
    }

    public void Dispose() => _http.Dispose();

    private static void Require(bool holds, string reason)
    {
        if (!holds)
        {
            throw new SecurityTokenException(reason);
        }
    }

    private async Task<JsonWebToken> ValidateAsync(string text, OpenIdConnectConfiguration provider)
    {
        TokenValidationParameters rules = new()
        {
            ConfigurationManager = _discovery, // fetches the keys again if the token names a new one
            ValidIssuer = provider.Issuer,
            ValidIssuers = provider.Issuer == $"https://{OidcOptions.BareGoogleIssuer}" ? [OidcOptions.BareGoogleIssuer] : [],
            ValidAudience = _options.ClientId,
            ValidAlgorithms = _algorithms,
        };
        var result = await _tokens.ValidateTokenAsync(text, rules);
        Require(result.Exception is not SecurityTokenInvalidIssuerException, "its issuer is wrong");
        Require(result.Exception is not SecurityTokenInvalidAudienceException, "its audience is wrong");
        Require(result.Exception is not SecurityTokenExpiredException, "it has expired");
        Require(result.IsValid, "its signature or format is invalid");
        var token = (JsonWebToken)result.SecurityToken;
        Require(token.Azp is { Length: > 0 } party ? party == _options.ClientId : token.Audiences.Count() == 1, "its audience is wrong");
        Require((_time.GetUtcNow().UtcDateTime - token.IssuedAt).Duration() < _maxAge, "it was not issued just now");
        Require(token.Subject is { Length: > 0 and <= MaxSubject } && token.Subject.IsText(), "it has no valid subject");
        return token;
    }

    /// <summary>In the code flow, providers can keep the address and groups out of the ID token (OpenID Connect Core, 5.4).</summary>
    private async Task<JsonElement> ReadUserInfoAsync(string endpoint, string accessToken, CancellationToken ct)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, endpoint) { Headers = { Authorization = new("Bearer", accessToken) } };
        using var response = await _http.SendAsync(request, ct);
        Require((int)response.StatusCode is not (Status401Unauthorized or Status403Forbidden), "the provider refuses the access token");
        return JsonElement.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(ct));
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The identity provider is unavailable: {Reason}")]
        public static partial void Unavailable(ILogger logger, string reason);
    }
}
