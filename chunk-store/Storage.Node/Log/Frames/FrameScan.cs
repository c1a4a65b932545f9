using System.Runtime.InteropServices;
using Storage.Node.Log.Files;

namespace Storage.Node.Log.Frames;

/// <summary>Bytes between frames that belong to no frame.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Gap(long From, long To);

/// <summary>
/// Reads a superblock's headers in order, without the payloads. Where no frame begins, it searches for the next one, so that damage does
/// not hide later frames.
/// </summary>
public sealed class FrameScan
{
    /// <summary>Bytes to read ahead among small frames. After a large one, only the next header is needed.</summary>
    private const int WideBytes = 64 << 10;
    private const int NarrowBytes = 4 << 10;

    private readonly ILogFile _file;
    private readonly long _length;
    private readonly byte[] _window = new byte[WideBytes];
    private long _windowAt;
    private int _windowBytes;

    private FrameScan(ILogFile file, SuperblockIdentity identity, long limit)
    {
        (_file, _length) = (file, Math.Min(file.Length, limit));
        Identity = identity;
    }

    /// <summary>Includes the salt that was found, if it was unknown.</summary>
    public SuperblockIdentity Identity { get; private set; }

    public List<Frame> Frames { get; } = [];

    /// <summary>Each is followed by a frame.</summary>
    public List<Gap> Gaps { get; } = [];

    /// <summary>The end of the last frame.</summary>
    public long End { get; private set; }

    /// <summary>Below this offset, all had been through an fsync when the last frame was written.</summary>
    public long DurableBefore => Frames.Count == 0 ? 0 : Frames.Max(frame => frame.DurableBefore);

    /// <param name="identity">Its salt is 0 if unknown.</param>
    /// <param name="from">The offset of a frame, or the end of the file.</param>
    /// <param name="limit">The offset at which to stop.</param>
    public static FrameScan Run(ILogFile file, SuperblockIdentity identity, long from, long limit)
    {
        FrameScan scan = new(file, identity, limit) { End = from };
        while (scan.Next(scan.End) is { } frame)
        {
            if (frame.Offset > scan.End)
            {
                scan.Gaps.Add(new(scan.End, frame.Offset));
            }

            scan.Frames.Add(frame);
            scan.End = frame.End;
        }

        return scan;
    }

    private Frame? Next(long offset)
    {
        var ahead = Frames is [.., { Length: > WideBytes }] ? NarrowBytes : WideBytes;
        if (At(offset, ahead) is { } adjoining)
        {
            return adjoining;
        }

        for (var at = offset + 1; at + Frame.HeaderBytes <= _length; )
        {
            var window = Window(at, Frame.Magic.Length, WideBytes);
            var found = window.IndexOf(Frame.Magic);
            if (found >= 0 && At(at + found, WideBytes) is { } frame)
            {
                return frame;
            }

            // The magic can span two windows.
            at += found >= 0 ? found + 1 : window.Length - Frame.Magic.Length + 1;
        }

        return null;
    }

    private Frame? At(long offset, int ahead)
    {
        if (offset + Frame.HeaderBytes > _length)
        {
            return null;
        }

        var header = Window(offset, Frame.HeaderBytes, ahead);
        var frame = Frame.Read(header, offset, Identity);
        if (frame is null || frame.End > _length)
        {
            return null;
        }

        Identity = Identity with { Salt = Frame.SaltOf(header) };
        return frame;
    }

    /// <summary>Returns at least <paramref name="least"/> bytes from <paramref name="offset"/>. The file must have them.</summary>
    private ReadOnlySpan<byte> Window(long offset, int least, int ahead)
    {
        if (offset < _windowAt || offset + least > _windowAt + _windowBytes)
        {
            _windowBytes = _file.Read(_window.AsSpan(0, ahead), offset);
            _windowAt = offset;
        }

        return _window.AsSpan(0, _windowBytes)[(int)(offset - _windowAt)..];
    }
}
