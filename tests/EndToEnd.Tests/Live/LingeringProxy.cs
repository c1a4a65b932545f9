using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace EndToEnd.Tests.Live;

/// <summary>The network between an encoder and the ingest. When it changes, only the encoder learns that its connection ended.</summary>
internal sealed class LingeringProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<(TcpClient Encoder, TcpClient Ingest)> _connections = new();
    private readonly Uri _ingest;
    private readonly Task _accepting;
    private long _bytes;

    public LingeringProxy(Uri ingest)
    {
        _ingest = ingest;
        _listener.Start();
        _accepting = AcceptAsync();
    }

    public string Url => $"rtmp://{_listener.LocalEndpoint}{_ingest.PathAndQuery}";

    public int Connections => _connections.Count;

    public long BytesSinceChange => Interlocked.Read(ref _bytes);

    public void Change()
    {
        foreach (var (encoder, _) in _connections)
        {
            encoder.Dispose();
        }

        Interlocked.Exchange(ref _bytes, 0);
    }

    public async ValueTask DisposeAsync()
    {
        _listener.Dispose();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var (encoder, ingest) in _connections)
        {
            encoder.Dispose();
            ingest.Dispose();
        }
    }

    private async Task AcceptAsync()
    {
        while (true)
        {
            var encoder = await _listener.AcceptTcpClientAsync();
            TcpClient ingest = new();
            _connections.Enqueue((encoder, ingest));
            await ingest.ConnectAsync(_ingest.Host, _ingest.Port);
            _ = Task.WhenAll(CopyAsync(encoder.GetStream(), ingest.GetStream()), CopyAsync(ingest.GetStream(), encoder.GetStream()));
        }
    }

    private async Task CopyAsync(Stream from, Stream to)
    {
        var buffer = new byte[64 << 10];
        try
        {
            while (await from.ReadAsync(buffer) is > 0 and var count)
            {
                await to.WriteAsync(buffer.AsMemory(0, count));
                Interlocked.Add(ref _bytes, count);
            }
        }
        catch (Exception exception) when (exception is IOException or ObjectDisposedException)
        {
            // One side is closed, and the other is not told.
        }
    }
}
