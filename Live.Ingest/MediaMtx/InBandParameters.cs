using Live.Ingest.Rtmp;

namespace Live.Ingest.MediaMtx;

/// <summary>
/// Makes MediaMTX's video tags like an encoder's. Its only sequence header can be a placeholder, and it marks no key frames of HEVC and
/// AV1. But each key frame contains its parameters, which change whenever a browser adapts the frame size.
/// </summary>
internal sealed class InBandParameters
{
    private const int HeaderBytes = 5;
    private const int OffsetBytes = 3;
    private const int MaxSetBytes = 4096;

    /// <summary>Parameter sets come first in a frame.</summary>
    private const int MaxUnits = 16;

    private byte[] _header = [];

    /// <returns>The tags to send instead. No video precedes the first key frame.</returns>
    public RtmpMessage[] Apply(RtmpMessage tag)
    {
        if (tag.Type != RtmpType.Video)
        {
            return [tag];
        }

        var body = tag.Body.ToArray();
        var isEnhanced = body is [>= 0x80, ..];
        if (body.Length <= HeaderBytes || (isEnhanced ? body[0] & 0x0F : body[1]) is not (1 or 3))
        {
            return [];
        }

        var header =
            !isEnhanced ? OfAvc(body.AsSpan(HeaderBytes))
            : body.AsSpan(1).StartsWith("av01"u8) ? OfAv1(body.AsSpan(HeaderBytes))
            : OfHevc(body.AsSpan(Math.Min(body.Length, HeaderBytes + ((body[0] & 0x0F) == 1 ? OffsetBytes : 0))));
        body[0] = (byte)((body[0] & 0x8F) | (header is null ? 0x20 : 0x10));
        if (header is null || header.AsSpan().SequenceEqual(_header))
        {
            return _header.Length == 0 ? [] : [tag with { Body = body }];
        }

        _header = header;
        return [tag with { Body = header }, tag with { Body = body }];
    }

    /// <summary>AVCDecoderConfigurationRecord (ISO/IEC 14496-15, 5.3.3.1).</summary>
    private static byte[]? OfAvc(ReadOnlySpan<byte> frame) =>
        (Find(frame, 0x1F, 7), Find(frame, 0x1F, 8)) is ({ Length: > 4 } sps, { } pps)
            ? [0x17, 0, 0, 0, 0, 1, .. sps[1..4], 0xFF, 0xE1, .. Sized(sps), 1, .. Sized(pps)]
            : null;

    /// <summary>HEVCDecoderConfigurationRecord (8.3.3.1). It states the format of Main or Main 10; decoders read the SPS.</summary>
    private static byte[]? OfHevc(ReadOnlySpan<byte> frame)
    {
        if ((Find(frame, 0x7E, 32 << 1), Find(frame, 0x7E, 33 << 1), Find(frame, 0x7E, 34 << 1)) is not ({ } vps, { } sps, { } pps))
        {
            return null;
        }

        byte[] profile = [.. sps.Where((_, i) => i > 2 && sps.AsSpan(i - 2, 3) is not [0, 0, 3]).Concat(new byte[12]).Take(12)];
        var depth = (byte)((profile[0] & 0x1F) == 2 ? 0xFA : 0xF8);
        byte[] arrays = [3, 32, 0, 1, .. Sized(vps), 33, 0, 1, .. Sized(sps), 34, 0, 1, .. Sized(pps)];
        return [0x90, .. "hvc1"u8, 1, .. profile, 0xF0, 0, 0xFC, 0xFD, depth, depth, 0, 0, 3, .. arrays];
    }

    /// <summary>AV1CodecConfigurationRecord without a level. The sequence header follows the temporal delimiter.</summary>
    private static byte[]? OfAv1(ReadOnlySpan<byte> frame) =>
        frame is [0x12, 0, 0x0A, > 0 and < 0x80 and var size, .. var rest] && rest.Length >= size
            ? [0x90, .. "av01"u8, 0x81, (byte)(rest[0] | 0x1F), 0x0C, 0, 0x0A, size, .. rest[..size]]
            : null;

    private static byte[]? Find(ReadOnlySpan<byte> units, int mask, int type)
    {
        for (var i = 0; i < MaxUnits && BinaryPrimitives.TryReadInt32BigEndian(units, out var size); i++)
        {
            units = units[sizeof(int)..];
            if (size <= 0 || size > units.Length)
            {
                break;
            }

            if ((units[0] & mask) == type && size <= MaxSetBytes)
            {
                return units[..size].ToArray();
            }

            units = units[size..];
        }

        return null;
    }

    private static byte[] Sized(byte[] unit) => [(byte)(unit.Length >> 8), (byte)unit.Length, .. unit];
}
