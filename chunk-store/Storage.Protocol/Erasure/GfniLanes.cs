using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Storage.Protocol.Erasure;

/// <summary>
/// Multiplication by a constant is linear over bits, so one GF2P8AFFINEQB with the constant's 8x8 matrix computes it. GF2P8MULB cannot be
/// used: its polynomial is fixed to 0x11b.
/// </summary>
internal static class GfniMatrix
{
    /// <summary>Byte 7 - i is the row for bit i of the product. Its bit j says whether bit j of the other factor counts.</summary>
    public static ulong Of(byte factor)
    {
        var matrix = 0ul;
        for (var j = 0; j < 8; j++)
        {
            var column = GaloisField.Multiply(factor, (byte)(1 << j));
            for (var i = 0; i < 8; i++)
            {
                matrix |= (ulong)((column >> i) & 1) << (((7 - i) * 8) + j);
            }
        }

        return matrix;
    }
}

internal readonly struct Gfni256 : ILanes<Vector256<byte>>
{
    public static bool IsSupported => Gfni.V256.IsSupported;

    public static (Vector256<byte> Low, Vector256<byte> High) Factor(byte factor) =>
        (Vector256.Create(GfniMatrix.Of(factor)).AsByte(), default);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> Low(Vector256<byte> bytes) => bytes;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> High(Vector256<byte> bytes) => default;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> Product(
        Vector256<byte> factorLow,
        Vector256<byte> factorHigh,
        Vector256<byte> low,
        Vector256<byte> high
    ) => Gfni.V256.GaloisFieldAffineTransform(low, factorLow, 0);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> Sum(Vector256<byte> a, Vector256<byte> b, Vector256<byte> c) => a ^ b ^ c;
}

internal readonly struct Gfni128 : ILanes<Vector128<byte>>
{
    public static bool IsSupported => Gfni.IsSupported;

    public static (Vector128<byte> Low, Vector128<byte> High) Factor(byte factor) =>
        (Vector128.Create(GfniMatrix.Of(factor)).AsByte(), default);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> Low(Vector128<byte> bytes) => bytes;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> High(Vector128<byte> bytes) => default;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> Product(
        Vector128<byte> factorLow,
        Vector128<byte> factorHigh,
        Vector128<byte> low,
        Vector128<byte> high
    ) => Gfni.GaloisFieldAffineTransform(low, factorLow, 0);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<byte> Sum(Vector128<byte> a, Vector128<byte> b, Vector128<byte> c) => a ^ b ^ c;
}
