using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Client;

/// <summary>Signs playback tokens without a request, with a key from <see cref="VideoPlatformClient.CreateSigningKeyAsync"/>.</summary>
/// <param name="privateKey">PEM.</param>
public sealed class PlaybackTokenSigner(string keyId, string privateKey, TimeProvider? time = null)
{
    private const int MaxSeconds = 7 * 24 * 3600;
    private const int MaxLength = 1024;

    /// <param name="subject">The id of a video, a stream or a channel.</param>
    /// <exception cref="ArgumentException">The platform would refuse the token for its lifetime or its length.</exception>
    public string Sign(string subject, PlaybackLimits? limits = null)
    {
        limits ??= new();
        var now = (time ?? TimeProvider.System).GetUtcNow();
        var claims = new
        {
            sub = subject,
            iat = (decimal?)now.ToUnixTimeMilliseconds() / 1000,
            exp = now.ToUnixTimeSeconds() + limits.ExpiresIn,
            limits.MaxHeight,
            cidr = limits.Addresses is [] ? null : limits.Addresses,
            referrer = limits.Referrers is [] ? null : limits.Referrers,
            limits.Download,
        };
        var token = Seal(claims) is { Length: <= MaxLength } dated ? dated : Seal(claims with { iat = null });
        return limits.ExpiresIn is > 0 and <= MaxSeconds && token.Length <= MaxLength
            ? token
            : throw new ArgumentException(
                $"A token lasts 1 to {MaxSeconds} seconds and has at most {MaxLength} characters.",
                nameof(limits)
            );
    }

    private string Seal(object claims)
    {
        var signed = $"{Encode(new { alg = "ES256", kid = keyId })}.{Encode(claims)}";
        using var key = ECDsa.Create();
        key.ImportFromPem(privateKey);
        return $"{signed}.{Base64Url.EncodeToString(key.SignData(Encoding.ASCII.GetBytes(signed), HashAlgorithmName.SHA256))}";
    }

    private static string Encode(object part) => Base64Url.EncodeToString(JsonSerializer.SerializeToUtf8Bytes(part, WireJson.SnakeCase));
}
