namespace VideoPlatform.Media.Boxes;

/// <summary>Reads NAL units with a length before each, as in MP4 and FLV (ISO/IEC 14496-15, 5.2.3).</summary>
internal static class NalUnits
{
    /// <summary>Types of H.264 units.</summary>
    public const int Slice = 1;
    public const int IdrSlice = 5;

    /// <summary>Removes the bytes that keep a unit from containing a start code.</summary>
    public static byte[] Unescape(ReadOnlySpan<byte> unit)
    {
        List<byte> bytes = [];
        for (var i = 0; i < unit.Length; i++)
        {
            if (unit[..(i + 1)] is not [.., 0, 0, 3])
            {
                bytes.Add(unit[i]);
            }
        }
        return [.. bytes];
    }

    /// <summary>Returns an H.264 sample with converted slices, and without its other units. Lengths have four bytes.</summary>
    /// <param name="convert">Gets a slice without escapes, and returns one with them.</param>
    public static byte[] ConvertSlices(ReadOnlySpan<byte> sample, Func<byte[], byte[]> convert)
    {
        List<byte> slices = new(sample.Length);
        while (sample.Length > sizeof(uint) && TryTake(ref sample, sizeof(uint), out var unit))
        {
            if (!unit.IsEmpty && (unit[0] & 31) is Slice or IdrSlice)
            {
                slices.AddRange(Sized(convert(Unescape(unit))));
            }
        }
        return [.. slices];
    }

    /// <summary>Whether an H.264 sample is an IDR frame. Other key frames continue the numbering of those before them.</summary>
    public static bool IsIdr(ReadOnlySpan<byte> sample)
    {
        while (sample.Length > sizeof(uint) && TryTake(ref sample, sizeof(uint), out var unit))
        {
            if (!unit.IsEmpty && (unit[0] & 31) is Slice or IdrSlice)
            {
                return (unit[0] & 31) == IdrSlice;
            }
        }
        return false;
    }

    public static byte[] Sized(byte[] unit) => [.. Box.Fields((uint)unit.Length), .. unit];

    /// <summary>Removes the next unit from a sample that is longer than <paramref name="lengthBytes"/>.</summary>
    /// <returns><see langword="false"/> if the unit's length exceeds the sample.</returns>
    public static bool TryTake(ref ReadOnlySpan<byte> sample, int lengthBytes, out ReadOnlySpan<byte> unit)
    {
        var length = 0L;
        foreach (var octet in sample[..lengthBytes])
        {
            length = (length << 8) | octet;
        }
        if (length > sample.Length - lengthBytes)
        {
            unit = default;
            return false;
        }

        unit = sample.Slice(lengthBytes, (int)length);
        sample = sample[(lengthBytes + (int)length)..];
        return true;
    }
}
