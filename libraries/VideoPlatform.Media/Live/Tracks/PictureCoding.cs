using System.Buffers.Binary;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Describes a video codec, H.264, HEVC or AV1, and the parameter sets that a transport stream has before key frames.</summary>
/// <param name="parameters">The parameter sets, each after a start code.</param>
/// <param name="lengthBytes">Size of the length field before each unit, or 0 if units have start codes.</param>
internal sealed class PictureCoding(bool isHevc, byte[] parameters, int lengthBytes)
{
    /// <summary>Stream types (ISO/IEC 13818-1, table 2-34).</summary>
    public const byte Avc = 0x1B;
    public const byte Hevc = 0x24;
    public const byte Av1 = 0x06;

    private static readonly byte[] _startCode = [0, 0, 0, 1];

    private readonly byte[] _parameters = parameters;

    public string Name =>
        IsAv1 ? "AV1"
        : isHevc ? "HEVC"
        : "H.264";

    public byte StreamType =>
        IsAv1 ? Av1
        : isHevc ? Hevc
        : Avc;

    private bool IsAv1 { get; init; }

    /// <summary>HEVC's video, sequence and picture parameter sets are the types 32 to 34. H.264 has the last two, as 7 and 8.</summary>
    private ulong ParameterTypes => isHevc ? 0b111UL << 32 : 0b11UL << 7;

    private ulong DelimiterType => 1UL << (isHevc ? 35 : 9);

    public bool IsLike(PictureCoding other) => StreamType == other.StreamType && _parameters.AsSpan().SequenceEqual(other._parameters);

    /// <param name="record">
    /// AVCDecoderConfigurationRecord or HEVCDecoderConfigurationRecord (ISO/IEC 14496-15, 5.3.3.1 and 8.3.3.1).
    /// </param>
    /// <returns>The coding, or <see langword="null"/> if the record is invalid.</returns>
    public static PictureCoding? Of(bool isHevc, ReadOnlySpan<byte> record)
    {
        try
        {
            MemoryStream sets = new();
            var rest = record[(isHevc ? 23 : 5)..];
            for (var arrays = isHevc ? record[22] : 2; arrays > 0; arrays--)
            {
                // H.264 has sequence parameter sets, with five bits for their number, then picture parameter sets.
                var count = isHevc ? BinaryPrimitives.ReadUInt16BigEndian(rest[1..]) : rest[0] & (arrays == 2 ? 0x1F : 0xFF);
                for (rest = rest[(isHevc ? 3 : 1)..]; count > 0; count--)
                {
                    var length = BinaryPrimitives.ReadUInt16BigEndian(rest);
                    sets.Write(_startCode);
                    sets.Write(rest.Slice(2, length));
                    rest = rest[(2 + length)..];
                }
            }

            return sets.Length == 0 ? null : new(isHevc, sets.ToArray(), (record[isHevc ? 21 : 4] & 3) + 1);
        }
        catch (Exception exception) when (exception is ArgumentOutOfRangeException or IndexOutOfRangeException)
        {
            return null;
        }
    }

    /// <param name="record">AV1CodecConfigurationRecord. Its sequence header is optional, because key frames repeat it.</param>
    public static PictureCoding? OfAv1(ReadOnlySpan<byte> record) =>
        record is [0x81, _, _, _, .. var units]
            ? new(isHevc: false, Av1Units.FindSequence(units, out _).ToArray(), 0) { IsAv1 = true }
            : null;

    /// <summary>Packs a picture for a transport stream: units get start codes (annex B) instead of FLV's lengths.</summary>
    /// <returns>The packed picture, or <see langword="null"/> if its lengths are invalid.</returns>
    public byte[]? Pack(ReadOnlySpan<byte> picture, bool isKey)
    {
        if (IsAv1)
        {
            return [.. isKey && Av1Units.FindSequence(picture, out _).IsEmpty ? _parameters : [], .. Av1Units.WithoutDelimiter(picture)];
        }

        MemoryStream packed = new(picture.Length + _parameters.Length + 64);
        packed.Write(_startCode);
        packed.Write(isHevc ? [0x46, 0x01, 0x50] : [0x09, 0xF0]); // a delimiter, for readers that start in the middle
        if (lengthBytes == 0)
        {
            packed.Write(isKey ? _parameters : []);
            packed.Write(picture);
            return CaptionUnits.MoveBeforeSlices(packed.ToArray(), isHevc);
        }

        // OBS and others repeat the parameter sets in each key frame. Video that has a set twice cannot be passed through.
        var added = isKey && (TypesIn(picture) & ParameterTypes) != ParameterTypes ? _parameters : [];
        packed.Write(added);
        while (picture.Length > lengthBytes)
        {
            if (!NalUnits.TryTake(ref picture, lengthBytes, out var unit))
            {
                return null;
            }

            var isAdded = (TypeOf(unit) & ParameterTypes) != 0 && added.AsSpan().IndexOf(unit) >= 0;
            if (!isAdded && TypeOf(unit) != DelimiterType)
            {
                packed.Write(_startCode);
                packed.Write(unit);
            }
        }

        return CaptionUnits.MoveBeforeSlices(packed.ToArray(), isHevc);
    }

    /// <returns>One bit, at the number of the unit's type.</returns>
    private ulong TypeOf(ReadOnlySpan<byte> unit) => unit.IsEmpty ? 0 : 1UL << (isHevc ? (unit[0] >> 1) & 0x3F : unit[0] & 0x1F);

    private ulong TypesIn(ReadOnlySpan<byte> picture)
    {
        var types = 0UL;
        while (picture.Length > lengthBytes && NalUnits.TryTake(ref picture, lengthBytes, out var unit))
        {
            types |= TypeOf(unit);
        }

        return types;
    }
}
