using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Lifecycle.Store.Live;

/// <summary>
/// Derives a stream's key as a MAC of its id, so the key need not be stored. Its 43 characters need no escaping in a URL.
/// </summary>
public static class StreamMac
{
    public static string Of(byte[] key, string streamId) =>
        Base64Url.EncodeToString(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(streamId)));

    /// <summary>Compares in constant time.</summary>
    public static bool Matches(byte[] key, string streamId, string given) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(Of(key, streamId)), Encoding.UTF8.GetBytes(given));
}
