using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Storage.Protocol.Chunks;

/// <summary>
/// Rendezvous hashing: chooses the nodes with the highest hash for a key. When a node joins or leaves, only its own keys move.
/// </summary>
public static class Placement
{
    /// <summary>Chooses up to <paramref name="count"/> nodes for a key, first choice first.</summary>
    /// <param name="key">The id of a chunk or a video.</param>
    /// <param name="nodeIds">In any order. The same nodes always give the same result, in every process and version.</param>
    public static IReadOnlyList<string> Choose(string key, IReadOnlyList<string> nodeIds, int count) =>
        [.. nodeIds.Distinct().OrderByDescending(node => Draw(key, node)).ThenBy(node => node, StringComparer.Ordinal).Take(count)];

    /// <summary>
    /// SHA-256 gives the same result everywhere and spreads similar keys. The NUL separator keeps "a" + "bc" and "ab" + "c" apart.
    /// </summary>
    private static ulong Draw(string key, string node) =>
        BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{key}\0{node}")));
}
