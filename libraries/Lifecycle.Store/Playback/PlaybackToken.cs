using System.Buffers;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Lifecycle.Store.Playback;

/// <summary>The claims of a playback token. Times are in seconds since 1970.</summary>
/// <param name="Sub">The id of the video or live stream.</param>
/// <param name="MaxHeight">The largest rendition, by its shorter side: 720 allows 1280x720 and 720x1280.</param>
/// <param name="Cidr">Networks or addresses of viewers.</param>
/// <param name="Referrer">Hosts whose pages may play the video. <c>*.example.com</c> stands for all hosts below a domain.</param>
/// <param name="Download">Whether the video's MP4 and the files of its transcode jobs may be downloaded.</param>
/// <param name="WhileInternal">Marks a member's token, which ends when the video becomes private.</param>
public sealed record PlaybackClaims(
    string? Sub,
    double? Exp,
    double? Nbf = null,
    int? MaxHeight = null,
    [property: JsonConverter(typeof(OneOrMany))] IReadOnlyList<string>? Cidr = null,
    [property: JsonConverter(typeof(OneOrMany))] IReadOnlyList<string>? Referrer = null,
    bool? Download = null,
    bool? WhileInternal = null
)
{
    /// <summary>When it was issued. Any JSON is accepted, because customers' tokens are valid whatever they have here.</summary>
    public JsonElement? Iat { get; init; }

    /// <summary>The account that it was handed out to. It ends with that account's access.</summary>
    [JsonPropertyName("vp_user")]
    public Guid? UserId { get; init; }

    /// <summary>The share link that it was handed out for. It ends when that no longer opens the video.</summary>
    [JsonPropertyName("vp_link")]
    public Guid? LinkId { get; init; }

    internal double? IssuedAt => Iat is { ValueKind: JsonValueKind.Number } time && time.TryGetDouble(out var seconds) ? seconds : null;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PlaybackClaims))]
internal sealed partial class PlaybackJson : JsonSerializerContext;

/// <summary>
/// Writes and reads playback tokens: JWS compact with ES256 only (RFC 7515; RFC 8725, 3.1). Playlists repeat the token in every address, so
/// it is short and has only characters that need no escaping.
/// </summary>
public static class PlaybackToken
{
    public const int MaxLength = 1024;

    private const string Algorithm = SecurityAlgorithms.EcdsaSha256;

    private static readonly JsonWebTokenHandler _tokens = new();

    /// <summary>A cached provider would outlive its key, which the caller disposes.</summary>
    private static readonly CryptoProviderFactory _uncached = new() { CacheSignatureProviders = false };

    private static readonly SearchValues<char> _characters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_."
    );

    /// <summary>Adds the time of issue, unless the token has no room for it.</summary>
    public static string Sign(PlaybackClaims claims, Guid keyId, ECDsa key, DateTimeOffset now) =>
        Sign(claims with { Iat = JsonElement.Parse($"{now.ToUnixTimeMilliseconds() / 1000m}") }, keyId, key)
            is { Length: <= MaxLength } token
            ? token
            : Sign(claims, keyId, key);

    public static string Sign(PlaybackClaims claims, Guid keyId, ECDsa key)
    {
        ECDsaSecurityKey named = new(key) { KeyId = $"{keyId}", CryptoProviderFactory = _uncached };
        var payload = JsonSerializer.Serialize(claims, PlaybackJson.Default.PlaybackClaims);
        return _tokens.CreateToken(payload, new SigningCredentials(named, Algorithm));
    }

    /// <returns>The id of the key that the token names, or <see langword="null"/> if this is no ES256 token.</returns>
    public static Guid? KeyOf(string token) =>
        token.Length <= MaxLength
        && !token.AsSpan().ContainsAnyExcept(_characters)
        && token.Split('.') is [var header, _, _]
        && Read(() => new JsonWebToken($"{header}.e30.")) is { Alg: Algorithm } parsed // with {} as claims: see Verify
        && !(parsed.TryGetHeaderValue("crit", out object? extensions) && extensions is not null)
        && Guid.TryParseExact(parsed.Kid, "D", out var keyId)
            ? keyId
            : null;

    /// <summary>Does not let the library parse the claims: it refuses some that customers can sign, such as a numeric jti.</summary>
    /// <param name="token">A token for which <see cref="KeyOf"/> has returned a key.</param>
    /// <param name="publicKey">That key's SubjectPublicKeyInfo.</param>
    /// <returns>The claims, or <see langword="null"/> if the signature is wrong or a claim is malformed.</returns>
    public static PlaybackClaims? Verify(string token, ReadOnlySpan<byte> publicKey)
    {
        var parts = token.Split('.');
        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(publicKey, out _);
        using var verifier = _uncached.CreateForVerifying(new ECDsaSecurityKey(key), Algorithm);
        return Decode(parts[2]) is [_, ..] signature && verifier.Verify(Encoding.ASCII.GetBytes($"{parts[0]}.{parts[1]}"), signature)
            ? Read(() => JsonSerializer.Deserialize(Decode(parts[1]), PlaybackJson.Default.PlaybackClaims))
            : null;
    }

    private static T? Read<T>(Func<T?> parse)
        where T : class
    {
        try
        {
            return parse();
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException or FormatException)
        {
            return null;
        }
    }

    /// <returns>Null unless the text is the one encoding of its bytes: the last character can have unused bits.</returns>
    private static byte[]? Decode(ReadOnlySpan<char> text) =>
        Base64Url.IsValid(text) && Base64Url.DecodeFromChars(text) is { } bytes && text.SequenceEqual(Base64Url.EncodeToString(bytes))
            ? bytes
            : null;
}

/// <summary>A claim that can be a string or an array of strings, as <c>aud</c> can (RFC 7519, 4.1.3).</summary>
internal sealed class OneOrMany : JsonConverter<IReadOnlyList<string>>
{
    public override IReadOnlyList<string> Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType == JsonTokenType.String)
        {
            return [reader.GetString()!];
        }

        List<string> texts = [];
        while (reader.TokenType is JsonTokenType.StartArray or JsonTokenType.String && reader.Read())
        {
            if (reader.TokenType == JsonTokenType.EndArray)
            {
                return texts;
            }

            texts.Add(reader.TokenType == JsonTokenType.String ? reader.GetString()! : throw new JsonException());
        }

        throw new JsonException();
    }

    public override void Write(Utf8JsonWriter writer, IReadOnlyList<string> value, JsonSerializerOptions options)
    {
        writer.WriteStartArray();
        foreach (var text in value)
        {
            writer.WriteStringValue(text);
        }

        writer.WriteEndArray();
    }
}
