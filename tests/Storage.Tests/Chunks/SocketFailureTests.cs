using System.Net;
using System.Net.Sockets;
using Storage.Protocol.Chunks;

namespace Storage.Tests.Chunks;

public sealed class SocketFailureTests
{
    /// <summary>The reset arrives between the connect and the handler's look at the remote address, which is otherwise a race.</summary>
    [Fact]
    public async Task A_connection_that_is_reset_as_soon_as_it_is_made_is_a_failed_request()
    {
        using TcpListener dying = new(IPAddress.Loopback, 0);
        dying.Start();
        var handler = (DelegatingHandler)MetadataClient.Connections();
        using HttpClient http = new(handler);
        ((SocketsHttpHandler)handler.InnerHandler!).ConnectCallback = async (context, ct) =>
        {
            Socket socket = new(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(context.DnsEndPoint, ct);
            NetworkStream stream = new(socket, ownsSocket: true);
            (await dying.AcceptSocketAsync(ct)).Close(timeout: 0);
            socket.Poll(TimeSpan.FromSeconds(30), SelectMode.SelectRead);
            return stream;
        };

        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync($"http://{dying.LocalEndpoint}/", Ct));

        Assert.Equal(SocketError.NotConnected, Assert.IsType<SocketException>(failure.InnerException).SocketErrorCode);
    }
}
