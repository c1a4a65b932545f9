using System.Net.Sockets;
using Microsoft.AspNetCore.Http;
using VideoPlatform.Web.Api;

namespace Web.Tests;

public sealed class PlatformApiTests
{
    /// <summary>Pages and actions recognize an outage by this exception.</summary>
    [Fact]
    public async Task A_bare_failure_of_a_socket_is_a_failed_request()
    {
        using HttpClient http = new(new Reset());
        PlatformApi api = new(http, new HttpContextAccessor());

        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => api.GetAsync<object>("/api/v1/videos"));

        Assert.Equal(StatusCodes.Status503ServiceUnavailable, PlatformApi.StatusOf(failure));
    }

    private sealed class Reset : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            throw new SocketException((int)SocketError.NotConnected);
    }
}
