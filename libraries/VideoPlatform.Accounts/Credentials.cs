using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Lifecycle.Store.Accounts;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace VideoPlatform.Accounts;

/// <summary>Claims of a login's token (RFC 7519). Times are in seconds since 1970.</summary>
/// <param name="Sub">The account.</param>
/// <param name="Sid">The login, which must still exist.</param>
public sealed record TokenClaims(string Sub, string Role, Guid Sid, long Iat, long Exp);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(TokenClaims))]
internal sealed partial class TokenJson : JsonSerializerContext;

/// <summary>
/// Creates and checks the credentials of accounts. Tokens are JWS compact with HS256 only (RFC 7515, RFC 8725 section 3.1). The default API
/// key is a MAC over account and version, so that it can be shown again and revoked. Both are derived from one secret.
/// </summary>
public sealed class Credentials(IOptions<AccountOptions> options, TimeProvider time)
{
    private const string KeyPrefix = "vpk";

    /// <summary>{"alg":"HS256","typ":"JWT"}. Issued tokens have this header, so the keys have no id.</summary>
    private const string Header = "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.";

    private static readonly JsonWebTokenHandler _tokens = new() { MaximumTokenSizeInBytes = 1024 };

    private readonly SecurityKey[] _tokenKeys = [.. options.Value.KeysFor("token").Select(key => new SymmetricSecurityKey(key))];
    private readonly byte[][] _apiKeyKeys = options.Value.KeysFor("api-key");
    private readonly byte[] _clientKey = options.Value.KeysFor("client")[0];

    /// <summary>Lifetime of a token and its login.</summary>
    public TimeSpan TokenLife { get; } = TimeSpan.FromMinutes(options.Value.TokenMinutes);

    public string TokenFor(User user, Guid loginId)
    {
        var now = time.GetUtcNow();
        TokenClaims claims = new(
            user.Id.ToString(),
            user.Role.ToString(),
            loginId,
            now.ToUnixTimeSeconds(),
            (now + TokenLife).ToUnixTimeSeconds()
        );
        SigningCredentials key = new(_tokenKeys[0], SecurityAlgorithms.HmacSha256);
        return _tokens.CreateToken(JsonSerializer.Serialize(claims, TokenJson.Default.TokenClaims), key);
    }

    /// <summary>Derives an identifier for a client without an account, so that its address is not stored.</summary>
    public string PseudonymOf(string client) =>
        $"client {Convert.ToHexStringLower(HMACSHA256.HashData(_clientKey, Encoding.UTF8.GetBytes(client)).AsSpan(0, 12))}";

    /// <returns>Null if the signature is invalid or the token has expired.</returns>
    public async Task<TokenClaims?> ReadAsync(string token)
    {
        TokenValidationParameters rules = new()
        {
            IssuerSigningKeys = _tokenKeys,
            ValidAlgorithms = [SecurityAlgorithms.HmacSha256],
            LifetimeValidator = (_, expires, _, _) => expires > time.GetUtcNow().UtcDateTime,
#pragma warning disable CA5404 // the keys sign nothing else, and issued tokens have neither claim
            ValidateIssuer = false,
            ValidateAudience = false,
#pragma warning restore CA5404
        };
        if (
            !token.StartsWith(Header, StringComparison.Ordinal)
            || await _tokens.ValidateTokenAsync(token, rules) is not { IsValid: true, SecurityToken: JsonWebToken valid }
            || valid.EncodedSignature is not { Length: 43 } signature // 32 bytes have one spelling: no padding, no spaces
            || !Base64Url.IsValid(signature)
        )
        {
            return null;
        }

        // A token of the first release names no login: see 030_first_logins.sql.
        var claims = JsonSerializer.Deserialize(Base64Url.DecodeFromChars(valid.EncodedPayload), TokenJson.Default.TokenClaims)!;
        return claims.Sid == Guid.Empty ? claims with { Sid = Guid.Parse(claims.Sub) } : claims;
    }

    /// <summary>The account's default key. It stays the same until its version is raised.</summary>
    public string DefaultApiKeyOf(User user)
    {
        var named = $"{KeyPrefix}.{user.Id:N}.{user.ApiKeyVersion}";
        return $"{named}.{Sign(_apiKeyKeys[0], named)}";
    }

    /// <summary>The account and version of a key with a valid MAC. The caller must compare the version with the account's.</summary>
    public (Guid UserId, int Version)? ReadDefaultApiKey(string key) =>
        key.Split('.') is [KeyPrefix, var id, var version, var mac]
        && IsSigned(_apiKeyKeys, $"{KeyPrefix}.{id}.{version}", mac)
        && Guid.TryParseExact(id, "N", out var userId)
        && int.TryParse(version, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? (userId, number)
            : null;

    /// <summary>Creates a key of 256 random bits. It is shown once, and only its hash is stored.</summary>
    public static (string Key, byte[] Hash, string Shown) NewApiKey()
    {
        var key = $"vps_{Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32))}";
        return (key, HashOf(key), key[..8]);
    }

    public static byte[] HashOf(string apiKey) => SHA256.HashData(Encoding.UTF8.GetBytes(apiKey));

    /// <summary>Derives a key of 32 bytes for one purpose.</summary>
    public static byte[] Derive(string secret, string purpose) =>
        HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            Encoding.UTF8.GetBytes(secret),
            32,
            info: Encoding.UTF8.GetBytes($"videoplatform {purpose}")
        );

    private static string Sign(byte[] key, string text) => Base64Url.EncodeToString(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text)));

    private static bool IsSigned(byte[][] keys, string text, string signature) =>
        Array.Exists(keys, key =>
            CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(Sign(key, text)), Encoding.UTF8.GetBytes(signature))
        );
}
