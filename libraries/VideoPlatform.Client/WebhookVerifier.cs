using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Client;

/// <summary>Checks deliveries as Standard Webhooks specifies: the signature covers the id, the time and the body.</summary>
public sealed class WebhookVerifier(string secret, TimeProvider? time = null)
{
    private const int ToleranceSeconds = 300;

    private readonly byte[] _key = secret switch
    {
        null or "" => throw new ArgumentException("The webhook's secret is empty.", nameof(secret)),
        _ when secret.Split("whsec_", 2) is ["", { Length: > 0 } encoded] && Base64.IsValid(encoded) => Convert.FromBase64String(encoded),
        _ => Encoding.UTF8.GetBytes(secret),
    };

    /// <param name="body">The bytes as received.</param>
    /// <param name="header">Returns a request header by its name. A repeated delivery has the same webhook-id.</param>
    /// <returns>The event, or <see langword="null"/> if the signature is wrong or its time is more than five minutes off.</returns>
    public WebhookNotice? Verify(ReadOnlySpan<byte> body, Func<string, string?> header)
    {
        var (sent, now) = (header("webhook-timestamp"), (time ?? TimeProvider.System).GetUtcNow().ToUnixTimeSeconds());
        byte[] signed = [.. Encoding.UTF8.GetBytes($"{header("webhook-id")}.{sent}."), .. body];
        var expected = Encoding.UTF8.GetBytes($"v1,{Convert.ToBase64String(HMACSHA256.HashData(_key, signed))}");
        return
            long.TryParse(sent, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            && Math.Abs(now - seconds) <= ToleranceSeconds
            && $"{header("webhook-signature")}"
                .Split(' ')
                .Any(each => CryptographicOperations.FixedTimeEquals(expected, Encoding.UTF8.GetBytes(each)))
            ? JsonSerializer.Deserialize<WebhookNotice>(body, WireJson.SnakeCase)
            : null;
    }
}
