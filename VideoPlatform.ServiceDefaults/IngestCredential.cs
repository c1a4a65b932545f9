using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// A password by which an ingest proves to be one, derived from the play secret. Of the secrets <c>NEW|OLD</c>, both are accepted.
/// </summary>
public sealed class IngestCredential(string purpose)
{
    public const string Header = "Ingest-Credential";

    /// <summary>For Live.Api, which responds with the keys of restream targets.</summary>
    public static IngestCredential Restreams { get; } = new("restreams");

    /// <summary>For Live.Api, which then lets the ingest record a push.</summary>
    public static IngestCredential Pushes { get; } = new("pushes");

    /// <summary>For reading from MediaMTX, and for its API.</summary>
    public static IngestCredential MediaMtx { get; } = new("mediamtx");

    public string Of(string secrets) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(BytesOf(secrets.Split('|')[0]), BytesOf($"videoplatform ingest {purpose}")));

    public bool Matches(string secrets, string? given) =>
        Array.Exists(secrets.Split('|', StringSplitOptions.RemoveEmptyEntries), secret =>
            CryptographicOperations.FixedTimeEquals(BytesOf(Of(secret)), BytesOf(given ?? ""))
        );

    private static byte[] BytesOf(string text) => Encoding.UTF8.GetBytes(text);
}
