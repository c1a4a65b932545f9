namespace Storage.Protocol.Erasure;

/// <summary>
/// Codes a chunk as three data and two parity shards; any three restore it. The data shards are equal parts of the chunk, padded with zeros
/// at the end. Parity is computed bytewise in GF(256) with the polynomial 0x11d: P0 = 15 D0 + 7 D1 + 3 D2, P1 = 14 D0 + 6 D1 + 2 D2.
/// </summary>
public static class ErasureCode
{
    private const int Data = ChunkLimits.DataShards;
    private const int Total = ChunkLimits.TotalShards;

    /// <summary>The size of each of a chunk's five shards.</summary>
    public static int ShardBytes(int sizeBytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(sizeBytes);
        return (sizeBytes / Data) + (sizeBytes % Data > 0 ? 1 : 0);
    }

    /// <summary>Allocates five new arrays, which costs more than the arithmetic.</summary>
    public static byte[][] Encode(ReadOnlySpan<byte> chunk)
    {
        var size = ShardBytes(chunk.Length);
        var shards = new byte[Total][];
        for (var i = 0; i < Total; i++)
        {
            shards[i] = new byte[size];
            Part(chunk, i, size).CopyTo(shards[i]); // empty for parity
        }

        EncodeParity(shards);
        return shards;
    }

    /// <summary>Computes the last two of five shards from the others.</summary>
    public static void EncodeParity(byte[][] shards) =>
        ShardKernel.Best.Combine(CodeMatrix.Parity, shards[0], shards[1], shards[2], shards[3], shards[4]);

    /// <summary>Restores a chunk from any three shards.</summary>
    /// <param name="shards">By index, <see langword="null"/> for a lost shard.</param>
    /// <exception cref="InvalidDataException">Not five places, fewer than three shards, or a shard of the wrong length.</exception>
    public static byte[] Decode(IReadOnlyList<byte[]?> shards, int sizeBytes)
    {
        var chunk = GC.AllocateUninitializedArray<byte>(sizeBytes);
        Decode(shards, chunk);
        return chunk;
    }

    /// <summary>Restores a chunk into a buffer that has exactly its size.</summary>
    public static void Decode(IReadOnlyList<byte[]?> shards, Span<byte> chunk)
    {
        var size = ShardBytes(chunk.Length);
        Span<int> given = stackalloc int[Data];
        ChooseGiven(shards, size, given);
        Span<int> lost = stackalloc int[Data];
        var losses = 0;
        for (var i = 0; i < Data; i++)
        {
            if (shards[i] is { } shard)
            {
                var part = Part(chunk, i, size);
                shard.AsSpan(0, part.Length).CopyTo(part);
            }
            else
            {
                lost[losses++] = i;
            }
        }

        if (losses == 0)
        {
            return;
        }

        var first = Part(chunk, lost[0], size);
        var second = losses > 1 ? Part(chunk, lost[1], size) : [];
        var rows = CodeMatrix.Recovery(given, lost[..losses]);
        ShardKernel.Best.Combine(rows, shards[given[0]], shards[given[1]], shards[given[2]], first, second);
    }

    /// <summary>Prefers data shards, which need no arithmetic.</summary>
    private static void ChooseGiven(IReadOnlyList<byte[]?> shards, int size, Span<int> given)
    {
        if (shards.Count != Total)
        {
            throw new InvalidDataException($"Expected {Total} places for shards, found {shards.Count}.");
        }

        var found = 0;
        for (var i = 0; i < Total; i++)
        {
            if (shards[i] is not { } shard)
            {
                continue;
            }

            if (shard.Length != size)
            {
                throw new InvalidDataException($"Shard {i} has {shard.Length} bytes instead of {size}.");
            }

            if (found < Data)
            {
                given[found++] = i;
            }
        }

        if (found < Data)
        {
            throw new InvalidDataException($"Found {found} shards, but {Data} are needed.");
        }
    }

    private static ReadOnlySpan<byte> Part(ReadOnlySpan<byte> chunk, int index, int size) =>
        chunk[Math.Min(index * size, chunk.Length)..Math.Min((index + 1) * size, chunk.Length)];

    private static Span<byte> Part(Span<byte> chunk, int index, int size) =>
        chunk[Math.Min(index * size, chunk.Length)..Math.Min((index + 1) * size, chunk.Length)];
}
