using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Management.Webhooks;

/// <summary>Computes the signatures of a delivery over the bytes that are sent.</summary>
internal static class WebhookSignature
{
    /// <summary>The Transcoding API's <c>X-Webhook-Signature</c>: signs only the body, with the secret's text as the key.</summary>
    public static string OfBody(ReadOnlySpan<byte> body, string secret) =>
        $"sha256={Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), body))}";

    /// <summary>
    /// Standard Webhooks' signature. It covers the id and the time too, so that an old delivery cannot be replayed as new.
    /// </summary>
    /// <param name="timestamp">Seconds since 1970.</param>
    public static string Standard(Guid id, long timestamp, ReadOnlySpan<byte> body, string secret)
    {
        using var mac = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, WebhookSecrets.StandardKey(secret));
        mac.AppendData(Encoding.ASCII.GetBytes($"{id}.{timestamp}."));
        mac.AppendData(body);
        return $"v1,{Convert.ToBase64String(mac.GetHashAndReset())}";
    }
}
