using Microsoft.Win32.SafeHandles;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Finds out without decoding whether each packet of VP8 in WebM is a frame that is shown (RFC 6386, 9.1). Browsers record only those.
/// Slower encoders also write frames that are only referred to.
/// </summary>
internal sealed class Vp8Frames(string path) : IDisposable
{
    /// <summary>A block begins with a track number of one byte, a time of two, and flags.</summary>
    private const int BlockHeader = 4;

    private const int IsInterFrame = 0x01;
    private const int IsShown = 0x10;
    private const int LacingFlags = 0x06;

    private readonly SafeFileHandle _file = File.OpenHandle(path);
    private bool? _areShown;

    public bool AreAllShown => _areShown is true;

    /// <summary>Adds the next packet, with its size and position as ffprobe prints them.</summary>
    public void Add(string size, string position, bool isKey)
    {
        Span<byte> head = stackalloc byte[BlockHeader + 6];
        _areShown =
            (_areShown ?? isKey)
            && int.TryParse(size, out var bytes)
            && bytes >= head.Length - BlockHeader
            && long.TryParse(position, out var offset)
            && offset >= 0
            && RandomAccess.Read(_file, head, offset) == head.Length
            && IsShownFrame(head, isKey);
    }

    public void Dispose() => _file.Dispose();

    /// <summary>The start code of key frames confirms that the bytes are stored as they are, neither laced nor compressed.</summary>
    private static bool IsShownFrame(ReadOnlySpan<byte> block, bool isKey) =>
        block is [>= 0x80, _, _, var flags, var tag, ..]
        && (flags & LacingFlags) == 0
        && (tag & (IsShown | IsInterFrame)) == (isKey ? IsShown : IsShown | IsInterFrame)
        && (!isKey || block is [.., 0x9D, 0x01, 0x2A]);
}
