using System.Buffers.Binary;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.Flv;

/// <summary>A broadcaster's message, as in RTMP and FLV (Adobe, FLV specification 10.1, annex E).</summary>
/// <param name="Milliseconds">Timestamp. It wraps around after 49 days.</param>
internal readonly record struct FlvTag(byte Type, uint Milliseconds, byte[] Body)
{
    public const byte Sound = 8;
    public const byte Picture = 9;
    public const byte Metadata = 18;

    /// <returns>The message, or <see langword="null"/> if it is irrelevant or invalid.</returns>
    public TimedMessage? ToMessage() =>
        FlvMessages.Read(this) is { } message ? new(message, Milliseconds * TrackClock.Second / 1000, Body.Length) : null;
}

/// <summary>Reads the tags of an FLV stream. A tag has at most 16 MiB, and so does the buffer.</summary>
/// <param name="hasHeader">False if the bytes begin with a tag.</param>
internal sealed class FlvReader(bool hasHeader = true) : IInputReader
{
    private const int FileHeaderBytes = 9;
    private const int TagHeaderBytes = 11;

    /// <summary>Follows the file header and each tag, and has the length of what came before.</summary>
    private const int TrailerBytes = 4;

    private readonly InputBuffer _buffer = new();
    private bool _isOpen = !hasHeader;

    public void Add(ReadOnlySpan<byte> bytes) => _buffer.Add(bytes);

    public TimedMessage? Next()
    {
        while (NextTag() is { } tag)
        {
            if (tag.ToMessage() is { } message)
            {
                return message;
            }
        }

        return null;
    }

    /// <returns>The next complete tag, or <see langword="null"/> if more bytes are needed.</returns>
    /// <exception cref="InvalidDataException">The input is not FLV.</exception>
    public FlvTag? NextTag()
    {
        var waiting = _buffer.Waiting;
        if (!_isOpen)
        {
            if (waiting.Length < FileHeaderBytes + TrailerBytes)
            {
                return null;
            }

            if (!waiting.StartsWith("FLV"u8))
            {
                throw new InvalidDataException("The input is not an FLV stream.");
            }

            _isOpen = true;
            _buffer.Skip(FileHeaderBytes + TrailerBytes);
            waiting = _buffer.Waiting;
        }

        var length = waiting.Length < TagHeaderBytes ? int.MaxValue / 2 : BinaryPrimitives.ReadInt32BigEndian(waiting) & 0xFFFFFF;
        if (waiting.Length < TagHeaderBytes + length + TrailerBytes)
        {
            return null;
        }

        var milliseconds = (uint)((waiting[7] << 24) | (waiting[4] << 16) | (waiting[5] << 8) | waiting[6]);
        FlvTag tag = new((byte)(waiting[0] & 0x1F), milliseconds, waiting.Slice(TagHeaderBytes, length).ToArray());
        _buffer.Skip(TagHeaderBytes + length + TrailerBytes);
        return tag;
    }
}
