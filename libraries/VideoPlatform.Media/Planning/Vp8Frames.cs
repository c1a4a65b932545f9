using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Finds out without decoding whether each packet of VP8 in WebM is a frame that is shown (RFC 6386, 9.1). Browsers record only those.
/// Slower encoders also write frames that are only referred to.
/// </summary>
internal static class Vp8Frames
{
    /// <summary>A block begins with a track number of one byte, a time of two, and flags.</summary>
    private const int BlockHeader = 4;

    private const int IsInterFrame = 0x01;
    private const int IsShown = 0x10;
    private const int LacingFlags = 0x06;

    public static async Task<bool> AreAllShownAsync(SourceProbe prober, string path, IMediaAnalysis probe, CancellationToken ct)
    {
        if (probe is not { Demuxer: "matroska", Video: { CodecName: "vp8" } video })
        {
            return false;
        }
        using var file = File.OpenHandle(path);
        var (areShown, isFirst, head) = (true, true, new byte[BlockHeader + 6]);
        await prober.ReadAsync(
            path,
            probe.Demuxer,
            ["-select_streams", $"{video.Index}", "-show_entries", "packet=size,pos,flags"],
            fields =>
            {
                if (areShown && fields is [[>= '0' and <= '9', ..] size, var position, var flags, ..])
                {
                    var isKey = flags.Contains('K');
                    areShown =
                        int.TryParse(size, out var bytes)
                        && bytes >= head.Length - BlockHeader
                        && long.TryParse(position, out var offset)
                        && offset >= 0
                        && RandomAccess.Read(file, head, offset) == head.Length
                        && IsShownFrame(head, isKey)
                        && (isKey || !isFirst);
                    isFirst = false;
                }
            },
            ct
        );
        return areShown && !isFirst;
    }

    /// <summary>The start code of key frames confirms that the bytes are stored as they are, neither laced nor compressed.</summary>
    private static bool IsShownFrame(ReadOnlySpan<byte> block, bool isKey) =>
        block is [>= 0x80, _, _, var flags, var tag, ..]
        && (flags & LacingFlags) == 0
        && (tag & (IsShown | IsInterFrame)) == (isKey ? IsShown : IsShown | IsInterFrame)
        && (!isKey || block is [.., 0x9D, 0x01, 0x2A]);
}
