using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace VideoPlatform.Media.Boxes;

/// <summary>A packet of an MPEG transport stream (ISO/IEC 13818-1, 2.4.3.2).</summary>
internal readonly ref struct TransportPacket
{
    public const int Length = 188;
    public const byte Sync = 0x47;

    private const byte Broken = 0x80;
    private const byte Begins = 0x40;
    private const byte Scrambled = 0xC0;
    private const byte HasAdaptation = 0x20;
    private const byte HasPayload = 0x10;

    /// <param name="packet">All of it, starting with <see cref="Sync"/>.</param>
    public TransportPacket(ReadOnlySpan<byte> packet)
    {
        Id = BinaryPrimitives.ReadUInt16BigEndian(packet[1..]) & 0x1FFF;
        Starts = (packet[1] & Begins) != 0;
        Counter = packet[3] & 0x0F;
        if ((packet[1] & Broken) == 0 && (packet[3] & Scrambled) == 0 && (packet[3] & HasPayload) != 0)
        {
            var rest = packet[4..];
            Payload = (packet[3] & HasAdaptation) != 0 ? rest[Math.Min(rest.Length, rest[0] + 1)..] : rest;
        }
    }

    /// <summary>PID of the table or track.</summary>
    public int Id { get; }

    /// <summary>Whether a table or a frame begins here.</summary>
    public bool Starts { get; }

    /// <summary>Continuity counter.</summary>
    public int Counter { get; }

    /// <summary>Empty if unreadable.</summary>
    public ReadOnlySpan<byte> Payload { get; }
}

/// <summary>The header of a picture or a piece of sound in a transport stream (PES, 2.4.3.6).</summary>
/// <param name="Bytes">Size of the header. The frame follows it.</param>
/// <param name="Presentation">In ticks of 1/90000 s, wrapping around after 33 bits. <see langword="null"/> if absent.</param>
/// <param name="Decode">The same as <paramref name="Presentation"/> if absent.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct PesHeader(int Bytes, long? Presentation, long? Decode)
{
    public const long TimeMask = (1L << 33) - 1;

    private const int FixedBytes = 9;
    private const int OneTime = 14;
    private const int TwoTimes = 19;

    /// <param name="packet">Start of the packet's payload.</param>
    /// <returns><see langword="null"/> if no header begins here.</returns>
    public static PesHeader? Read(ReadOnlySpan<byte> packet)
    {
        if (packet.Length < FixedBytes || !packet.StartsWith((ReadOnlySpan<byte>)[0, 0, 1]))
        {
            return null;
        }

        var bytes = FixedBytes + packet[8];
        var times = Math.Min(bytes, packet.Length);
        if ((packet[7] & 0x80) == 0 || times < OneTime)
        {
            return new(bytes, null, null);
        }

        var presentation = TimeOf(packet[FixedBytes..]);
        return new(bytes, presentation, (packet[7] & 0x40) != 0 && times >= TwoTimes ? TimeOf(packet[OneTime..]) : presentation);
    }

    /// <summary>Reads a time of 33 bits between marker bits.</summary>
    private static long TimeOf(ReadOnlySpan<byte> bytes) =>
        ((long)(bytes[0] & 0x0E) << 29)
        | ((long)bytes[1] << 22)
        | ((long)(bytes[2] & 0xFE) << 14)
        | ((long)bytes[3] << 7)
        | ((long)bytes[4] >> 1);
}
