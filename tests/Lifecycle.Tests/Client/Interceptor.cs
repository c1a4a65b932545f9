namespace Lifecycle.Tests.Client;

/// <summary>Stands between a client and its server. The function gets each request, and a way to pass it on.</summary>
internal sealed class Interceptor(Func<HttpRequestMessage, Func<Task<HttpResponseMessage>>, Task<HttpResponseMessage>> handle)
    : DelegatingHandler(new SocketsHttpHandler())
{
    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
        handle(request, () => base.SendAsync(request, cancellationToken));
}
