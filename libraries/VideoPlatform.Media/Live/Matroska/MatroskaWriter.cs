using System.Buffers.Binary;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.Matroska;

/// <summary>Writes AV1 and its audio as a live Matroska stream (RFC 9559) for ffmpeg.</summary>
internal static class MatroskaWriter
{
    private const byte VideoTrack = 1;
    private const byte AudioTrack = 2;

    /// <param name="sequence">The OBU of the sequence header.</param>
    public static byte[] Header(ReadOnlySpan<byte> sequence, Av1Sequence picture, SoundCoding audio)
    {
        var rate = new byte[sizeof(float)];
        BinaryPrimitives.WriteSingleBigEndian(rate, audio.SampleRate);
        byte[] codec = audio.Profile switch
        {
            OpusAudio.Profile => [.. Element(Id.Codec, "A_OPUS"u8), .. Element(Id.CodecPrivate, OpusHeader)],
            < MpegAudio.LayerTwo => Element(Id.Codec, "A_AAC/MPEG4/LC"u8), // frames keep their ADTS headers, which take precedence
            MpegAudio.LayerTwo => Element(Id.Codec, "A_MPEG/L2"u8),
            _ => Element(Id.Codec, "A_MPEG/L3"u8),
        };
        var format = Element(Id.Audio, [.. Element(Id.SampleRate, rate), .. Element(Id.Channels, [(byte)audio.Channels])]);
        var configuration = Element(Id.CodecPrivate, [0x81, (byte)((picture.Profile << 5) | 0x1F), 0x0C, 0, .. sequence]);
        var size = Element(Id.Video, [.. Element(Id.Width, BytesOf(picture.Width)), .. Element(Id.Height, BytesOf(picture.Height))]);
        var video = Track(VideoTrack, [.. Element(Id.Codec, "V_AV1"u8), .. configuration, .. size]);
        return
        [
            .. Element(Id.Ebml, Element(Id.DocType, "matroska"u8)),
            .. BytesOf((long)Id.Segment),
            0xFF, // its size is unknown
            .. Element(Id.Info, Element(Id.TimestampScale, BytesOf(1_000_000))),
            .. Element(Id.Tracks, [.. video, .. Track(AudioTrack, [.. codec, .. format])]),
        ];
    }

    /// <summary>Each frame is a cluster, so that no frame waits for the next.</summary>
    public static byte[] Frame(bool isVideo, long milliseconds, bool isKey, ReadOnlySpan<byte> data)
    {
        var block = Element(Id.SimpleBlock, [(byte)(0x80 | (isVideo ? VideoTrack : AudioTrack)), 0, 0, (byte)(isKey ? 0x80 : 0), .. data]);
        return Element(Id.Cluster, [.. Element(Id.Timestamp, BytesOf(milliseconds)), .. block]);
    }

    /// <summary>Stereo at 48 kHz (RFC 7845, 5.1).</summary>
    private static byte[] OpusHeader => [.. "OpusHead"u8, 1, 2, 0, 0, 0x80, 0xBB, 0, 0, 0, 0, 0];

    /// <param name="number">Is also the track's type.</param>
    private static byte[] Track(byte number, ReadOnlySpan<byte> rest) =>
        Element(Id.TrackEntry, [.. Element(Id.TrackNumber, [number]), .. Element(Id.TrackType, [number]), .. rest]);

    private static byte[] Element(Id id, ReadOnlySpan<byte> content) =>
        [.. BytesOf((long)id), .. BytesOf(content.Length | (content.Length < 0x7F ? 0x80 : 0x1000_0000)), .. content];

    private static byte[] BytesOf(long number)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, number);
        return bytes[(int)(long.LeadingZeroCount(number | 1) / 8)..].ToArray();
    }

    private enum Id
    {
        Ebml = 0x1A45DFA3,
        DocType = 0x4282,
        Segment = 0x18538067,
        Info = 0x1549A966,
        TimestampScale = 0x2AD7B1,
        Tracks = 0x1654AE6B,
        TrackEntry = 0xAE,
        TrackNumber = 0xD7,
        TrackType = 0x83,
        Codec = 0x86,
        CodecPrivate = 0x63A2,
        Video = 0xE0,
        Width = 0xB0,
        Height = 0xBA,
        Audio = 0xE1,
        SampleRate = 0xB5,
        Channels = 0x9F,
        Cluster = 0x1F43B675,
        Timestamp = 0xE7,
        SimpleBlock = 0xA3,
    }
}
