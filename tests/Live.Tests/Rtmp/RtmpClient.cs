using System.Buffers;
using System.Net;
using System.Net.Sockets;
using Live.Ingest.Rtmp;

namespace Live.Tests.Rtmp;

/// <summary>A client that sends exactly what a test says, and reads only when asked to.</summary>
internal sealed class RtmpClient : IDisposable
{
    private readonly TcpClient _tcp = new(AddressFamily.InterNetwork) { NoDelay = true };
    private readonly RtmpReader _reader = new(16 << 20);
    private readonly byte[] _buffer = new byte[64 << 10];
    private NetworkStream _stream = null!;
    private ReadOnlySequence<byte> _unread = ReadOnlySequence<byte>.Empty;

    public Chunker Chunker { get; } = new();

    public static async Task<RtmpClient> OpenAsync(int port, bool shakesHands = true)
    {
        RtmpClient client = new();
        await client._tcp.ConnectAsync(IPAddress.Loopback, port, Ct);
        client._stream = client._tcp.GetStream();
        if (shakesHands)
        {
            var (hello, response) = (new byte[1537], new byte[3073]);
            hello[0] = 3;
            RunOrder.NewRandom().NextBytes(hello.AsSpan(9));
            await client.WriteAsync(hello);
            await client._stream.ReadExactlyAsync(response, Ct).AsTask().WaitAsync(IngestHost.Within, Ct);
            Assert.Equal(hello, (byte[])[response[0], .. response[1537..]]);
            await client.WriteAsync(response[1..1537]);
        }

        return client;
    }

    public Task WriteAsync(byte[] bytes) => _stream.WriteAsync(bytes, Ct).AsTask().WaitAsync(IngestHost.Within, Ct);

    public Task SendAsync(params RtmpMessage[] messages) => WriteAsync(Chunker.Join(messages));

    /// <summary>Reads up to the next status, which must have this code.</summary>
    /// <returns>The audio, video and data before it.</returns>
    public async Task<List<RtmpMessage>> ExpectAsync(string code)
    {
        List<RtmpMessage> tags = [];
        while (true)
        {
            var message = await NextAsync(RtmpType.Command, RtmpType.Audio, RtmpType.Video, RtmpType.Data);
            if (message.Type != RtmpType.Command)
            {
                tags.Add(message);
            }
            else if (ValuesOf(message)[3] is Dictionary<string, object?> status)
            {
                Assert.Equal(code, status["code"]);
                return tags;
            }
        }
    }

    /// <summary>Returns the description of the next status, which must have this code.</summary>
    public async Task<string> DescriptionAsync(string code)
    {
        while (true)
        {
            if (ValuesOf(await NextAsync(RtmpType.Command))[3] is Dictionary<string, object?> status)
            {
                Assert.Equal(code, status["code"]);
                return $"{status["description"]}";
            }
        }
    }

    /// <summary>Returns the tags of the next broadcast, when it has ended.</summary>
    public async Task<List<RtmpMessage>> BroadcastAsync()
    {
        Assert.Empty(await ExpectAsync("NetStream.Play.PublishNotify"));
        return await ExpectAsync("NetStream.Play.UnpublishNotify");
    }

    public async Task<RtmpMessage> NextAsync(params RtmpType[] types)
    {
        while (true)
        {
            while (_reader.Read(ref _unread) is { } message)
            {
                if (types.Contains(message.Type))
                {
                    return message;
                }
            }

            var count = await ReadAsync();
            Assert.True(count > 0, "The server has closed the connection.");
            _unread = new([.. _unread.ToArray(), .. _buffer.AsSpan(0, count)]);
        }
    }

    /// <summary>Returns when the server has handled everything sent so far.</summary>
    public async Task PingAsync()
    {
        await SendAsync(new RtmpMessage(RtmpType.UserControl, 0, 0, Messages.Hex("0006 01020304")));
        Assert.Equal(Messages.Hex("0007 01020304"), (await NextAsync(RtmpType.UserControl)).Body.ToArray());
    }

    /// <summary>Waits until the server has closed or reset the connection.</summary>
    public async Task ClosedAsync()
    {
        while (await ReadAsync() > 0) { }
    }

    public static object?[] ValuesOf(RtmpMessage command)
    {
        AmfReader values = new(command.Body.Span);
        return [values.Read(), values.Read(), values.Read(), values.Read()];
    }

    public void Dispose() => _tcp.Dispose();

    private async Task<int> ReadAsync()
    {
        try
        {
            return await _stream.ReadAsync(_buffer, Ct).AsTask().WaitAsync(IngestHost.Within, Ct);
        }
        catch (IOException)
        {
            return 0;
        }
    }
}
