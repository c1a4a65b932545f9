namespace Live.Ingest.Rtmp;

/// <summary>Message types. Section numbers in this folder refer to Adobe's RTMP specification 1.0; here to 5.4, 6.2 and 7.1.</summary>
internal enum RtmpType : byte
{
    SetChunkSize = 1,
    Abort = 2,
    Acknowledgement = 3,
    UserControl = 4,
    WindowSize = 5,
    PeerBandwidth = 6,
    Audio = 8,
    Video = 9,
    Amf3Data = 15,
    Amf3Command = 17,
    Data = 18,
    Command = 20,
    Aggregate = 22,
}

/// <summary>A whole message. Audio, video and data messages have the type, timestamp and body of an FLV tag.</summary>
/// <param name="Timestamp">Milliseconds. It can step back, and wraps around after 49 days.</param>
/// <param name="Body">Never changes, so all players share it.</param>
internal readonly record struct RtmpMessage(RtmpType Type, uint StreamId, uint Timestamp, ReadOnlyMemory<byte> Body)
{
    public const int TagHeaderBytes = 11;
    public const int TagTrailerBytes = 4;

    /// <summary>Publishers put this AMF string before their metadata. It addresses the server and is no part of the tag.</summary>
    public static ReadOnlySpan<byte> SetDataFrame => "\u0002\0\u000D@setDataFrame"u8;

    /// <summary>In FLV's form, or in that of enhanced RTMP.</summary>
    public bool IsKeyFrame => Type == RtmpType.Video && Body.Span is [>= 0x10 and < 0x20, 1, ..] or [0x91 or 0x93, ..];

    /// <returns>A publisher's message as players get it, or <see langword="null"/> if it is no audio, video or data.</returns>
    public RtmpMessage? ToTag()
    {
        var (type, body) = Type == RtmpType.Amf3Data && Body.Span is [0, ..] ? (RtmpType.Data, Body[1..]) : (Type, Body);
        var prefix = type == RtmpType.Data && body.Span.StartsWith(SetDataFrame) ? SetDataFrame.Length : 0;
        return type is RtmpType.Audio or RtmpType.Video or RtmpType.Data
            ? new(type, ServerMessages.StreamId, Timestamp, body[prefix..])
            : null;
    }

    /// <summary>Reads the number that a protocol control message carries.</summary>
    /// <exception cref="InvalidDataException">The body is too short.</exception>
    public uint ReadNumber() =>
        BinaryPrimitives.TryReadUInt32BigEndian(Body.Span, out var number)
            ? number
            : throw new InvalidDataException($"A {Type} message has {Body.Length} bytes; it needs 4.");

    /// <summary>Returns the FLV tags in an aggregate message. The first has the aggregate's timestamp (7.1.6).</summary>
    /// <exception cref="InvalidDataException">A tag is incomplete.</exception>
    public IEnumerable<RtmpMessage> SplitAggregate()
    {
        uint? shift = null;
        for (var rest = Body; !rest.IsEmpty; )
        {
            var end = TagHeaderBytes + (rest.Length < TagHeaderBytes ? 0 : (int)UInt24.Read(rest.Span[1..]));
            if (end > rest.Length)
            {
                throw new InvalidDataException("An aggregate message ends within a tag.");
            }

            var timestamp = UInt24.Read(rest.Span[4..]) | ((uint)rest.Span[7] << 24);
            shift ??= Timestamp - timestamp;
            // Copied, because a slice in a player's backlog would keep more memory than it counts for.
            yield return new((RtmpType)rest.Span[0], StreamId, timestamp + shift.Value, rest[TagHeaderBytes..end].ToArray());
            rest = rest[Math.Min(end + TagTrailerBytes, rest.Length)..];
        }
    }
}
