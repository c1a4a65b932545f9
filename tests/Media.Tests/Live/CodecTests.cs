using System.Text;
using VideoPlatform.Media.Live.Flv;
using VideoPlatform.Media.Live.Tracks;

namespace Media.Tests.Live;

/// <summary>Tests the names of unsupported codecs, which a broadcaster reads in the refusal (FLV, E.4; Enhanced RTMP).</summary>
public sealed class CodecTests
{
    [Theory]
    [InlineData(0x12, "", "Sorenson H.263")]
    [InlineData(0x13, "", "Screen Video")]
    [InlineData(0x14, "", "VP6")]
    [InlineData(0x19, "", "MPEG-4")]
    [InlineData(0x1F, "", "unknown")]
    [InlineData(0x91, "vp09", "VP9")]
    public void A_picture_s_codec_is_named(byte first, string fourCc, string codec) =>
        Assert.Equal(new Message.Foreign(IsPicture: true, codec), Read(FlvTag.Picture, first, fourCc));

    [Theory]
    [InlineData(0x1F, "", "ADPCM")]
    [InlineData(0x3F, "", "PCM")]
    [InlineData(0x6F, "", "Nellymoser")]
    [InlineData(0x72, "", "G.711")]
    [InlineData(0xB6, "", "Speex")]
    [InlineData(0x91, "fLaC", "fLaC")]
    public void A_sound_s_codec_is_named(byte first, string fourCc, string codec) =>
        Assert.Equal(new Message.Foreign(IsPicture: false, codec), Read(FlvTag.Sound, first, fourCc));

    [Theory]
    [InlineData(FlvTag.Picture, 0x52, "")] // a command
    [InlineData(FlvTag.Picture, 0x94, "hvc1")] // color metadata
    [InlineData(FlvTag.Sound, 0x94, "Opus")] // the order of the channels
    [InlineData(FlvTag.Metadata, 0x02, "\0\u0004onFI")] // a timecode, which says nothing about the tracks
    public void A_tag_without_media_is_no_reason_to_refuse_an_input(byte type, byte first, string fourCc) =>
        Assert.Null(Read(type, first, fourCc));

    private static Message? Read(byte type, byte first, string fourCc) =>
        FlvMessages.Read(new(type, 0, [first, .. Encoding.ASCII.GetBytes(fourCc), .. new byte[16]]));
}
