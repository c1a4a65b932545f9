namespace VideoPlatform.Media.Boxes;

/// <summary>
/// Reads and writes the SEI units that carry closed captions in H.264 and HEVC (ATSC A/53, part 4). Their <c>cc_data</c> is a list of
/// triplets: a byte with the kind, and two bytes of CEA-608 or CEA-708.
/// </summary>
internal static class CaptionUnits
{
    /// <summary>OBS sends a whole caption with one frame. A full screen needs fewer triplets than this.</summary>
    public const int MaxFrameBytes = 3 * 1024;

    private const int MaxMessageBytes = 3 * 31;
    private const int MaxUnitBytes = 16 << 10;
    private const int AvcSei = 6;
    private const int HevcPrefixSei = 39;
    private const int HevcSuffixSei = 40;
    private const byte RegisteredUserData = 4;
    private const int HasData = 0x40;
    private const int IsValid = 0x04;

    /// <summary>Begins a message: country, provider, "GA94", and the type of <c>cc_data</c>.</summary>
    public static ReadOnlySpan<byte> Signature => [0xB5, 0, 0x31, 0x47, 0x41, 0x39, 0x34, 3];

    private static ReadOnlySpan<byte> StartCode => [0, 0, 1];

    /// <param name="frame">Units after start codes.</param>
    /// <returns>Its valid triplets.</returns>
    public static byte[] Read(ReadOnlySpan<byte> frame, bool isHevc)
    {
        List<byte> triplets = [];
        foreach (var range in frame.Split(StartCode))
        {
            if (frame[range] is { Length: <= MaxUnitBytes } unit && HasCaptions(unit, isHevc))
            {
                ReadMessages(NalUnits.Unescape(unit[(isHevc ? 2 : 1)..]), triplets);
            }
        }

        return [.. triplets.Take(MaxFrameBytes)];
    }

    /// <summary>
    /// OBS appends captions to a frame's last slice. In a transport stream they would begin the next frame, so they are moved.
    /// </summary>
    /// <param name="frame">Units after start codes.</param>
    public static byte[] MoveBeforeSlices(byte[] frame, bool isHevc)
    {
        var (firstSlice, lastSliceEnd) = (-1, frame.Length);
        foreach (var range in ((ReadOnlySpan<byte>)frame).Split(StartCode))
        {
            if (range.Start.Value > 0 && frame.AsSpan(range) is [var header, ..] && (isHevc ? header < 64 : (header & 31) is 1 or 5))
            {
                (firstSlice, lastSliceEnd) = (firstSlice < 0 ? range.Start.Value - StartCode.Length : firstSlice, range.End.Value);
            }
        }

        if (Read(frame.AsSpan(lastSliceEnd), isHevc) is not { Length: > 0 } late)
        {
            return frame;
        }

        byte[] start = isHevc ? [.. StartCode, HevcPrefixSei << 1, 1] : [.. StartCode, AvcSei];
        var units = PayloadsOf(late).SelectMany(payload => start.Concat(payload));
        return [.. frame.AsSpan(..firstSlice), .. units, .. frame.AsSpan(firstSlice..lastSliceEnd).TrimEnd((byte)0)];
    }

    /// <returns>Units of H.264, each after a length of four bytes.</returns>
    public static IEnumerable<byte> Write(IEnumerable<byte> triplets) =>
        PayloadsOf(triplets).SelectMany(payload => (byte[])[0, 0, 0, (byte)(1 + payload.Length), AvcSei, .. payload]);

    /// <summary>Nothing needs escaping: two zeros can only be followed by a kind or the marker, whose high bits are set.</summary>
    private static IEnumerable<byte[]> PayloadsOf(IEnumerable<byte> triplets)
    {
        foreach (var data in triplets.Chunk(MaxMessageBytes))
        {
            byte[] message = [.. Signature, (byte)(HasData | (data.Length / 3)), 0xFF, .. data, 0xFF];
            yield return [RegisteredUserData, (byte)message.Length, .. message, 0x80];
        }
    }

    private static bool HasCaptions(ReadOnlySpan<byte> unit, bool isHevc) =>
        unit is [var header, ..]
        && (isHevc ? header >> 1 is HevcPrefixSei or HevcSuffixSei : (header & 31) == AvcSei)
        && unit.IndexOf(Signature) > 0;

    private static void ReadMessages(ReadOnlySpan<byte> rest, List<byte> triplets)
    {
        while (TakeNumber(ref rest) is { } type && TakeNumber(ref rest) is { } size && size <= rest.Length)
        {
            var message = rest[..size];
            rest = rest[size..];
            if (type == RegisteredUserData && message.StartsWith(Signature) && message[Signature.Length..] is [var flags, _, .. var data])
            {
                for (var count = (flags & HasData) == 0 ? 0 : flags & 31; count > 0 && data.Length >= 3; count--, data = data[3..])
                {
                    if ((data[0] & IsValid) != 0)
                    {
                        triplets.AddRange((byte)(data[0] | 0xF8), data[1], data[2]);
                    }
                }
            }
        }
    }

    /// <summary>Adds up bytes until one is less than 255.</summary>
    private static int? TakeNumber(ref ReadOnlySpan<byte> rest)
    {
        var last = rest.IndexOfAnyExcept((byte)0xFF);
        int? number = last < 0 ? null : (0xFF * last) + rest[last];
        rest = rest[(last + 1)..];
        return number;
    }
}
