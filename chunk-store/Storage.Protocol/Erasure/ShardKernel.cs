using System.Runtime.Intrinsics;

namespace Storage.Protocol.Erasure;

/// <summary>Computes one or two shards from three others in one pass. All kernels give the same bytes.</summary>
internal abstract class ShardKernel
{
    /// <summary>For data shorter than a vector, and for processors without vectors.</summary>
    protected static readonly ShardKernel Scalar = new LaneKernel<SingleBytes, byte>();

    /// <summary>
    /// The kernels that this processor supports, fastest first. GFNI is used with 256 bits: shards are not aligned, so every 64-byte access
    /// would touch two cache lines (measured: 52 to 60 GB/s with 256 bits, 32 to 52 with 512). Shuffles need more instructions for each
    /// byte, and 512 bits halve their number.
    /// </summary>
    public static IReadOnlyList<ShardKernel> Supported { get; } =
    [
        .. new ShardKernel?[]
        {
            LaneKernel<Gfni256, Vector256<byte>>.IfSupported(),
            LaneKernel<Gfni128, Vector128<byte>>.IfSupported(),
            LaneKernel<Shuffle512, Vector512<byte>>.IfSupported(),
            LaneKernel<Shuffle256, Vector256<byte>>.IfSupported(),
            LaneKernel<Shuffle128, Vector128<byte>>.IfSupported(),
            Scalar,
        }.OfType<ShardKernel>(),
    ];

    public static ShardKernel Best { get; } = Supported[0];

    public abstract string Name { get; }

    /// <param name="rows">Six factors for the inputs: three for <paramref name="first"/>, three for <paramref name="second"/>.</param>
    /// <param name="first">Not longer than any input, and must not overlap one.</param>
    /// <param name="second">Not longer than <paramref name="first"/>. Can be empty.</param>
    public void Combine(
        ReadOnlySpan<byte> rows,
        ReadOnlySpan<byte> a,
        ReadOnlySpan<byte> b,
        ReadOnlySpan<byte> c,
        Span<byte> first,
        Span<byte> second
    )
    {
        // The loops have no bounds checks, so lengths are checked here.
        if (rows.Length != 6 || Math.Min(a.Length, Math.Min(b.Length, c.Length)) < first.Length || first.Length < second.Length)
        {
            throw new ArgumentException(
                "Six factors are required. No output may be longer than an input, and the second output not longer than the first.",
                nameof(first)
            );
        }

        var both = second.Length;
        if (both > 0)
        {
            Two(rows, a, b, c, first, second);
        }

        if (first.Length > both)
        {
            One(rows[..3], a[both..], b[both..], c[both..], first[both..]);
        }
    }

    /// <summary>Computes both outputs, up to the length of the second.</summary>
    protected internal abstract void Two(
        ReadOnlySpan<byte> rows,
        ReadOnlySpan<byte> a,
        ReadOnlySpan<byte> b,
        ReadOnlySpan<byte> c,
        Span<byte> first,
        Span<byte> second
    );

    protected internal abstract void One(
        ReadOnlySpan<byte> row,
        ReadOnlySpan<byte> a,
        ReadOnlySpan<byte> b,
        ReadOnlySpan<byte> c,
        Span<byte> output
    );
}
