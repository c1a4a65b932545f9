using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;

namespace VideoPlatform.Management.Webhooks;

/// <param name="Status">The HTTP status, or <see langword="null"/> if there was no response.</param>
/// <param name="RetryAfter">The receiver's Retry-After, if it answered 429 or 503.</param>
/// <param name="Error">A message for the webhook's owner, or <see langword="null"/> if the receiver accepted.</param>
public sealed record SendResult(int? Status, TimeSpan? RetryAfter, string? Error, TimeSpan Took);

/// <summary>
/// Makes one attempt: signs the payload, posts it unchanged and returns the outcome. Does not follow redirects or use proxies or cookies.
/// Reads only as much of the response body as keeps the connection reusable.
/// </summary>
public sealed class WebhookSender(WebhookTargets targets, WebhookSecrets secrets, IOptions<WebhookOptions> options, TimeProvider time)
    : IDisposable
{
    private static readonly MediaTypeHeaderValue _json = new("application/json");

    private readonly HttpMessageInvoker _http = new(
        new SocketsHttpHandler
        {
            ConnectCallback = targets.ConnectAsync,
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
            // Disables the HTTP client's span, which would contain the URL. StartActivity records only the host.
            ActivityHeadersPropagator = null,
            MaxConnectionsPerServer = options.Value.MaxConcurrent,
            MaxResponseHeadersLength = 16, // KiB
            MaxResponseDrainSize = 4096,
            ResponseDrainTimeout = TimeSpan.FromSeconds(2),
            PooledConnectionLifetime = TimeSpan.FromMinutes(2), // then the host is resolved and checked again
            PooledConnectionIdleTimeout = TimeSpan.FromSeconds(30),
        }
    );

    /// <exception cref="OperationCanceledException">Cancelled, possibly after the receiver got the delivery.</exception>
    public async Task<SendResult> SendAsync(ClaimedDelivery delivery, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        if (secrets.Decrypt(delivery.WebhookId, delivery.Secret) is not { } secret)
        {
            return new(null, null, "The webhook's secret can no longer be decrypted. Set a new one.", TimeSpan.Zero);
        }

        using var activity = StartActivity(delivery);
        using CancellationTokenSource timeout = new(options.Value.Timeout, time);
        using var both = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            using var request = Request(delivery, secret);
            using var answer = await _http.SendAsync(request, both.Token);
            activity?.SetTag("http.response.status_code", (int)answer.StatusCode);
            return new((int)answer.StatusCode, RetryAfter(answer), Error(answer), time.GetElapsedTime(started));
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return Failed($"No answer within {options.Value.Timeout.TotalSeconds:0.###} s.");
        }
        catch (Exception exception) when (exception is HttpRequestException or SocketException) // a reset right after the connect
        {
            return Failed(Reason(exception));
        }

        SendResult Failed(string error)
        {
            activity?.SetStatus(ActivityStatusCode.Error, error);
            return new(null, null, error, time.GetElapsedTime(started));
        }
    }

    public void Dispose() => _http.Dispose();

    private HttpRequestMessage Request(ClaimedDelivery delivery, string secret)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        HttpRequestMessage request = new(HttpMethod.Post, delivery.Url)
        {
            Content = new ByteArrayContent(delivery.Payload) { Headers = { ContentType = _json } },
        };
        request.Headers.Add("User-Agent", "VideoPlatform-Webhooks/1.0");
        request.Headers.Add("X-Webhook-Event", delivery.Event);
        request.Headers.Add("X-Webhook-Signature", WebhookSignature.OfBody(delivery.Payload, secret));
        request.Headers.Add("webhook-id", $"{delivery.Id}");
        request.Headers.Add("webhook-timestamp", $"{now}");
        request.Headers.TryAddWithoutValidation("webhook-signature", WebhookSignature.Standard(delivery.Id, now, delivery.Payload, secret));
        return request;
    }

    private static string? Error(HttpResponseMessage answer) =>
        (int)answer.StatusCode switch
        {
            >= 200 and < 300 => null,
            >= 300 and < 400 and var status => $"The receiver answered {status}: redirects are not followed.",
            var status => $"The receiver answered {status}.",
        };

    private TimeSpan? RetryAfter(HttpResponseMessage answer) =>
        answer.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable
            ? answer.Headers.RetryAfter?.Delta ?? (answer.Headers.RetryAfter?.Date - time.GetUtcNow())
            : null;

    /// <summary>Describes the failure without the exception's own message, which can contain internal addresses.</summary>
    private static string Reason(Exception exception) =>
        exception.GetBaseException() switch
        {
            RefusedTargetException refused => refused.Message,
            SocketException socket => $"The connection failed: {socket.SocketErrorCode}.",
            _ => $"The request failed: {(exception as HttpRequestException)?.HttpRequestError}.",
        };

    private static Activity? StartActivity(ClaimedDelivery delivery)
    {
        var parent = ActivityContext.TryParse(delivery.TraceParent, null, out var told) ? told : default;
        var activity = WebhookMetrics.Source.StartActivity($"deliver {delivery.Event}", ActivityKind.Client, parent);
        activity?.SetTag("webhook.id", delivery.WebhookId);
        activity?.SetTag("webhook.delivery.id", delivery.Id);
        activity?.SetTag("server.address", new Uri(delivery.Url).Host);
        return activity;
    }
}
