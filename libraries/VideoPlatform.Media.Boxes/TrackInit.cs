using System.Buffers.Binary;

namespace VideoPlatform.Media.Boxes;

/// <summary>An initialization segment (ftyp and moov) with one track.</summary>
/// <param name="Codecs">RFC 6381 string.</param>
internal sealed record TrackInit(ReadOnlyMemory<byte> Content, int Timescale, uint TrackId, string Codecs)
{
    /// <summary>Size of the fields before a video sample entry's boxes.</summary>
    public const int VisualEntryHeader = 78;

    public const int AudioEntryHeader = 28;

    /// <summary>Ticks by which the times in its segments are later than those that a player shows. Its edit list says so.</summary>
    public int Delay { get; private init; }

    public static TrackInit Parse(ReadOnlyMemory<byte> content)
    {
        var trak = Box.Find(content, "moov/trak").Body;
        var mdhd = Box.Find(trak, "mdia/mdhd").Body.Span;
        var tkhd = Box.Find(trak, "tkhd").Body.Span;
        return new TrackInit(
            content,
            BinaryPrimitives.ReadInt32BigEndian(mdhd[(mdhd[0] == 1 ? 20 : 12)..]),
            BinaryPrimitives.ReadUInt32BigEndian(tkhd[(tkhd[0] == 1 ? 20 : 12)..]),
            CodecsOf(Box.Find(trak, "mdia/minf/stbl/stsd").Body[8..])
        )
        {
            Delay = Box.TryFind(trak, "edts") is { } edits ? DelayOf(Box.Find(edits.Body, "elst").Body.Span) : 0,
        };
    }

    /// <summary>Sets the edit list that ffmpeg and Shaka Packager write: one edit without an end, which skips the delay.</summary>
    public TrackInit Delayed(int ticks)
    {
        var edits = ticks == 0 ? [] : Box.Write("edts", Box.Write("elst", EditList(ticks)));
        return ticks == Delay
            ? this
            : Replacing("edts", _ => []).Replacing("tkhd", box => [.. Box.Write(box.Type, box.Body.Span), .. edits]);
    }

    /// <summary>Returns the body of a box in the only video sample entry.</summary>
    /// <exception cref="InvalidDataException">The track has other entries.</exception>
    public ReadOnlyMemory<byte> CodecBox(string entryType, string type) =>
        Box.Enumerate(Box.Find(Content, "moov/trak/mdia/minf/stbl/stsd").Body[8..]).ToList() is [var entry] && entry.Type == entryType
            ? Box.Find(entry.Body[VisualEntryHeader..], type).Body
            : throw new InvalidDataException($"The track must have exactly one sample entry, of type {entryType}.");

    /// <param name="replace">Returns the boxes that take the place of one of this type.</param>
    public TrackInit Replacing(string type, Func<Box, byte[]> replace)
    {
        return Parse(Rewrite(Content));

        byte[] Rewrite(ReadOnlyMemory<byte> boxes) =>
            [.. Box.Enumerate(boxes).SelectMany(box => box.Type == type ? replace(box) : Copy(box))];

        byte[] Copy(Box box)
        {
            var fields = box.Type switch
            {
                "moov" or "trak" or "mdia" or "minf" or "stbl" => 0,
                "stsd" => 8,
                "avc1" => VisualEntryHeader,
                _ => box.Body.Length,
            };
            return Box.Write(box.Type, [.. box.Body.Span[..fields], .. Rewrite(box.Body[fields..])]);
        }
    }

    private static byte[] EditList(int delay) => Box.Fields(0, 1, 0, (uint)delay, 1 << 16);

    private static int DelayOf(ReadOnlySpan<byte> elst) =>
        elst.Length == 20 && BinaryPrimitives.ReadInt32BigEndian(elst[12..]) is >= 0 and var delay && elst.SequenceEqual(EditList(delay))
            ? delay
            : throw new InvalidDataException("The initialization segment has an edit list that does more than skip a delay.");

    private static string CodecsOf(ReadOnlyMemory<byte> entries)
    {
        var entry = Box.Enumerate(entries).First();
        return entry.Type switch
        {
            "avc1" => Avc(Box.Find(entry.Body[VisualEntryHeader..], "avcC").Body.Span),
            "hvc1" => Hevc(Box.Find(entry.Body[VisualEntryHeader..], "hvcC").Body.Span),
            "vp09" => Vp9(Box.Find(entry.Body[VisualEntryHeader..], "vpcC").Body.Span),
            "av01" => Av1(Box.Find(entry.Body[VisualEntryHeader..], "av1C").Body.Span),
            "mp4a" => Aac(Box.Find(entry.Body[AudioEntryHeader..], "esds").Body.Span),
            _ => throw new InvalidDataException($"The sample entry {entry.Type} is not supported."),
        };
    }

    /// <summary>Profile, constraints and level follow avcC's version byte.</summary>
    private static string Avc(ReadOnlySpan<byte> avcC) => $"avc1.{Convert.ToHexStringLower(avcC.Slice(1, 3))}";

    /// <summary>
    /// ISO/IEC 14496-15, annex E: profile space and ID, reversed compatibility flags, tier and level, constraint bytes without trailing
    /// zeros.
    /// </summary>
    private static string Hevc(ReadOnlySpan<byte> hvcC)
    {
        var space = hvcC[1] >> 6 is > 0 and var number ? $"{(char)('A' + number - 1)}" : "";
        var compatibility = BinaryPrimitives.ReadUInt32BigEndian(hvcC[2..]);
        var reversed = 0u;
        for (var bit = 0; bit < 32; bit++)
        {
            reversed |= ((compatibility >> bit) & 1) << (31 - bit);
        }
        var constraints = Convert.ToHexString(hvcC.Slice(6, 6).TrimEnd((byte)0)).Chunk(2).Select(digits => $".{new string(digits)}");
        return $"hvc1.{space}{hvcC[1] & 0x1F}.{reversed:X}.{((hvcC[1] & 0x20) == 0 ? 'L' : 'H')}{hvcC[12]}{string.Concat(constraints)}";
    }

    /// <summary>VP Codec ISO Media File Format Binding: profile, level and bit depth follow the full box's header.</summary>
    private static string Vp9(ReadOnlySpan<byte> vpcC) => $"vp09.{vpcC[4]:D2}.{vpcC[5]:D2}.{vpcC[6] >> 4:D2}";

    /// <summary>AV1 Codec ISO Media File Format Binding, section 5: profile, level and tier, bit depth.</summary>
    private static string Av1(ReadOnlySpan<byte> av1C) =>
        $"av01.{av1C[1] >> 5}.{av1C[1] & 0x1F:D2}{((av1C[2] & 0x80) == 0 ? 'M' : 'H')}"
        + $".{((av1C[2] & 0x40) == 0 ? 8 : (av1C[2] & 0x20) == 0 ? 10 : 12):D2}";

    /// <summary>
    /// The ES descriptor (3) contains the decoder config (4), which contains the AudioSpecificConfig (5). Its first five bits are the
    /// object type.
    /// </summary>
    private static string Aac(ReadOnlySpan<byte> esds)
    {
        var position = 4;
        while (position < esds.Length)
        {
            var tag = esds[position++];
            while ((esds[position++] & 0x80) != 0)
            {
                // Skips the length, which has seven bits a byte. It is not needed, because the descriptors are nested.
            }

            switch (tag)
            {
                case 3:
                    position += 3;
                    break;
                case 4:
                    position += 13;
                    break;
                case 5:
                    return $"mp4a.40.{esds[position] >> 3}";
                default:
                    throw new InvalidDataException($"The esds box has an unexpected descriptor {tag}.");
            }
        }
        throw new InvalidDataException("esds holds no AudioSpecificConfig.");
    }
}
