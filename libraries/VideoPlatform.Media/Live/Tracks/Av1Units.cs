namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Reads the OBUs of a temporal unit (AV1 bitstream specification, 5.3).</summary>
internal static class Av1Units
{
    private const int SequenceHeader = 1;
    private const int HasSize = 2;

    /// <summary>Containers store temporal units without it.</summary>
    public static ReadOnlySpan<byte> WithoutDelimiter(ReadOnlySpan<byte> units) => units is [0x12, 0, .. var rest] ? rest : units;

    /// <returns>The sequence header's whole OBU. It is empty if there is none, or if the units are invalid.</returns>
    public static ReadOnlySpan<byte> FindSequence(ReadOnlySpan<byte> units, out ReadOnlySpan<byte> payload)
    {
        payload = [];
        while (units is [var header, _, ..] && (header & HasSize) != 0)
        {
            var (at, size) = (1 + ((header >> 2) & 1), 0L);
            for (var (shift, goesOn) = (0, true); goesOn && shift < 56 && at < units.Length; shift += 7, at++)
            {
                (size, goesOn) = (size | ((long)(units[at] & 0x7F) << shift), units[at] >= 0x80);
            }

            if (size > units.Length - at)
            {
                break;
            }

            if (((header >> 3) & 0x0F) == SequenceHeader)
            {
                payload = units.Slice(at, (int)size);
                return units[..(at + (int)size)];
            }

            units = units[(at + (int)size)..];
        }

        return [];
    }
}
