using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Testing;

/// <summary>
/// A proxy in front of a real server. A test can cut it: the server is then unavailable to the clients of this proxy, not to other tests.
/// </summary>
public sealed class TcpProxy : IAsyncDisposable
{
    private readonly string _host;
    private volatile int _port;
    private readonly X509Certificate2? _certificate;
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentDictionary<Socket, bool> _open = new();
    private readonly CancellationTokenSource _disposed = new();
    private readonly Task _accepting;
    private volatile bool _isCut;
    private volatile bool _isBroken;
    private volatile Task? _hold;
    private int _held;
    private long _responseBytes;

    /// <param name="certificate">Adds TLS to the server.</param>
    public TcpProxy(string host, int port, X509Certificate2? certificate = null)
    {
        (_host, _port, _certificate) = (host, port, certificate);
        _listener.Start();
        _accepting = AcceptAsync();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>All that the server has sent.</summary>
    public long ResponseBytes => Volatile.Read(ref _responseBytes);

    /// <summary>The number of answers that were held back.</summary>
    public int Held => Volatile.Read(ref _held);

    /// <summary>Resets all connections, and each new one until <see cref="Mend"/>.</summary>
    public void Cut()
    {
        _isCut = true;
        ResetAll();
    }

    public bool IsCut => _isCut;

    public void Mend() => _isCut = false;

    /// <summary>Sends new connections to another server, as a name that has moved.</summary>
    public void MoveTo(int port) => _port = port;

    public async Task CutForAsync(TimeSpan time)
    {
        Cut();
        await Task.Delay(time, TimeProvider.System);
        Mend();
    }

    /// <summary>Resets all connections, and each new one after its first bytes, like a server that keeps crashing.</summary>
    public void Break()
    {
        _isBroken = true;
        ResetAll();
    }

    /// <summary>Holds back the server's answers until <paramref name="release"/> completes.</summary>
    public void Hold(Task release) => _hold = release;

    public async ValueTask DisposeAsync()
    {
        await _disposed.CancelAsync();
        Cut();
        await _accepting;
        _listener.Dispose();
        _disposed.Dispose();
    }

    private async Task AcceptAsync()
    {
        List<Task> running = [];
        try
        {
            while (true)
            {
                running.Add(ServeAsync(await _listener.AcceptSocketAsync(_disposed.Token)));
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(running);
        }
    }

    private async Task ServeAsync(Socket client)
    {
        using TcpClient server = new();
        try
        {
            _open[client] = true;
            if (_isCut)
            {
                Close(client, isReset: true);
                return;
            }

            if (_isBroken)
            {
                _ = await client.ReceiveAsync(new byte[16 * 1024], _disposed.Token);
                return;
            }

            await server.ConnectAsync(_host, _port, _disposed.Token);
            Stream near = new NetworkStream(client);
            if (_certificate is not null)
            {
                SslStream tls = new(near);
                await tls.AuthenticateAsServerAsync(
                    new SslServerAuthenticationOptions { ServerCertificate = _certificate },
                    _disposed.Token
                );
                near = tls;
            }

            using var ended = CancellationTokenSource.CreateLinkedTokenSource(_disposed.Token);
            await Task.WhenAny(near.CopyToAsync(server.GetStream(), ended.Token), AnswerAsync(server.GetStream(), near, ended.Token));
            await ended.CancelAsync();
        }
        catch (Exception exception)
            when (exception
                    is IOException
                        or SocketException
                        or OperationCanceledException
                        or ObjectDisposedException
                        or AuthenticationException
                        or InvalidOperationException
            )
        {
            // One side closed the connection, or it was cut.
        }
        finally
        {
            _open.TryRemove(client, out _);
            Close(client, isReset: false);
        }
    }

    private async Task AnswerAsync(Stream server, Stream client, CancellationToken ct)
    {
        var buffer = new byte[64 * 1024];
        while (await server.ReadAsync(buffer, ct) is > 0 and var count)
        {
            if (_hold is { IsCompleted: false } hold)
            {
                Interlocked.Increment(ref _held);
                await hold.WaitAsync(ct);
            }

            Interlocked.Add(ref _responseBytes, count);
            await client.WriteAsync(buffer.AsMemory(0, count), ct);
        }
    }

    private void ResetAll()
    {
        foreach (var client in _open.Keys)
        {
            Close(client, isReset: true);
        }
    }

    /// <summary>Takes no TcpClient, whose properties throw NullReferenceException once another thread has disposed of it.</summary>
    private static void Close(Socket client, bool isReset)
    {
        try
        {
            client.LingerState = new(isReset, seconds: 0);
            client.Shutdown(SocketShutdown.Both);
        }
        catch (Exception exception) when (exception is ObjectDisposedException or SocketException)
        {
            // The connection is already closed.
        }

        client.Dispose();
    }
}
