using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>Keeps a broadcast's latest metadata and codec parameters. Encoders send them once, and a late player needs them.</summary>
internal sealed class StreamHeaders
{
    /// <summary>Real headers have a few KiB at most. A larger one is passed on but not kept.</summary>
    private const int MaxHeaderBytes = 32 << 10;

    private readonly SortedList<Kind, RtmpMessage> _headers = [];
    private uint _timestamp;

    private enum Kind
    {
        Metadata,
        VideoParameters,
        VideoColours,
        AudioParameters,
        AudioChannels,
    }

    /// <summary>Returns the headers with the broadcast's current timestamp, so that a player sees no jump after them.</summary>
    public RtmpMessage[] Current() => [.. _headers.Values.Select(header => header with { Timestamp = _timestamp })];

    public void Observe(RtmpMessage tag)
    {
        if (tag.Type != RtmpType.Data)
        {
            _timestamp = tag.Timestamp;
        }

        if (tag.Body.Length <= MaxHeaderBytes && KindOf(tag.Type, tag.Body.Span) is { } kind)
        {
            _headers[kind] = tag;
        }
    }

    /// <summary>FLV has the packet type in the second byte, and enhanced RTMP in the low half of the first.</summary>
    private static Kind? KindOf(RtmpType type, ReadOnlySpan<byte> body) =>
        body is not [var first, var second, ..]
            ? null
            : (type, first >> 4, first & 0x0F, second) switch
            {
                (RtmpType.Data, _, _, _) when body.StartsWith("\u0002\0\u000AonMetaData"u8) => Kind.Metadata,
                (RtmpType.Video, < 5, 7 or 12 or 13, 0) => Kind.VideoParameters, // H.264, and the unofficial ids of HEVC and AV1
                (RtmpType.Video, >= 8, 0 or 5, _) => Kind.VideoParameters,
                (RtmpType.Video, >= 8, 4, _) => Kind.VideoColours,
                (RtmpType.Audio, 10, _, 0) => Kind.AudioParameters, // AAC
                (RtmpType.Audio, 9, 0, _) => Kind.AudioParameters,
                (RtmpType.Audio, 9, 4, _) => Kind.AudioChannels,
                _ => null,
            };
}
