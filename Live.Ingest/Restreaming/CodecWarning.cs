using Lifecycle.Contracts.Live;
using Live.Ingest.Rtmp;

namespace Live.Ingest.Restreaming;

/// <summary>Warns of other codecs than H.264 and AAC. A target that does not take one just drops the track or the push.</summary>
internal sealed class CodecWarning
{
    private const string NotAac =
        "The audio is not AAC, which most services require. The target may be silent or disconnect. "
        + "Browsers and WHIP always send Opus, so use an encoder with RTMP or SRT instead.";

    private const string NotAvc = "The video is not H.264, which many services require. The target may show nothing or disconnect.";

    private volatile bool _hasOtherAudio;
    private volatile bool _hasOtherVideo;

    /// <summary>FLV has a number for the codec in the first byte, and enhanced RTMP its name after it.</summary>
    public void Observe(RtmpMessage tag)
    {
        if (tag.Body.Span is not [var first, .. var rest])
        {
            return;
        }

        if (tag.Type == RtmpType.Audio)
        {
            _hasOtherAudio = first >> 4 == 9 ? !rest.StartsWith("mp4a"u8) : first >> 4 != 10;
        }
        else if (tag.Type == RtmpType.Video)
        {
            _hasOtherVideo = first >= 0x80 ? !rest.StartsWith("avc1"u8) : (first & 0x0F) != 7;
        }
    }

    public RestreamReport AddTo(RestreamReport report)
    {
        string[] texts = [.. ((string?[])[report.Error, _hasOtherAudio ? NotAac : null, _hasOtherVideo ? NotAvc : null]).OfType<string>()];
        return texts is [] ? report : report with { Error = string.Join(' ', texts) };
    }
}
