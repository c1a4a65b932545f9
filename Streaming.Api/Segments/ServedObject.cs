using Microsoft.Extensions.Primitives;
using Streaming.Api.Edge;

namespace Streaming.Api.Segments;

/// <summary>A stored object with its response headers, which are made once.</summary>
/// <param name="edge">Its place on the chunk store's nodes, or <see langword="null"/> if it is only in S3.</param>
public sealed class ServedObject(StoredObject stored, EdgeSegment? edge = null)
{
    /// <summary>128 of the checksum's 256 bits are enough to distinguish contents, and halve the header's length.</summary>
    private const int ETagDigits = 32;

    public StoredObject Stored => stored;

    public string Key => stored.Key;

    public long Bytes => stored.Bytes;

    public EdgeSegment? Edge => edge;

    /// <summary>What a player of the same track loads before and after it. Set once, when a video's segments are listed.</summary>
    public (ServedObject? Before, ServedObject? After) Neighbours { get; set; }

    public StringValues ContentType { get; } = stored.ContentType;

    /// <summary>Strong, because it is derived from the content.</summary>
    public StringValues ETag { get; } = $"\"{stored.Sha256[..Math.Min(ETagDigits, stored.Sha256.Length)]}\"";
}
