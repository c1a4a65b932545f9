using System.Buffers;

namespace Storage.Protocol;

/// <summary>Ids of chunks and fragments. They are never parsed: a chunk's video is in its database record.</summary>
public static class ChunkNames
{
    private static readonly SearchValues<char> _allowed = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-"
    );

    public static bool IsValid(string id) => id.Length is >= 1 and <= 64 && !id.AsSpan().ContainsAnyExcept(_allowed);

    /// <param name="sequence">Zero-based.</param>
    public static string Chunk(Guid videoId, int sequence) => $"{videoId}-chunk-{sequence:000}";

    /// <param name="index">0 to 2 for data, 3 and 4 for parity.</param>
    public static string Fragment(string chunkId, int index) => $"{chunkId}-frag-{index}";
}
