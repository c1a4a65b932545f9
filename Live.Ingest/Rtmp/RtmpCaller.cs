using System.IO.Pipelines;
using System.Net.Sockets;

namespace Live.Ingest.Rtmp;

/// <summary>A server's error status. The message has only its code, because a description can repeat the key.</summary>
internal sealed class RtmpRefusedException(string code)
    : IOException(
        code.Length < 64 && code.StartsWith("Net", StringComparison.Ordinal) && code.All(c => char.IsAsciiLetter(c) || c == '.')
            ? $"The server refused the stream ({code})."
            : "The server refused the stream."
    );

/// <summary>The client's side of a connection that publishes or plays one stream. One task can read while others write.</summary>
/// <param name="server">Is closed with this object.</param>
internal sealed class RtmpCaller(Stream server, int maxMessageBytes = RtmpCommand.MaxBytes) : IDisposable
{
    private static readonly TimeSpan _writeTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan _closeTimeout = TimeSpan.FromSeconds(1);

    private readonly PipeReader _input = PipeReader.Create(server, new(bufferSize: 32 << 10, leaveOpen: true));
    private readonly RtmpReader _reader = new(maxMessageBytes);
    private readonly SemaphoreSlim _writing = new(1);
    private double _transaction;
    private uint _streamId;
    private long _receivedBytes;
    private long _acknowledgedBytes;
    private long _windowBytes = long.MaxValue;

    /// <summary>Whether an exception is the network's or the server's fault, or a timeout.</summary>
    public static bool IsFailure(Exception exception) =>
        exception is IOException or SocketException or InvalidDataException or OperationCanceledException;

    /// <param name="url">The server and the application.</param>
    public async Task PublishAsync(Uri url, string name, CancellationToken ct)
    {
        await ConnectAsync(url, ct);
        await CallAsync("releaseStream", [null, name], ct);
        await CallAsync("FCPublish", [null, name], ct);
        await OpenAsync("publish", [null, name, "live"], "NetStream.Publish.Start", ct);
    }

    public async Task PlayAsync(Uri url, string name, CancellationToken ct)
    {
        await ConnectAsync(url, ct);
        await OpenAsync("play", [null, name], "NetStream.Play.Start", ct);
    }

    /// <summary>Sends the tags of a published stream and ends it. Fails as soon as the server refuses or disconnects.</summary>
    public async Task SendAllAsync(IAsyncEnumerable<RtmpMessage> tags, CancellationToken ct)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var (listening, sending) = (ListenAsync(), SendAsync());
        try
        {
            await await Task.WhenAny(sending, listening);
            ending.CancelAfter(_closeTimeout); // closing sooner could reset the connection and discard the last frames
            await listening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            await Task.WhenAll(ending.CancelAsync(), listening, sending).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task ListenAsync()
        {
            for (var count = 1L; ; count++)
            {
                await ReadAsync(ending.Token);
                if (count % 16 == 0)
                {
                    // A publisher gets only acknowledgements and pings. A server that sends more must not occupy a core.
                    await Task.Delay(TimeSpan.FromMilliseconds(1), TimeProvider.System, ending.Token);
                }
            }
        }

        async Task SendAsync()
        {
            await foreach (var tag in tags.WithCancellation(ending.Token))
            {
                await WriteAsync(tag with { StreamId = _streamId }, ending.Token);
            }

            await WriteAsync(new(RtmpType.Command, 0, 0, AmfWriter.Write("deleteStream", 0.0, null, (double)_streamId)), ending.Token);
        }
    }

    /// <summary>Returns the next message, after any response that the protocol requires.</summary>
    /// <exception cref="RtmpRefusedException">It is an error status.</exception>
    public async Task<RtmpMessage> ReadAsync(CancellationToken ct)
    {
        var message = await ReceiveAsync(ct);
        if (message.Type == RtmpType.WindowSize)
        {
            _windowBytes = Math.Max(message.ReadNumber(), RtmpWriter.ChunkBytes);
        }
        else if (message is { Type: RtmpType.UserControl, Body.Span: [0, ServerMessages.PingRequest, _, _, _, _] })
        {
            await WriteAsync(ServerMessages.Pong(message), ct);
        }
        else if (Reply.Of(message) is { Name: "onStatus" } status && status.Field("level") == "error")
        {
            throw new RtmpRefusedException(status.Field("code"));
        }

        return message;
    }

    public void Dispose()
    {
        _input.Complete();
        server.Dispose();
        _writing.Dispose();
    }

    private async Task ConnectAsync(Uri url, CancellationToken ct)
    {
        await RtmpHandshake.OfferAsync(server, ct);
        Dictionary<string, object?> client = new()
        {
            ["app"] = url.PathAndQuery.Trim('/'),
            ["type"] = "nonprivate",
            ["flashVer"] = "FMLE/3.0 (compatible; VideoPlatform)",
            ["tcUrl"] = url.AbsoluteUri.TrimEnd('/'),
            ["fourCcList"] = new List<object?> { "avc1", "hvc1", "av01", "mp4a", ".mp3", "Opus" },
        };
        await WriteAsync(ServerMessages.ChunkSize, ct);
        await CallAsync("connect", [client], ct);
        await ExpectAsync(null, ct);
    }

    private async Task OpenAsync(string command, object?[] arguments, string code, CancellationToken ct)
    {
        await CallAsync("createStream", [null], ct);
        _streamId = await ExpectAsync(null, ct) is double id ? (uint)id : throw new InvalidDataException("The server created no stream.");
        await CallAsync(command, arguments, ct);
        await ExpectAsync(code, ct);
    }

    private Task CallAsync(string command, object?[] arguments, CancellationToken ct) =>
        WriteAsync(new(RtmpType.Command, _streamId, 0, AmfWriter.Write([command, ++_transaction, .. arguments])), ct);

    /// <summary>Waits for the last call's result, or for a status. Errors of earlier calls do not count: those are optional.</summary>
    private async Task<object?> ExpectAsync(string? code, CancellationToken ct)
    {
        const int MaxMessages = 100;
        for (var count = 0; count < MaxMessages; count++)
        {
            switch (Reply.Of(await ReadAsync(ct)))
            {
                case { Name: "_error" } error when error.Transaction == _transaction:
                    throw new RtmpRefusedException(error.Field("code"));
                case { Name: "_result" } result when code is null && result.Transaction == _transaction:
                    return result.Value;
                case { Name: "onStatus" } status when status.Field("code") == code:
                    return status.Value;
            }
        }

        throw new InvalidDataException($"The server sent {MaxMessages} messages, but no response.");
    }

    private async Task<RtmpMessage> ReceiveAsync(CancellationToken ct)
    {
        while (true)
        {
            var read = await _input.ReadAsync(ct);
            var rest = read.Buffer;
            var message = _reader.Read(ref rest);
            _receivedBytes += read.Buffer.Length - rest.Length;
            _input.AdvanceTo(rest.Start, message is null ? rest.End : rest.Start);
            if (_receivedBytes - _acknowledgedBytes >= _windowBytes)
            {
                _acknowledgedBytes = _receivedBytes;
                await WriteAsync(ServerMessages.Acknowledgement((uint)_receivedBytes), ct);
            }

            if (message is not null || read.IsCompleted)
            {
                return message ?? throw new EndOfStreamException("The server closed the connection.");
            }
        }
    }

    private async Task WriteAsync(RtmpMessage message, CancellationToken ct)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
        timeout.CancelAfter(_writeTimeout);
        ArrayBufferWriter<byte> chunks = new(message.Body.Length + (message.Body.Length / 512) + 16);
        RtmpWriter.Write(chunks, message);
        await _writing.WaitAsync(timeout.Token);
        try
        {
            await server.WriteAsync(chunks.WrittenMemory, timeout.Token);
        }
        finally
        {
            _writing.Release();
        }
    }

    private sealed record Reply(string? Name, double? Transaction, object? Value)
    {
        public static Reply? Of(RtmpMessage message)
        {
            if (message.Type != RtmpType.Command)
            {
                return null;
            }

            AmfReader values = new(message.Body.Span);
            var (name, transaction, _, value) = (values.Read(), values.Read(), values.Read(), values.Read());
            return new(name as string, transaction as double?, value);
        }

        public string Field(string name) => (Value as Dictionary<string, object?>)?.GetValueOrDefault(name) as string ?? "";
    }
}
