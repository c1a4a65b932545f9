namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Opus packets (RFC 6716), and their framing in a transport stream.</summary>
internal static class OpusAudio
{
    /// <summary>Stands for Opus in <see cref="SoundCoding.Profile"/>. No audio object type has this number.</summary>
    public const byte Profile = 0xFF;

    /// <summary>A stereo decoder also takes mono packets.</summary>
    public static SoundCoding Coding { get; } = new(Profile, 48_000, Layout: 2);

    /// <summary>20 ms.</summary>
    public static ReadOnlySpan<byte> Silence => [0xFC, 0xFF, 0xFE];

    /// <summary>Whether an identification header (RFC 7845, 5.1) describes one stream of one or two channels.</summary>
    public static bool IsSupported(ReadOnlySpan<byte> header) => header.Length < 19 || header[18] == 0;

    /// <summary>Adds the control header: a prefix, and the length as a sum of bytes.</summary>
    public static byte[] Pack(ReadOnlySpan<byte> packet) =>
        [0x7F, 0xE0, .. Enumerable.Repeat((byte)0xFF, packet.Length / 0xFF), (byte)(packet.Length % 0xFF), .. packet];

    public static ReadOnlySpan<byte> Unpack(ReadOnlySpan<byte> packed) =>
        packed is [_, _, .. var rest] ? rest[(rest.IndexOfAnyExcept((byte)0xFF) + 1)..] : [];

    /// <summary>Reads a packet's duration from its first bytes (3.1). It is 2.5 to 120 ms, and can differ for each.</summary>
    public static long TicksOf(ReadOnlySpan<byte> packet)
    {
        const int MaxUnits = 48;
        var first = packet.IsEmpty ? 0 : packet[0];
        var units = (first >> 3) switch
        {
            < 12 and var silk => Math.Min(24, 4 << (silk & 3)),
            < 16 and var hybrid => 4 << (hybrid & 1),
            var celt => 1 << (celt & 3),
        };
        var frames = (first & 3) switch
        {
            0 => 1,
            3 when packet.Length > 1 => packet[1] & 0x3F,
            _ => 2,
        };
        return Math.Clamp(units * frames, 1, MaxUnits) * TrackClock.Second / 400;
    }
}
