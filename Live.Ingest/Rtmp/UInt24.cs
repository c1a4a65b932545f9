namespace Live.Ingest.Rtmp;

/// <summary>The big-endian numbers of three bytes in which RTMP states lengths and timestamps.</summary>
internal static class UInt24
{
    /// <summary>As a timestamp, it means that the real one follows in four bytes.</summary>
    public const uint MaxValue = 0xFFFFFF;

    public static uint Read(ReadOnlySpan<byte> bytes) => (uint)((bytes[0] << 16) | (bytes[1] << 8) | bytes[2]);

    public static void Write(Span<byte> bytes, uint value) =>
        (bytes[0], bytes[1], bytes[2]) = ((byte)(value >> 16), (byte)(value >> 8), (byte)value);
}
