namespace VideoPlatform.Media.Boxes;

/// <summary>Writes the fields of a NAL unit.</summary>
internal sealed class BitWriter
{
    private readonly List<byte> _bytes = [];
    private long _pending;
    private int _pendingBits;

    /// <summary>Writes the lowest bits of a value.</summary>
    public void Write(int value, int count)
    {
        _pending = (_pending << count) | (value & ((1L << count) - 1));
        for (_pendingBits += count; _pendingBits >= 8; _pendingBits -= 8)
        {
            var next = (byte)(_pending >> (_pendingBits - 8));
            if (next <= 3 && _bytes is [.., 0, 0])
            {
                _bytes.Add(3); // or it would look like a start code
            }

            _bytes.Add(next);
        }
    }

    /// <summary>Writes an unsigned Exp-Golomb code (ITU-T H.264, 9.1).</summary>
    public void WriteGolomb(int value) => Write(value + 1, (2 * int.Log2(value + 1)) + 1);

    public void Copy(ref BitReader source, int count)
    {
        for (; count > 0; count--)
        {
            Write(source.Read(1), 1);
        }
    }

    public void AlignWithOnes() => Write(-1, (8 - _pendingBits) % 8);

    /// <summary>Appends the rest of another unit, with its stop bit.</summary>
    /// <param name="unit">Without escapes.</param>
    /// <returns>The finished unit, with escapes.</returns>
    public byte[] EndWith(ReadOnlySpan<byte> unit, int firstBit)
    {
        unit = unit.TrimEnd((byte)0);
        for (var i = firstBit / 8; i < unit.Length; i++)
        {
            var padding = i == unit.Length - 1 ? byte.TrailingZeroCount(unit[i]) : 0;
            Write(unit[i] >> padding, Math.Max(0, 8 - padding - (i == firstBit / 8 ? firstBit % 8 : 0)));
        }

        Write(0, (8 - _pendingBits) % 8);
        return [.. _bytes];
    }
}
