using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.Arm;
using System.Runtime.Intrinsics.X86;

namespace Storage.Protocol.Erasure;

// The product of a factor and a byte is the XOR of the factor's products with the byte's lower and upper four bits. Each is looked up in a
// table of 16 bytes. The instructions look up within 16 bytes, so wider vectors repeat the tables.

internal readonly struct Shuffle512 : ILanes<Vector512<byte>>
{
    public static bool IsSupported => Avx512BW.IsSupported;

    public static (Vector512<byte> Low, Vector512<byte> High) Factor(byte factor)
    {
        var (low, high) = Shuffle128.Factor(factor);
        return (Vector512.Create(low), Vector512.Create(high));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector512<byte> Low(Vector512<byte> bytes) => bytes & Vector512.Create((byte)0x0f);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector512<byte> High(Vector512<byte> bytes) => bytes >> 4;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector512<byte> Product(
        Vector512<byte> factorLow,
        Vector512<byte> factorHigh,
        Vector512<byte> low,
        Vector512<byte> high
    ) => Avx512BW.Shuffle(factorLow, low) ^ Avx512BW.Shuffle(factorHigh, high);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector512<byte> Sum(Vector512<byte> a, Vector512<byte> b, Vector512<byte> c) => a ^ b ^ c;
}

internal readonly struct Shuffle256 : ILanes<Vector256<byte>>
{
    public static bool IsSupported => Avx2.IsSupported;

    public static (Vector256<byte> Low, Vector256<byte> High) Factor(byte factor)
    {
        var (low, high) = Shuffle128.Factor(factor);
        return (Vector256.Create(low), Vector256.Create(high));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> Low(Vector256<byte> bytes) => bytes & Vector256.Create((byte)0x0f);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> High(Vector256<byte> bytes) => bytes >> 4;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> Product(
        Vector256<byte> factorLow,
        Vector256<byte> factorHigh,
        Vector256<byte> low,
        Vector256<byte> high
    ) => Avx2.Shuffle(factorLow, low) ^ Avx2.Shuffle(factorHigh, high);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> Sum(Vector256<byte> a, Vector256<byte> b, Vector256<byte> c) => a ^ b ^ c;
}

internal readonly struct Shuffle128 : ILanes<Vector128<byte>>
{
    public static bool IsSupported => Ssse3.IsSupported || AdvSimd.Arm64.IsSupported;

    public static (Vector128<byte> Low, Vector128<byte> High) Factor(byte factor)
    {
        Span<byte> high = stackalloc byte[16];
        for (var i = 0; i < high.Length; i++)
        {
            high[i] = GaloisField.Multiply(factor, (byte)(i << 4));
        }

        return (Vector128.Create(GaloisField.ProductsOf(factor)[..16]), Vector128.Create((ReadOnlySpan<byte>)high));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> Low(Vector128<byte> bytes) => bytes & Vector128.Create((byte)0x0f);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> High(Vector128<byte> bytes) => bytes >> 4;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> Product(
        Vector128<byte> factorLow,
        Vector128<byte> factorHigh,
        Vector128<byte> low,
        Vector128<byte> high
    ) => Vector128.ShuffleNative(factorLow, low) ^ Vector128.ShuffleNative(factorHigh, high);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> Sum(Vector128<byte> a, Vector128<byte> b, Vector128<byte> c) => a ^ b ^ c;
}
