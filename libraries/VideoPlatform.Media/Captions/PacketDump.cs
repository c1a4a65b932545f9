using Lifecycle.Contracts.Captions;
using VideoPlatform.Captions;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Captions;

/// <summary>Reads the packets of a caption track from what ffprobe prints, for tracks that ffmpeg cannot convert completely.</summary>
internal sealed class PacketDump(PacketDump.Handler handle)
{
    private const int MaxPacketBytes = 1 << 20;

    /// <summary>The movie filter's decoder takes no pixel limit. This fits one plane of the largest allowed frame, at 16 bits.</summary>
    private const int MaxAllocationBytes = 140_000_000;

    private readonly List<byte> _data = [];
    private int _start;
    private int _duration;

    /// <summary>Gets a packet with its times in milliseconds.</summary>
    public delegate void Handler(int start, int duration, byte[] data);

    /// <param name="keepsGaps">Whether a jump in a broadcast's times is a pause of the track, and no change of its clock.</param>
    public static string[] ArgumentsOf(string path, EmbeddedSubtitles subtitles, EmbeddedTrack track, bool keepsGaps)
    {
        string[] input = track.Stream is { } stream
            ? ["-select_streams", $"{stream}", .. FfmpegArguments.Input(subtitles.Demuxer), FfmpegArguments.FileUrl(path)]
            : ["-select_streams", "s", "-max_alloc", $"{MaxAllocationBytes}", "-f", "lavfi", GraphOf(path, subtitles, keepsGaps)];
        return ["-v", "error", "-show_entries", "packet=pts_time,duration_time,data", "-show_data", .. input];
    }

    /// <exception cref="CaptionFormatException">A packet is too large.</exception>
    public bool Accept(string line)
    {
        switch (line.Split('=', 2))
        {
            case ["pts_time", var text] when double.TryParse(text, out var seconds):
                _start = Cue.MillisecondsOf(seconds);
                break;
            case ["duration_time", var text]:
                _duration = double.TryParse(text, out var length) ? Cue.MillisecondsOf(length) : 0;
                break;
            case ["[/PACKET]"]:
                handle(_start, _duration, [.. _data]);
                _data.Clear();
                break;
            case [{ Length: > 50 } dump, ..] when dump[8] == ':': // an offset, 16 bytes in hexadecimal, and the same as text
                _data.AddRange(Convert.FromHexString(dump[10..50].Replace(" ", "")));
                break;
        }

        return _data.Count <= MaxPacketBytes ? true : throw new CaptionFormatException(1, "A cue has more than 1 MiB.");
    }

    /// <summary>Closed captions are part of the video's frames, and only a filter graph gives them as packets.</summary>
    private static string GraphOf(string path, EmbeddedSubtitles subtitles, bool keepsGaps)
    {
        // A broadcast's clock can restart. ffmpeg has closed such jumps in the video too.
        var jumps = !keepsGaps && subtitles.Demuxer is "mpegts" or "mpeg" ? ":discontinuity=10" : "";
        var policy = string.Join(':', FfmpegArguments.Input(subtitles.Demuxer).Chunk(2).Select(option => $"{option[0][1..]}={option[1]}"));
        return $"movie={Escape(Escape(FfmpegArguments.FileUrl(path)))}:f={subtitles.Demuxer}:format_opts={Escape(Escape(policy))}"
            + $":si={subtitles.VideoStream}{jumps}:dec_threads=2,crop=2:2:0:0[out0+subcc]";
    }

    /// <summary>Needed once for a filter's option, and once more for the graph.</summary>
    private static string Escape(string text) => string.Concat(text.Select(each => @"\':=[],; ".Contains(each) ? $@"\{each}" : $"{each}"));
}
