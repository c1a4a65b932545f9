using System.IO.Pipelines;
using System.Threading.Channels;

namespace Live.Ingest.Rtmp;

/// <summary>Queues the messages for one client and writes them as chunks (5.3). A sender never waits for the client.</summary>
internal sealed class RtmpWriter(long maxBacklogBytes)
{
    /// <summary>Must be announced before the first message of more than 128 bytes.</summary>
    public const int ChunkBytes = 4096;

    /// <summary>Memory that a queued message takes besides its body. It bounds a backlog of empty messages.</summary>
    private const int EntryBytes = 64;

    private readonly Channel<RtmpMessage> _backlog = Channel.CreateUnbounded<RtmpMessage>(new() { SingleReader = true });
    private long _backlogBytes;

    public long MaxBacklogBytes { get; set; } = maxBacklogBytes;

    /// <summary>Called once, if the backlog exceeds its limit. Nothing is queued afterwards, so the client never sees a gap.</summary>
    public required Action Overflowed { get; init; }

    /// <summary>Called if another publisher takes over the client's stream.</summary>
    public Action? Replaced { get; init; }

    /// <summary>Called when the connection has taken audio or video.</summary>
    public Action? WroteMedia { get; set; }

    public static long SizeOf(RtmpMessage message) => EntryBytes + message.Body.Length;

    public void Send(params ReadOnlySpan<RtmpMessage> messages)
    {
        foreach (var message in messages)
        {
            if (Interlocked.Add(ref _backlogBytes, SizeOf(message)) <= MaxBacklogBytes)
            {
                _backlog.Writer.TryWrite(message);
            }
            else if (_backlog.Writer.TryComplete())
            {
                Overflowed();
            }
        }
    }

    /// <summary>Lets <see cref="RunAsync"/> end when the backlog has been written.</summary>
    public void Complete() => _backlog.Writer.TryComplete();

    public async Task RunAsync(PipeWriter output, CancellationToken ct)
    {
        await foreach (var message in _backlog.Reader.ReadAllAsync(ct))
        {
            Write(output, message);
            if ((await output.FlushAsync(ct)).IsCompleted)
            {
                break;
            }

            Interlocked.Add(ref _backlogBytes, -SizeOf(message));
            if (message.Type is RtmpType.Audio or RtmpType.Video)
            {
                WroteMedia?.Invoke();
            }
        }
    }

    /// <summary>Gives every message a full header, because a delta cannot express a timestamp that steps back.</summary>
    public static void Write(IBufferWriter<byte> output, RtmpMessage message)
    {
        Span<byte> header = stackalloc byte[message.Timestamp < UInt24.MaxValue ? 12 : 16];
        var extendedTime = header[12..];
        header[0] = ChunkStreamOf(message.Type);
        UInt24.Write(header[1..], Math.Min(message.Timestamp, UInt24.MaxValue));
        UInt24.Write(header[4..], (uint)message.Body.Length);
        header[7] = (byte)message.Type;
        BinaryPrimitives.WriteUInt32LittleEndian(header[8..], message.StreamId);
        BinaryPrimitives.TryWriteUInt32BigEndian(extendedTime, message.Timestamp);
        output.Write(header);

        var rest = message.Body.Span;
        for (; rest.Length > ChunkBytes; rest = rest[ChunkBytes..])
        {
            output.Write(rest[..ChunkBytes]);
            output.Write([(byte)(0xC0 | header[0])]);
            output.Write(extendedTime);
        }

        output.Write(rest);
    }

    private static byte ChunkStreamOf(RtmpType type) =>
        type switch
        {
            <= RtmpType.PeerBandwidth => 2, // reserved for control messages
            RtmpType.Command => 3,
            _ => 4,
        };
}
