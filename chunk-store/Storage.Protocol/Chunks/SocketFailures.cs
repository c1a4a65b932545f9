using System.Net.Sockets;

namespace Storage.Protocol.Chunks;

/// <summary>
/// Reports every failed connection as an <see cref="HttpRequestException"/>. <see cref="SocketsHttpHandler"/> lets a
/// <see cref="SocketException"/> through if the server resets a connection right after it was made, as a dying process does.
/// </summary>
internal sealed class SocketFailures(SocketsHttpHandler sockets) : DelegatingHandler(sockets)
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (SocketException exception)
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, exception.Message, exception);
        }
    }
}
