using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.ServiceDefaults;

/// <summary>The header in which Live.Api names the broadcast of a push to a channel. The ingest repeats it in later callbacks.</summary>
public static class BroadcastHeader
{
    public const string Name = "Stream-Id";
}

/// <summary>
/// The header in which an ingest tells Live.Api its address: <c>IP:PORT SIGNATURE</c>. Workers connect there, so a stream's key must not
/// suffice to name one. Of the secrets <c>NEW|OLD</c>, the first signs and both are accepted.
/// </summary>
public static class IngestAddressHeader
{
    public const string Name = "Ingest-Address";

    public static string Write(IPEndPoint address, string secrets) => $"{address} {Sign(address.ToString(), secrets.Split('|')[0])}";

    /// <returns>The address, or <see langword="null"/> if none of the secrets has signed it.</returns>
    public static string? Read(string value, string secrets) =>
        value.Split(' ') is [var text, var signature]
        && Array.Exists(secrets.Split('|', StringSplitOptions.RemoveEmptyEntries), secret => AreEqual(Sign(text, secret), signature))
        && IPEndPoint.TryParse(text, out var address)
            ? address.ToString()
            : null;

    private static string Sign(string address, string secret)
    {
        var key = HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), 32, info: "videoplatform ingest"u8.ToArray());
        return Base64Url.EncodeToString(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(address)));
    }

    private static bool AreEqual(string expected, string given) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(given));
}
