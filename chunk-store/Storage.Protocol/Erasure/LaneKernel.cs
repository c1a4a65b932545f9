using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Storage.Protocol.Erasure;

/// <summary>The loops for every kind of lanes. The JIT compiles them separately for each, without calls inside.</summary>
/// <remarks>
/// AggressiveOptimization compiles a loop once, at its first call. By default, the JIT compiles it again with a profile of the first calls
/// (dynamic PGO), which made the loops with shuffles slower. What a loop needs for each vector is in local variables, so that little
/// depends on how the JIT optimizes it.
/// </remarks>
internal sealed class LaneKernel<TLanes, TVector> : ShardKernel
    where TLanes : struct, ILanes<TVector>
    where TVector : unmanaged
{
    private static int Width => Unsafe.SizeOf<TVector>();

    public override string Name => typeof(TLanes).Name;

    public static ShardKernel? IfSupported() => TLanes.IsSupported ? new LaneKernel<TLanes, TVector>() : null;

    protected internal override void Two(
        ReadOnlySpan<byte> rows,
        ReadOnlySpan<byte> a,
        ReadOnlySpan<byte> b,
        ReadOnlySpan<byte> c,
        Span<byte> first,
        Span<byte> second
    )
    {
        if (second.Length < Width)
        {
            Scalar.Two(rows, a, b, c, first, second);
            return;
        }

        Span<TVector> factors = stackalloc TVector[12];
        Prepare(rows, factors);
        TwoLoop(factors, a, b, c, first, second);
    }

    protected internal override void One(
        ReadOnlySpan<byte> row,
        ReadOnlySpan<byte> a,
        ReadOnlySpan<byte> b,
        ReadOnlySpan<byte> c,
        Span<byte> output
    )
    {
        if (output.Length < Width)
        {
            Scalar.One(row, a, b, c, output);
            return;
        }

        Span<TVector> factors = stackalloc TVector[6];
        Prepare(row, factors);
        OneLoop(factors, a, b, c, output);
    }

    private static void Prepare(ReadOnlySpan<byte> rows, Span<TVector> factors)
    {
        for (var i = 0; i < rows.Length; i++)
        {
            (factors[2 * i], factors[(2 * i) + 1]) = TLanes.Factor(rows[i]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void TwoLoop(
        ReadOnlySpan<TVector> factors,
        ReadOnlySpan<byte> a,
        ReadOnlySpan<byte> b,
        ReadOnlySpan<byte> c,
        Span<byte> first,
        Span<byte> second
    )
    {
        ref var fromA = ref MemoryMarshal.GetReference(a);
        ref var fromB = ref MemoryMarshal.GetReference(b);
        ref var fromC = ref MemoryMarshal.GetReference(c);
        ref var toFirst = ref MemoryMarshal.GetReference(first);
        ref var toSecond = ref MemoryMarshal.GetReference(second);
        var (a1Low, a1High, b1Low, b1High, c1Low, c1High) = (factors[0], factors[1], factors[2], factors[3], factors[4], factors[5]);
        var (a2Low, a2High, b2Low, b2High, c2Low, c2High) = (factors[6], factors[7], factors[8], factors[9], factors[10], factors[11]);
        nint last = second.Length - Width;

        // If the length is not a multiple of the width, the last step computes some bytes again, with the same result.
        for (nint i = 0; ; i = Math.Min(i + Width, last))
        {
            var bytes = Load(ref fromA, i);
            var (low, high) = (TLanes.Low(bytes), TLanes.High(bytes));
            var (a1, a2) = (TLanes.Product(a1Low, a1High, low, high), TLanes.Product(a2Low, a2High, low, high));
            bytes = Load(ref fromB, i);
            (low, high) = (TLanes.Low(bytes), TLanes.High(bytes));
            var (b1, b2) = (TLanes.Product(b1Low, b1High, low, high), TLanes.Product(b2Low, b2High, low, high));
            bytes = Load(ref fromC, i);
            (low, high) = (TLanes.Low(bytes), TLanes.High(bytes));
            var (c1, c2) = (TLanes.Product(c1Low, c1High, low, high), TLanes.Product(c2Low, c2High, low, high));
            Store(TLanes.Sum(a1, b1, c1), ref toFirst, i);
            Store(TLanes.Sum(a2, b2, c2), ref toSecond, i);
            if (i == last)
            {
                return;
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void OneLoop(
        ReadOnlySpan<TVector> factors,
        ReadOnlySpan<byte> a,
        ReadOnlySpan<byte> b,
        ReadOnlySpan<byte> c,
        Span<byte> output
    )
    {
        ref var fromA = ref MemoryMarshal.GetReference(a);
        ref var fromB = ref MemoryMarshal.GetReference(b);
        ref var fromC = ref MemoryMarshal.GetReference(c);
        ref var to = ref MemoryMarshal.GetReference(output);
        var (aLow, aHigh, bLow, bHigh, cLow, cHigh) = (factors[0], factors[1], factors[2], factors[3], factors[4], factors[5]);
        nint last = output.Length - Width;
        for (nint i = 0; ; i = Math.Min(i + Width, last))
        {
            var (bytesA, bytesB, bytesC) = (Load(ref fromA, i), Load(ref fromB, i), Load(ref fromC, i));
            var sum = TLanes.Sum(
                TLanes.Product(aLow, aHigh, TLanes.Low(bytesA), TLanes.High(bytesA)),
                TLanes.Product(bLow, bHigh, TLanes.Low(bytesB), TLanes.High(bytesB)),
                TLanes.Product(cLow, cHigh, TLanes.Low(bytesC), TLanes.High(bytesC))
            );
            Store(sum, ref to, i);
            if (i == last)
            {
                return;
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static TVector Load(ref byte start, nint offset) => Unsafe.ReadUnaligned<TVector>(ref Unsafe.Add(ref start, offset));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Store(TVector bytes, ref byte start, nint offset) =>
        Unsafe.WriteUnaligned(ref Unsafe.Add(ref start, offset), bytes);
}
