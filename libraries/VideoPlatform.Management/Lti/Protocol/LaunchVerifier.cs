using System.Buffers.Text;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using VideoPlatform.Management.Sso;
using static VideoPlatform.Management.Lti.Protocol.LtiException;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>
/// Verifies a launch's ID token: issuer, audience, signature, age, nonce and deployment. The nonce is the hash of a secret that only the
/// browser of the login has, and counts once. So neither a leaked token nor one that is posted into another browser begins a session.
/// </summary>
internal sealed class LaunchVerifier(LtiPlatforms platforms, LmsKeys keys, IdentityStore nonces, TimeProvider time)
{
    private static readonly TimeSpan _maxAge = TimeSpan.FromMinutes(10);
    private static readonly JsonWebTokenHandler _tokens = new();

    public static string NonceOf(string verifier) => Convert.ToHexStringLower(Credentials.HashOf(verifier));

    /// <exception cref="LtiException">The token was refused, or the platform's keys are unavailable.</exception>
    public async Task<LtiLaunch> VerifyAsync(string token, string verifier, CancellationToken ct)
    {
        var parts = token.Split('.', 4);
        Require(parts.Length == 3 && Base64Url.IsValid(parts[1]), "The launch has no ID token.");
        var claims = LtiValues.Parse(Base64Url.DecodeFromChars(parts[1]));
        var known = claims.TextAt("iss") is var issuer && LtiValues.IsId(issuer) ? await platforms.OfIssuerAsync(issuer, ct) : [];
        Require(known.Count > 0, "The launch's issuer is not registered.");
        var client = claims.TextAt("azp") ?? (claims.ListAt("aud") is [var only] ? only : null);
        var platform = known.Find(each => each.ClientId == client);
        Require(platform is not null, "The launch's audience is wrong.");

        var result = await ValidateAsync(token, platform, renewsKeys: false, ct);
        if (result.Exception is SecurityTokenInvalidSignatureException)
        {
            result = await ValidateAsync(token, platform, renewsKeys: true, ct);
        }

        Require(result.Exception is not SecurityTokenInvalidAudienceException, "The launch's audience is wrong.");
        Require(result.Exception is not SecurityTokenExpiredException, "The launch has expired.");
        Require(result.IsValid, "The launch's signature or format is invalid.");
        var age = time.GetUtcNow().UtcDateTime - ((JsonWebToken)result.SecurityToken).IssuedAt;
        Require(age.Duration() < _maxAge, "The launch was not issued just now.");
        Require(claims.TextAt("nonce") == NonceOf(verifier), "The launch's nonce is wrong.");
        Require(await nonces.UseNonceAsync(NonceOf(verifier), 3 * _maxAge, ct), "The launch was already used.");

        var launch = LaunchClaims.Read(platform.Id, claims);
        if (!platform.DeploymentIds.Contains(launch.DeploymentId, StringComparer.Ordinal))
        {
            await platforms.NoteRefusalAsync(platform.Id, launch.DeploymentId, ct);
            throw new LtiException("The launch's deployment is not registered.");
        }

        return launch;
    }

    private async Task<TokenValidationResult> ValidateAsync(string token, LtiPlatform platform, bool renewsKeys, CancellationToken ct) =>
        await _tokens.ValidateTokenAsync(
            token,
            new TokenValidationParameters
            {
                IssuerSigningKeys = await keys.GetAsync(platform.JwksUrl, renewsKeys).WaitAsync(ct),
                ValidIssuer = platform.Issuer,
                ValidAudience = platform.ClientId,
                ValidAlgorithms = ["RS256", "RS384", "RS512"],
                ClockSkew = TimeSpan.FromMinutes(1),
            }
        );
}
