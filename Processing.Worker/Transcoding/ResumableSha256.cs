using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Processing.Worker.Transcoding;

/// <summary>SHA-256 (FIPS 180-4) over a state of 32 bytes that another process can continue. .NET does not export its own state.</summary>
internal static class ResumableSha256
{
    public const int BlockBytes = 64;

    private static readonly int[] _primes = [.. Enumerable.Range(2, 310).Where(n => Enumerable.Range(2, n - 2).All(d => n % d != 0))];
    private static readonly uint[] _constants = Array.ConvertAll(_primes, prime => Fraction(Math.Cbrt(prime)));

    public static byte[] NewState()
    {
        var state = new byte[32];
        Add(state, Array.ConvertAll(_primes[..8], prime => Fraction(Math.Sqrt(prime))));
        return state;
    }

    /// <param name="blocks">A multiple of <see cref="BlockBytes"/>.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Append(Span<byte> state, ReadOnlySpan<byte> blocks)
    {
        var constants = _constants;
        Span<uint> w = stackalloc uint[64];
        for (; !blocks.IsEmpty; blocks = blocks[BlockBytes..])
        {
            for (var i = 0; i < 16; i++)
            {
                w[i] = Word(blocks, i);
            }

            for (var i = 16; i < 64; i++)
            {
                var (x, y) = (w[i - 15], w[i - 2]);
                w[i] = w[i - 16] + (Right(x, 7) ^ Right(x, 18) ^ (x >> 3)) + w[i - 7] + (Right(y, 17) ^ Right(y, 19) ^ (y >> 10));
            }

            var (a, b, c, d) = (Word(state, 0), Word(state, 1), Word(state, 2), Word(state, 3));
            var (e, f, g, h) = (Word(state, 4), Word(state, 5), Word(state, 6), Word(state, 7));
            for (var i = 0; i < 64; i++)
            {
                var t1 = h + (Right(e, 6) ^ Right(e, 11) ^ Right(e, 25)) + ((e & f) ^ (~e & g)) + constants[i] + w[i];
                var t2 = (Right(a, 2) ^ Right(a, 13) ^ Right(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
                (h, g, f, e, d, c, b, a) = (g, f, e, d + t1, c, b, a, t1 + t2);
            }

            Add(state, [a, b, c, d, e, f, g, h]);
        }
    }

    /// <summary>Appends the last bytes, of any number. The state is then the digest.</summary>
    public static void Finish(Span<byte> state, ReadOnlySpan<byte> rest, long totalBytes)
    {
        var padded = new byte[(rest.Length + sizeof(long) + BlockBytes) / BlockBytes * BlockBytes];
        rest.CopyTo(padded);
        padded[rest.Length] = 0x80;
        BinaryPrimitives.WriteInt64BigEndian(padded.AsSpan(^sizeof(long)), 8 * totalBytes);
        Append(state, padded);
    }

    private static void Add(Span<byte> state, ReadOnlySpan<uint> words)
    {
        for (var i = 0; i < words.Length; i++)
        {
            BinaryPrimitives.WriteUInt32BigEndian(state[(4 * i)..], Word(state, i) + words[i]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint Word(ReadOnlySpan<byte> bytes, int index) => BinaryPrimitives.ReadUInt32BigEndian(bytes[(4 * index)..]);

    private static uint Right(uint value, int bits) => BitOperations.RotateRight(value, bits);

    /// <summary>The standard defines its constants as the first 32 bits after the point.</summary>
    private static uint Fraction(double root) => (uint)(root % 1 * (1L << 32));
}
