namespace VideoPlatform.Media.Boxes;

/// <summary>Reads NAL units with a length before each, as in MP4 and FLV (ISO/IEC 14496-15, 5.2.3).</summary>
internal static class NalUnits
{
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
