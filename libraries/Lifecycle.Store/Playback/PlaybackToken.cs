using System.Buffers;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;

namespace Lifecycle.Store.Playback;

/// <summary>The claims of a playback token. Times are in seconds since 1970.</summary>
/// <param name="Sub">The id of the video or live stream.</param>
/// <param name="MaxHeight">The largest rendition, by its shorter side: 720 allows 1280x720 and 720x1280.</param>
/// <param name="Cidr">Networks or addresses of viewers.</param>
/// <param name="Referrer">Hosts whose pages may play the video. <c>*.example.com</c> stands for all hosts below a domain.</param>
/// <param name="Download">Whether the files that transcode jobs made of the video may be downloaded.</param>
public sealed record PlaybackClaims(
    string? Sub,
    double? Exp,
    double? Nbf = null,
    int? MaxHeight = null,
    [property: JsonConverter(typeof(OneOrMany))] IReadOnlyList<string>? Cidr = null,
    [property: JsonConverter(typeof(OneOrMany))] IReadOnlyList<string>? Referrer = null,
    bool? Download = null
);

/// <param name="Crit">Extensions that a reader must understand. None is supported.</param>
internal sealed record PlaybackHeader(string? Alg, string? Kid, string? Typ, JsonElement? Crit = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PlaybackHeader))]
[JsonSerializable(typeof(PlaybackClaims))]
internal sealed partial class PlaybackJson : JsonSerializerContext;

/// <summary>
/// Writes and reads playback tokens: JWS compact with ES256 only (RFC 7515; RFC 8725, 3.1). Playlists repeat the token in every address, so
/// it is short and has only characters that need no escaping.
/// </summary>
public static class PlaybackToken
{
    public const int MaxLength = 1024;

    private const string Algorithm = "ES256";

    private static readonly SearchValues<char> _characters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_."
    );

    public static string Sign(PlaybackClaims claims, Guid keyId, ECDsa key)
    {
        var header = JsonSerializer.SerializeToUtf8Bytes(
            new PlaybackHeader(Algorithm, $"{keyId}", "JWT"),
            PlaybackJson.Default.PlaybackHeader
        );
        var payload = JsonSerializer.SerializeToUtf8Bytes(claims, PlaybackJson.Default.PlaybackClaims);
        var signed = $"{Base64Url.EncodeToString(header)}.{Base64Url.EncodeToString(payload)}";
        return $"{signed}.{Base64Url.EncodeToString(key.SignData(Encoding.ASCII.GetBytes(signed), HashAlgorithmName.SHA256))}";
    }

    /// <returns>The id of the key that the token names, or <see langword="null"/> if this is no ES256 token.</returns>
    public static Guid? KeyOf(string token) =>
        token.Length <= MaxLength
        && !token.AsSpan().ContainsAnyExcept(_characters)
        && token.Split('.') is [var header, _, _]
        && Read(header, PlaybackJson.Default.PlaybackHeader) is { Alg: Algorithm, Kid: { } kid, Crit: null }
        && Guid.TryParseExact(kid, "D", out var keyId)
            ? keyId
            : null;

    /// <param name="token">A token for which <see cref="KeyOf"/> has returned a key.</param>
    /// <param name="publicKey">That key's SubjectPublicKeyInfo.</param>
    /// <returns>The claims, or <see langword="null"/> if the signature is wrong or a claim is malformed.</returns>
    public static PlaybackClaims? Verify(string token, ReadOnlySpan<byte> publicKey)
    {
        var end = token.LastIndexOf('.');
        var signature = Decode(token.AsSpan(end + 1));
        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(publicKey, out _);
        return signature is not null && key.VerifyData(Encoding.ASCII.GetBytes(token[..end]), signature, HashAlgorithmName.SHA256)
            ? Read(token.AsSpan(token.IndexOf('.') + 1, end - token.IndexOf('.') - 1), PlaybackJson.Default.PlaybackClaims)
            : null;
    }

    private static T? Read<T>(ReadOnlySpan<char> part, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return Decode(part) is { } json ? JsonSerializer.Deserialize(json, type) : null;
        }
        catch (JsonException)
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
