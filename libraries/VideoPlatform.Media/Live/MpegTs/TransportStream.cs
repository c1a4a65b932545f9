using System.Buffers;
using System.Buffers.Binary;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.MpegTs;

/// <summary>
/// Writes a picture and a sound track as an MPEG transport stream (ISO/IEC 13818-1). From any packet on, it can be decoded from the next
/// key frame.
/// </summary>
internal sealed class TransportStream(byte pictureType, byte soundType)
{
    public const int Picture = 0x100;
    public const int Sound = 0x101;

    private const int HeaderBytes = 4;
    private const int Tables = 0x1000;

    private readonly Dictionary<int, int> _counters = [];
    private readonly ArrayBufferWriter<byte> _written = new(64 << 10);
    private bool _hasBegun;

    /// <summary>A private descriptor: the frames are plain OBUs, not those of AOM's mapping, and only Av1Remuxer reads them.</summary>
    private static ReadOnlySpan<byte> Av1Descriptor => "\u0005\u0004OBUs"u8;

    /// <summary>Whether this class has written the stream, with AV1 video.</summary>
    public static bool HasAv1(ReadOnlySpan<byte> start) =>
        start[..Math.Min(start.Length, 2 * TransportPacket.Length)].IndexOf(Track(PictureCoding.Av1, Picture, Av1Descriptor)) >= 0;

    /// <summary>The packets written since the last call.</summary>
    public byte[] Take()
    {
        var taken = _written.WrittenSpan.ToArray();
        _written.ResetWrittenCount();
        return taken;
    }

    /// <param name="decode">Decode time, 0 or later.</param>
    /// <param name="presentation">Presentation time, not before <paramref name="decode"/>.</param>
    public void Write(bool isPicture, long decode, long presentation, bool isKey, ReadOnlySpan<byte> data)
    {
        if (!_hasBegun || (isPicture && isKey))
        {
            WriteTables(); // ffmpeg 5.1 permanently ignores a track whose packets come before the tables
            _hasBegun = true;
        }

        // A picture can be larger than the length field allows. Length 0 means "until the next packet".
        byte[] times =
            presentation == decode ? [0x80, 5, .. TimeOf(2, presentation)] : [0xC0, 10, .. TimeOf(3, presentation), .. TimeOf(1, decode)];
        var length = 1 + times.Length + data.Length;
        byte[] header =
        [
            0,
            0,
            1,
            isPicture ? (byte)0xE0
            : soundType == SoundCoding.Opus ? (byte)0xBD
            : (byte)0xC0,
            .. isPicture || length > 0xFFFF ? [0, 0] : (byte[])[(byte)(length >> 8), (byte)length],
            0x84,
            .. times,
        ];
        byte[] payload = [.. header, .. data];
        byte[] clock = isPicture
            ?
            [
                isKey ? (byte)0x50 : (byte)0x10,
                (byte)(decode >> 25),
                (byte)(decode >> 17),
                (byte)(decode >> 9),
                (byte)(decode >> 1),
                (byte)(((decode & 1) << 7) | 0x7E),
                0,
            ]
            : [];
        WritePackets(isPicture ? Picture : Sound, clock, payload);
    }

    private void WriteTables()
    {
        WritePackets(0, [], Section([0x00, 0xB0, 13, 0, 1, 0xC1, 0, 0, 0, 1, 0xE0 | (Tables >> 8), Tables & 0xFF]));
        byte[] tracks =
        [
            .. Track(pictureType, Picture, pictureType == PictureCoding.Av1 ? Av1Descriptor : []),
            .. Track(soundType, Sound, soundType == SoundCoding.Opus ? [5, 4, .. "Opus"u8, 0x7F, 2, 0x80, 2] : []), // two channels
        ];
        byte[] programme = [0, 1, 0xC1, 0, 0, 0xE0 | (Picture >> 8), Picture & 0xFF, 0xF0, 0, .. tracks];
        WritePackets(Tables, [], Section([0x02, 0xB0, (byte)(programme.Length + sizeof(uint)), .. programme]));
    }

    private static byte[] Track(byte type, int id, ReadOnlySpan<byte> descriptors) =>
        [type, (byte)(0xE0 | (id >> 8)), (byte)id, 0xF0, (byte)descriptors.Length, .. descriptors];

    /// <returns>The checksum, which is 0 for bytes that end with their own.</returns>
    public static uint Checksum(ReadOnlySpan<byte> bytes)
    {
        var value = uint.MaxValue;
        foreach (var octet in bytes)
        {
            value ^= (uint)octet << 24;
            for (var bit = 0; bit < 8; bit++)
            {
                value = (value << 1) ^ ((value >> 31) * 0x04C11DB7);
            }
        }

        return value;
    }

    /// <summary>Adds the pointer field and the checksum to a table.</summary>
    private static byte[] Section(byte[] table)
    {
        byte[] section = [0, .. table, 0, 0, 0, 0];
        BinaryPrimitives.WriteUInt32BigEndian(section.AsSpan(section.Length - 4), Checksum(table));
        return section;
    }

    /// <param name="clock">Adaptation field of the first packet, without its length. The last packet is padded with one.</param>
    private void WritePackets(int id, ReadOnlySpan<byte> clock, ReadOnlySpan<byte> payload)
    {
        Span<byte> packet = stackalloc byte[TransportPacket.Length];
        var counter = _counters.GetValueOrDefault(id);
        for (var isFirst = true; payload.Length > 0; isFirst = false)
        {
            var adaptation = isFirst && clock.Length > 0 ? 1 + clock.Length : 0;
            var taken = Math.Min(payload.Length, TransportPacket.Length - HeaderBytes - adaptation);
            var stuffing = TransportPacket.Length - HeaderBytes - adaptation - taken;
            packet.Fill(0xFF);
            packet[0] = 0x47;
            packet[1] = (byte)((isFirst ? 0x40 : 0) | (id >> 8));
            packet[2] = (byte)id;
            packet[3] = (byte)((adaptation + stuffing > 0 ? 0x30 : 0x10) | (counter++ & 0x0F));
            if (adaptation + stuffing > 0)
            {
                packet[4] = (byte)(adaptation + stuffing - 1);
                if (adaptation > 0)
                {
                    clock.CopyTo(packet[5..]);
                }
                else if (stuffing > 1)
                {
                    packet[5] = 0;
                }
            }

            payload[..taken].CopyTo(packet[(TransportPacket.Length - taken)..]);
            payload = payload[taken..];
            _written.Write(packet);
        }

        _counters[id] = counter;
    }

    /// <summary>33 bits with marker bits.</summary>
    private static byte[] TimeOf(int prefix, long time) =>
        [
            (byte)((prefix << 4) | (int)((time >> 29) & 0x0E) | 1),
            (byte)(time >> 22),
            (byte)((time >> 14) | 1),
            (byte)(time >> 7),
            (byte)((time << 1) | 1),
        ];
}
