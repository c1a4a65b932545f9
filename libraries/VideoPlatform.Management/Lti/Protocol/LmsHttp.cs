using System.Net.Sockets;
using System.Text.Json.Nodes;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Sends every request to a learning platform, under the webhooks' address rules: no redirects, proxies or cookies.</summary>
internal sealed class LmsHttp(WebhookTargets targets) : IDisposable
{
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            ConnectCallback = targets.ConnectAsync,
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
            ActivityHeadersPropagator = null,
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
        }
    )
    {
        Timeout = TimeSpan.FromSeconds(10),
        MaxResponseContentBufferSize = 1 << 20,
        DefaultRequestHeaders = { { "User-Agent", "VideoPlatform-LTI/1.0" } },
    };

    /// <summary>Without a charset, because Moodle compares the whole header.</summary>
    public static StringContent Json(JsonObject body, string type) => new(body.ToJsonString()) { Headers = { ContentType = new(type) } };

    /// <param name="body">Null for a GET.</param>
    /// <exception cref="LtiException">The request has failed.</exception>
    public Task<byte[]> SendAsync(string url, string? bearer, HttpContent? body, CancellationToken ct) =>
        SendAsync(url, bearer, body, "application/json", ct);

    public async Task<byte[]> SendAsync(string url, string? bearer, HttpContent? body, string accept, CancellationToken ct)
    {
        LtiException.Require(bearer?.IsPrintableAscii() != false, "The learning platform's token is invalid.");
        using HttpRequestMessage request = new(body is null ? HttpMethod.Get : HttpMethod.Post, url) { Content = body };
        request.Headers.Accept.Add(new(accept));
        request.Headers.Authorization = string.IsNullOrEmpty(bearer) ? null : new("Bearer", bearer);
        try
        {
            using var response = await _http.SendAsync(request, ct);
            return response.IsSuccessStatusCode
                ? await response.Content.ReadAsByteArrayAsync(ct)
                : throw new LtiException($"The learning platform responded with {(int)response.StatusCode}.", isOutage: true)
                {
                    Status = (int)response.StatusCode,
                };
        }
        catch (Exception exception)
            when (exception is HttpRequestException or SocketException or TaskCanceledException && !ct.IsCancellationRequested)
        {
            var cause = exception switch
            {
                HttpRequestException failed => failed.HttpRequestError.ToString(),
                SocketException => nameof(HttpRequestError.ConnectionError),
                _ => "timeout",
            };
            throw new LtiException(
                exception.GetBaseException() is RefusedTargetException
                    ? "The learning platform's address is not public. Add its host to webhooks:allowedHosts."
                    : $"The learning platform is unavailable: {cause}.",
                isOutage: true
            )
            {
                IsTimeout = exception is TaskCanceledException,
            };
        }
    }

    public void Dispose() => _http.Dispose();
}
