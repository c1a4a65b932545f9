using System.Diagnostics.CodeAnalysis;

namespace Storage.Protocol.Chunks;

/// <summary>
/// Validates node addresses. They come from registrations, commits and manifests, which are not trusted. Only http and https are allowed,
/// without user, query or fragment, so that a path can be appended safely.
/// </summary>
public static class NodeUrl
{
    private const int MaxCharacters = 2048;

    /// <summary>Limit for addresses that are stored.</summary>
    private const int MaxKeptCharacters = 512;

    public static bool IsAllowed([NotNullWhen(true)] string? url) => AddressOf(url) is not null;

    /// <summary>Converts an address to the form in which addresses are stored and compared.</summary>
    public static bool TryNormalize(string text, [NotNullWhen(true)] out string? url)
    {
        url = text.Length <= MaxKeptCharacters ? AddressOf(text)?.AbsoluteUri.TrimEnd('/') : null;
        return url is not null;
    }

    /// <exception cref="InvalidDataException">The address or the chunk id is invalid.</exception>
    internal static Uri OfChunk(string nodeUrl, string chunkId) =>
        ChunkNames.IsValid(chunkId)
        && AddressOf(nodeUrl) is { } node
        && Uri.TryCreate($"{node.AbsoluteUri.TrimEnd('/')}/chunk/{chunkId}", UriKind.Absolute, out var address)
            ? address
            : throw new InvalidDataException("invalid node address or chunk id");

    private static Uri? AddressOf(string? url) =>
        url is { Length: > 0 and <= MaxCharacters }
        && Uri.TryCreate(url, UriKind.Absolute, out var uri)
        && uri is { Scheme: "http" or "https", UserInfo: "", Query: "", Fragment: "", Host.Length: > 0 }
            ? uri
            : null;
}
