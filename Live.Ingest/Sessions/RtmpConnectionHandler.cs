using System.Net.Sockets;
using Live.Ingest.Relay;
using Live.Ingest.Restreaming;
using Live.Ingest.Rtmp;
using Live.Ingest.Spooling;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Live.Ingest.Sessions;

/// <summary>Runs a session on each connection, up to the connection limit, and closes the connection however the session ends.</summary>
internal sealed partial class RtmpConnectionHandler(
    StreamRelay relay,
    LiveApiCallbacks api,
    Restreamer restreamer,
    Spool spool,
    IOptions<IngestOptions> options,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<RtmpConnectionHandler> logger
) : ConnectionHandler
{
    /// <summary>Time for the last messages, such as the reason for a refusal.</summary>
    private static readonly TimeSpan _closeTimeout = TimeSpan.FromSeconds(3);

    private int _connections;
    private long _lastWarningMinute;

    /// <summary>Precedes TLS, so that handshakes count too.</summary>
    public async Task LimitAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        try
        {
            // Kestrel's own limit would also refuse health checks.
            if (Interlocked.Increment(ref _connections) <= options.Value.MaxConnections)
            {
                await next(connection);
                return;
            }

            var minute = time.GetUtcNow().Ticks / TimeSpan.TicksPerMinute;
            if (Interlocked.Exchange(ref _lastWarningMinute, minute) != minute)
            {
                Log.Full(logger, options.Value.MaxConnections);
            }
        }
        finally
        {
            Interlocked.Decrement(ref _connections);
        }
    }

    public override async Task OnConnectedAsync(ConnectionContext connection)
    {
        string? fault = null;
        RtmpWriter writer = new(RtmpCommand.MaxBytes)
        {
            Overflowed = () =>
            {
                fault = "The client reads too slowly, and its backlog is full.";
                connection.Abort();
            },
            Replaced = () =>
            {
                fault = "It had stopped sending, and its broadcaster has connected again.";
                connection.Abort();
            },
        };
        using SessionDeadline deadline = new(writer, options.Value, time);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(deadline.Expired, lifetime.ApplicationStopping);
        RtmpSession session = new(connection, writer, deadline, relay, api, restreamer, spool, options.Value);
        var writing = writer.RunAsync(connection.Transport.Output, connection.ConnectionClosed);
        var checking = CheckAsync();
        try
        {
            KeepAlive(connection.Features.Get<IConnectionSocketFeature>()!.Socket);
            await session.RunAsync(ending.Token);
        }
        catch (InvalidDataException invalid)
        {
            fault = invalid.Message;
        }
        catch (OperationCanceledException) when (deadline.Expired.IsCancellationRequested)
        {
            fault = $"Timeout while waiting for {deadline.Expected}.";
        }
        catch (Exception exception)
            when (exception is IOException or SocketException or ObjectDisposedException or OperationCanceledException)
        {
            // The connection was closed, or the server is stopping.
        }
        finally
        {
            if (fault is not null)
            {
                // Clients without a key must not be able to fill the log.
                var level = session.StreamName is null ? LogLevel.Debug : LogLevel.Warning;
                Log.Disconnected(logger, level, connection.RemoteEndPoint?.ToString(), session.StreamName, fault);
            }

            await Task.WhenAll(session.LeaveAsync(), CloseAsync(connection, writer, writing), ending.CancelAsync());
            await checking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task CheckAsync()
        {
            do
            {
                await Task.Delay(TimeSpan.FromSeconds(options.Value.CheckSeconds), time, ending.Token);
            } while (!await session.HasLostStreamAsync(ending.Token));

            fault = "The stream has failed or was ended, or its key was replaced.";
            connection.Abort();
        }
    }

    /// <summary>Sends what is left. Kestrel would wait forever for a client that does not read it.</summary>
    private async Task CloseAsync(ConnectionContext connection, RtmpWriter writer, Task writing)
    {
        var closedOrLate = Task.Delay(_closeTimeout, time, connection.ConnectionClosed);
        writer.Complete();
        if (await Task.WhenAny(writing, closedOrLate) == writing)
        {
            await connection.Transport.Output.CompleteAsync();
            await closedOrLate.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        connection.Abort();
        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Finds a lost network within 45 s, even if the timeouts are set higher.</summary>
    private static void KeepAlive(Socket socket)
    {
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 30);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 5);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 3);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Connections are refused, because {MaxConnections} are open (Ingest:MaxConnections)")]
        public static partial void Full(ILogger logger, int maxConnections);

        [LoggerMessage("Disconnected {Client} from stream {StreamId}. {Reason}")]
        public static partial void Disconnected(ILogger logger, LogLevel level, string? client, string? streamId, string reason);
    }
}
