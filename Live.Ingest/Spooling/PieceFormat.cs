using Live.Ingest.Rtmp;

namespace Live.Ingest.Spooling;

/// <summary>
/// Writes and reads a spooled piece. It consists of FLV tags, whose last four bytes hold the piece's length so far in milliseconds, instead
/// of the tag's size. A file that ends anywhere therefore says how much media it has.
/// </summary>
internal static class PieceFormat
{
    private const int HeaderBytes = RtmpMessage.TagHeaderBytes;
    private const int TrailerBytes = RtmpMessage.TagTrailerBytes;

    public static void Write(IBufferWriter<byte> output, RtmpMessage tag, uint milliseconds)
    {
        var length = HeaderBytes + tag.Body.Length + TrailerBytes;
        var record = output.GetSpan(length)[..length];
        record[0] = (byte)tag.Type;
        UInt24.Write(record[1..], (uint)tag.Body.Length);
        BinaryPrimitives.WriteUInt32BigEndian(record[4..], uint.RotateLeft(tag.Timestamp, 8));
        UInt24.Write(record[8..], 0);
        tag.Body.Span.CopyTo(record[HeaderBytes..]);
        BinaryPrimitives.WriteUInt32BigEndian(record[^TrailerBytes..], milliseconds);
        output.Advance(length);
    }

    /// <summary>Turns the complete tags at the start of a piece into standard ones, in place.</summary>
    /// <returns>Their size and their length.</returns>
    public static (int Bytes, uint Milliseconds) ToFlv(Span<byte> piece)
    {
        var (bytes, milliseconds) = (0, 0u);
        while (piece[bytes..] is [(byte)RtmpType.Audio or (byte)RtmpType.Video or (byte)RtmpType.Data, _, _, _, ..] rest)
        {
            var size = HeaderBytes + (int)UInt24.Read(rest[1..]);
            if (size + TrailerBytes > rest.Length || BinaryPrimitives.ReadUInt32BigEndian(rest[size..]) < milliseconds)
            {
                break; // after a power cut, a file can also end with zeros
            }

            (bytes, milliseconds) = (bytes + size + TrailerBytes, BinaryPrimitives.ReadUInt32BigEndian(rest[size..]));
            BinaryPrimitives.WriteInt32BigEndian(rest[size..], size);
        }

        return (bytes, milliseconds);
    }
}
