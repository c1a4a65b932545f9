using System.Text;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.Flv;

internal static class FlvMessages
{
    /// <summary>Length of the type and the codec's name in Enhanced RTMP.</summary>
    private const int Header = 5;

    public static Message? Read(in FlvTag tag) =>
        (tag.Type, tag.Body.Length) switch
        {
            (FlvTag.Metadata, _) when tag.Body.AsSpan().IndexOf("onMetaData"u8) >= 0 => new Message.Announcement(PromisesPicture(tag.Body)),
            (FlvTag.Sound, > 1) => ReadSound(tag.Body),
            (FlvTag.Picture, > Header) => ReadPicture(tag.Body),
            _ => null,
        };

    /// <summary>nginx's RTMP module names codec 0 if there is no video.</summary>
    private static bool PromisesPicture(ReadOnlySpan<byte> metadata)
    {
        var name = "videocodecid"u8;
        return metadata.IndexOf(name) is >= 0 and var at
            && metadata[(at + name.Length)..] is var value
            && value[..Math.Min(9, value.Length)].IndexOfAnyExcept((byte)0) >= 0;
    }

    /// <summary>FLV has codecs by number (E.4.2.1), and Enhanced RTMP, version 2, by name.</summary>
    private static Message? ReadSound(byte[] body)
    {
        var number = body[0] >> 4;
        var foreign = number switch
        {
            2 or 9 or 10 or 14 => null,
            0 or 3 => "PCM",
            1 => "ADPCM",
            4 or 5 or 6 => "Nellymoser",
            7 or 8 => "G.711",
            11 => "Speex",
            15 => "a device-specific codec",
            _ => "",
        };
        if (foreign is not null)
        {
            return new Message.Foreign(IsPicture: false, foreign);
        }

        if (body.Length <= (number == 9 ? Header : 2) && body is not [0x90, _, _, _, _]) // Opus needs no header
        {
            return null;
        }

        var (codec, type, data) = number switch
        {
            9 => (Encoding.ASCII.GetString(body, 1, 4), body[0] & 0x0F, body.AsMemory(Header)),
            10 => ("mp4a", (int)body[1], body.AsMemory(2)),
            _ => (".mp3", 1, body.AsMemory(1)),
        };
        return (codec, type) switch
        {
            ("Opus", 0) => OpusAudio.IsSupported(data.Span)
                ? new Message.SoundParameters(OpusAudio.Coding)
                : new Message.Foreign(IsPicture: false, "Opus with more than two channels"),
            (_, 0) when data.IsEmpty => null,
            ("mp4a", 0) => new Message.SoundParameters(SoundCoding.OfAac(data.Span)),
            ("mp4a" or "Opus", 1) => new Message.Sound(null, data),
            (".mp3", 1) => MpegAudio.Read(data.Span) is var (coding, _) ? new Message.Sound(coding, data) : null,
            (_, 0 or 1) => new Message.Foreign(IsPicture: false, codec.Trim()),
            _ => null,
        };
    }

    /// <summary>FLV has codecs by number (E.4.3.1), and Enhanced RTMP, version 1, by name.</summary>
    private static Message? ReadPicture(byte[] body)
    {
        var (isExtended, kind) = ((body[0] & 0x80) != 0, (body[0] >> 4) & 7);
        var codec = isExtended
            ? Encoding.ASCII.GetString(body, 1, 4) switch
            {
                "avc1" => "H.264",
                "hvc1" => "HEVC",
                "av01" => "AV1",
                "vp09" => "VP9",
                "vp08" => "VP8",
                _ => null,
            }
            : (body[0] & 0x0F) switch
            {
                1 => "JPEG",
                2 => "Sorenson H.263",
                3 or 6 => "Screen Video",
                4 or 5 => "VP6",
                7 => "H.264",
                8 => "H.263",
                9 => "MPEG-4",
                12 => "HEVC",
                13 => "AV1",
                _ => "unknown",
            };
        if (codec is null || (kind == 5 && !isExtended)) // 5: a command, not a picture
        {
            return null;
        }

        if (codec is not ("H.264" or "HEVC" or "AV1"))
        {
            return new Message.Foreign(IsPicture: true, codec);
        }

        var offset = isExtended ? Header : 2; // where the offset from decoding to presentation is
        return (isExtended ? body[0] & 0x0F : body[1]) switch
        {
            0 when codec == "AV1" => new Message.PictureParameters(PictureCoding.OfAv1(body.AsSpan(Header))),
            1 when codec == "AV1" => new Message.Picture(kind == 1, 0, body.AsMemory(Header)), // it has no offset
            0 => new Message.PictureParameters(PictureCoding.Of(codec == "HEVC", body.AsSpan(Header))),
            1 when body.Length > offset + 3 => new Message.Picture(kind == 1, OffsetOf(body.AsSpan(offset)), body.AsMemory(offset + 3)),
            3 when isExtended => new Message.Picture(kind == 1, 0, body.AsMemory(Header)),
            _ => null,
        };
    }

    /// <summary>Converts signed 24-bit milliseconds to ticks.</summary>
    private static long OffsetOf(ReadOnlySpan<byte> bytes) =>
        (((bytes[0] << 24) | (bytes[1] << 16) | (bytes[2] << 8)) >> 8) * TrackClock.Second / 1000;
}
