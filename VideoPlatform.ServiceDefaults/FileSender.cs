using System.IO.Pipelines;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using VideoPlatform.Portability;

namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// A connection's output that can also send a part of a file by sendfile, which Kestrel never uses (ADR 35). Kestrel counts these bytes as
/// if they had been written, so it keeps the connection for the next request.
/// </summary>
public sealed class FileSender(ConnectionContext connection, PipeWriter output, Socket socket) : PipeWriter
{
    private const int TcpCork = 3; // TCP_CORK

    private SendPacketsElement? _pending;

    public override bool CanGetUnflushedBytes => output.CanGetUnflushedBytes;

    public override long UnflushedBytes => output.UnflushedBytes;

    /// <summary>Gives every connection of the server a sender, on Linux.</summary>
    public static void AddTo(IServiceCollection services)
    {
        if (!HostSystem.IsLinux)
        {
            return;
        }

        // A flush then ends only when the socket has all its bytes, so that a file cannot overtake its headers.
        services.Configure<SocketTransportOptions>(transport => transport.MaxWriteBufferSize = 1);
        services.Configure<KestrelServerOptions>(kestrel => kestrel.ConfigureEndpointDefaults(endpoint => endpoint.Use(Insert)));
    }

    /// <returns><see langword="null"/> if the body must be encrypted or framed.</returns>
    public static FileSender? Of(HttpContext context) =>
        HttpProtocol.IsHttp11(context.Request.Protocol) && context.Features.Get<ITlsHandshakeFeature>() is null
            ? context.Features.Get<FileSender>()
            : null;

    /// <summary>Starts a response and sends a part of a file as its body. If that fails, the connection is aborted.</summary>
    /// <param name="file">Opened for asynchronous access.</param>
    public async Task SendAsync(HttpResponse response, FileStream file, long offset, int length, CancellationToken ct)
    {
        response.ContentLength = length;
        await TransportMemory.StartUncopiedAsync(response, ct);
        Cork(true);
        try
        {
            await response.BodyWriter.FlushAsync(ct);
            _ = response.BodyWriter.GetMemory(); // Kestrel refuses an Advance without it
            _pending = new(file, offset, length);
            response.BodyWriter.Advance(length);
            // Without the token: the caller closes the file afterwards. An aborted connection ends the wait.
            await response.BodyWriter.FlushAsync(CancellationToken.None);
        }
        finally
        {
            _pending = null;
            Cork(false);
        }
    }

    public override void Advance(int bytes) => output.Advance(_pending is null ? bytes : 0);

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
        _pending is { } part ? SendPartAsync(part) : output.FlushAsync(cancellationToken);

    public override Memory<byte> GetMemory(int sizeHint = 0) => output.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => output.GetSpan(sizeHint);

    public override void CancelPendingFlush() => output.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => output.Complete(exception);

    private static ConnectionDelegate Insert(ConnectionDelegate next) =>
        connection =>
        {
            if (connection.Features.Get<IConnectionSocketFeature>() is { Socket: var socket })
            {
                FileSender sender = new(connection, connection.Transport.Output, socket);
                connection.Transport = new Transport(connection.Transport.Input, sender);
                connection.Features.Set(sender);
            }

            return next(connection);
        };

    /// <summary>A corked socket sends only full packets, as with nginx's tcp_nopush. That raises the rate by a fifth.</summary>
    private void Cork(bool isOn)
    {
        try
        {
            socket.SetRawSocketOption((int)SocketOptionLevel.Tcp, TcpCork, BitConverter.GetBytes(isOn ? 1 : 0));
        }
        catch (Exception exception) when (exception is ObjectDisposedException or SocketException)
        {
            // The connection has ended, or is not TCP.
        }
    }

    private async ValueTask<FlushResult> SendPartAsync(SendPacketsElement part)
    {
        TaskCompletionSource ended = new();
        using SocketAsyncEventArgs sending = new() { SendPacketsElements = [part] };
        sending.Completed += (_, _) => ended.SetResult();
        var isSent = false;
        try
        {
            if (socket.SendPacketsAsync(sending))
            {
                await ended.Task;
            }

            isSent = sending.SocketError == SocketError.Success && sending.BytesTransferred == part.Count;
        }
        catch (Exception exception) when (exception is ObjectDisposedException or NotSupportedException or ArgumentException)
        {
            // The socket is closed or disconnected, or the file has been truncated.
        }

        if (!isSent)
        {
            connection.Abort();
        }

        return new(isCanceled: false, isCompleted: !isSent);
    }

    private sealed record Transport(PipeReader Input, PipeWriter Output) : IDuplexPipe;
}
