using System.Buffers.Text;
using System.IO.Hashing;
using System.Security.Cryptography;

namespace Upload.Api.Uploads;

/// <summary>A digest that a client sent with its bytes.</summary>
internal sealed record Digest(HashAlgorithmName Algorithm, byte[] Value)
{
    /// <returns>The digest, or <see langword="null"/> if the text is not the base64 of <paramref name="bytes"/> bytes.</returns>
    public static Digest? Parse(HashAlgorithmName algorithm, int bytes, string base64)
    {
        var value = new byte[bytes];
        return Convert.TryFromBase64String(base64, value, out var written) && written == bytes ? new(algorithm, value) : null;
    }
}

/// <summary>
/// The header Content-Digest or Repr-Digest (RFC 9530): a structured-field dictionary of algorithm to byte sequence,
/// <c>sha-256=:BASE64:</c>. sha-256 and sha-512 are verified; other algorithms are ignored, as the RFC allows.
/// </summary>
internal static class DigestHeader
{
    /// <returns>
    /// The digests to verify, or <see langword="null"/> if the text is not a valid dictionary or a known digest has the wrong length.
    /// </returns>
    public static List<Digest>? Parse(string? text)
    {
        List<Digest> digests = [];
        foreach (var member in (text ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            if (member.Split('=', 2) is not [{ Length: > 0 } name, [':', .. var base64, ':']] || !Base64.IsValid(base64))
            {
                return null;
            }

            (HashAlgorithmName, int)? known = name switch
            {
                "sha-256" => (HashAlgorithmName.SHA256, SHA256.HashSizeInBytes),
                "sha-512" => (HashAlgorithmName.SHA512, SHA512.HashSizeInBytes),
                _ => null,
            };
            if (known is var (algorithm, bytes))
            {
                if (Digest.Parse(algorithm, bytes, base64) is not { } digest)
                {
                    return null;
                }

                digests.RemoveAll(earlier => earlier.Algorithm == algorithm); // the last one counts (RFC 8941)
                digests.Add(digest);
            }
        }

        return digests;
    }
}

/// <summary>Counts and hashes the bytes of a stream as they pass.</summary>
/// <param name="sent">Digests to compare the bytes with. Their algorithms are computed.</param>
/// <param name="others">Further algorithms to compute.</param>
internal sealed class RunningDigests(IEnumerable<Digest> sent, params HashAlgorithmName[] others) : IDisposable
{
    private readonly List<IncrementalHash> _hashes =
    [
        .. sent.Select(digest => digest.Algorithm).Union(others).Select(IncrementalHash.CreateHash),
    ];

    public long Bytes { get; private set; }

    /// <summary>A fast checksum that is computed too, if it is set.</summary>
    public XxHash128? Checksum { get; init; }

    public void Append(ReadOnlySpan<byte> bytes)
    {
        Bytes += bytes.Length;
        Checksum?.Append(bytes);
        foreach (var hash in _hashes)
        {
            hash.AppendData(bytes);
        }
    }

    /// <returns>The digest of the bytes so far.</returns>
    public byte[] Of(HashAlgorithmName algorithm) =>
        Find(algorithm) ?? throw new InvalidOperationException($"{algorithm} is not computed.");

    /// <returns>The digest of the bytes so far, or <see langword="null"/> if this algorithm is not computed.</returns>
    public byte[]? Find(HashAlgorithmName algorithm) => _hashes.Find(hash => hash.AlgorithmName == algorithm)?.GetCurrentHash();

    /// <returns>Whether the bytes so far have all these digests.</returns>
    public bool Match(IEnumerable<Digest> sent) => sent.All(digest => digest.Value.AsSpan().SequenceEqual(Of(digest.Algorithm)));

    public void Dispose() => _hashes.ForEach(hash => hash.Dispose());
}
