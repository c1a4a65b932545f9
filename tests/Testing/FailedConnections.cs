using System.Net.Sockets;

namespace Testing;

/// <summary>
/// Reports a connection that is never accepted, or is reset immediately, like a refused one. All three occur when a test kills a server.
/// </summary>
public sealed class FailedConnections : DelegatingHandler
{
    public static FailedConnections Of(SocketsHttpHandler sockets) => new() { InnerHandler = sockets };

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException { InnerException: TimeoutException })
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, failure.GetBaseException().Message, failure);
        }
    }
}
