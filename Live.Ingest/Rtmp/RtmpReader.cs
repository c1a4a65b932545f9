namespace Live.Ingest.Rtmp;

/// <summary>
/// Assembles messages from chunks (5.3). Chunks of several chunk streams can alternate, and a header leaves out what it shares with the
/// previous one of its chunk stream: format 0 has everything, 1 no message stream, 2 only a timestamp delta, and 3 nothing.
/// </summary>
internal sealed class RtmpReader(int maxMessageBytes)
{
    /// <summary>Encoders use about five. The protocol would allow 65,598.</summary>
    public const int MaxChunkStreams = 64;

    private const int MaxHeaderBytes = 3 + 11 + 4;

    private readonly Dictionary<int, ChunkStream> _streams = [];
    private int _chunkBytes = 128;
    private int _unfinishedBytes;

    /// <summary>The chunk stream whose chunk is being read, or <see langword="null"/> if a header comes next.</summary>
    private ChunkStream? _current;
    private int _chunkEnd;

    /// <summary>All unfinished messages together can have twice as much, so that audio can pass a large frame.</summary>
    public int MaxMessageBytes { get; set; } = maxMessageBytes;

    /// <summary>Consumes input up to the end of the next message. Applies "set chunk size" and "abort", and returns them too.</summary>
    /// <returns>The message, or <see langword="null"/> if more input is needed. At most a part of a header is then left.</returns>
    /// <exception cref="InvalidDataException">The input is malformed or exceeds a limit.</exception>
    public RtmpMessage? Read(ref ReadOnlySequence<byte> input)
    {
        while ((_current ??= ReadHeader(ref input)) is { } stream)
        {
            var count = (int)Math.Min(_chunkEnd - stream.Filled, input.Length);
            input.Slice(0, count).CopyTo(stream.Body.AsSpan(stream.Filled));
            input = input.Slice(count);
            stream.Filled += count;
            if (stream.Filled < _chunkEnd)
            {
                break;
            }

            _current = null;
            if (stream.Filled == stream.Length)
            {
                RtmpMessage message = new(stream.Type, stream.StreamId, stream.Timestamp, stream.Body);
                Release(stream);
                Apply(message);
                return message;
            }
        }

        return null;
    }

    private ChunkStream? ReadHeader(ref ReadOnlySequence<byte> input)
    {
        Span<byte> header = stackalloc byte[(int)Math.Min(MaxHeaderBytes, input.Length)];
        input.Slice(0, header.Length).CopyTo(header);
        if (header.IsEmpty)
        {
            return null;
        }

        var (format, id) = (header[0] >> 6, header[0] & 0x3F);
        var idBytes = id < 2 ? id + 2 : 1;
        ReadOnlySpan<int> fieldBytes = [11, 7, 3, 0];
        var length = idBytes + fieldBytes[format];
        if (header.Length < length)
        {
            return null;
        }

        var stream = StreamOf(id < 2 ? 64 + header[1] + (id == 1 ? header[2] << 8 : 0) : id);
        var fields = header[idBytes..length];
        var isExtended = format == 3 ? stream.HasExtendedTime(header[length..]) : UInt24.Read(fields) == UInt24.MaxValue;
        var end = length + (isExtended ? sizeof(uint) : 0);
        if (header.Length < end)
        {
            return null;
        }

        if (stream.Body is null)
        {
            stream.Begin(format, fields, header[length..end]);
            Allocate(stream);
        }
        else if (format != 3)
        {
            throw new InvalidDataException("A message begins before the previous one of its chunk stream has ended.");
        }

        input = input.Slice(end);
        _chunkEnd = stream.Filled + Math.Min(_chunkBytes, stream.Length - stream.Filled);
        return stream;
    }

    private ChunkStream StreamOf(int id) =>
        _streams.TryGetValue(id, out var stream) ? stream
        : _streams.Count < MaxChunkStreams ? _streams[id] = new()
        : throw new InvalidDataException($"The client uses more than {MaxChunkStreams} chunk streams.");

    private void Allocate(ChunkStream stream)
    {
        if (stream.Length > MaxMessageBytes)
        {
            throw new InvalidDataException($"A message has {stream.Length} bytes; the maximum is {MaxMessageBytes}.");
        }

        _unfinishedBytes += stream.Length;
        if (_unfinishedBytes > 2 * MaxMessageBytes)
        {
            throw new InvalidDataException($"Unfinished messages have {_unfinishedBytes} bytes; the maximum is {2 * MaxMessageBytes}.");
        }

        stream.Body = new byte[stream.Length];
    }

    private void Release(ChunkStream stream)
    {
        _unfinishedBytes -= stream.Body?.Length ?? 0;
        (stream.Body, stream.Filled) = (null, 0);
    }

    private void Apply(RtmpMessage message)
    {
        if (message.Type == RtmpType.SetChunkSize)
        {
            var size = (int)message.ReadNumber();
            _chunkBytes = size > 0 ? size : throw new InvalidDataException($"The chunk size is {size}; it must be positive.");
        }
        else if (message.Type == RtmpType.Abort && _streams.TryGetValue((int)message.ReadNumber(), out var aborted))
        {
            Release(aborted);
        }
    }

    /// <summary>A chunk stream's last header, and its unfinished message.</summary>
    private sealed class ChunkStream
    {
        /// <summary>The last header's timestamp or delta.</summary>
        private uint _time;
        private bool _isExtended;

        public RtmpType Type { get; private set; }
        public uint StreamId { get; private set; }
        public uint Timestamp { get; private set; }
        public int Length { get; private set; }
        public byte[]? Body { get; set; }
        public int Filled { get; set; }

        /// <summary>
        /// Decides whether an extended timestamp follows a header of format 3. ffmpeg repeats it in every chunk of a message, as specified,
        /// but librtmp does not. Within a message it therefore counts only if the bytes match.
        /// </summary>
        public bool HasExtendedTime(ReadOnlySpan<byte> following)
        {
            Span<byte> repeated = stackalloc byte[sizeof(uint)];
            BinaryPrimitives.WriteUInt32BigEndian(repeated, _time);
            return _isExtended && (Body is null || repeated.StartsWith(following[..Math.Min(sizeof(uint), following.Length)]));
        }

        public void Begin(int format, ReadOnlySpan<byte> fields, ReadOnlySpan<byte> extendedTime)
        {
            _isExtended = !extendedTime.IsEmpty;
            _time =
                _isExtended ? BinaryPrimitives.ReadUInt32BigEndian(extendedTime)
                : format < 3 ? UInt24.Read(fields)
                : _time;
            Timestamp = format == 0 ? _time : Timestamp + _time;
            if (format < 2)
            {
                (Length, Type) = ((int)UInt24.Read(fields[3..]), (RtmpType)fields[6]);
            }

            if (format == 0)
            {
                StreamId = BinaryPrimitives.ReadUInt32LittleEndian(fields[7..]);
            }
        }
    }
}
