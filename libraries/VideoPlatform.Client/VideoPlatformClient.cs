using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace VideoPlatform.Client;

/// <summary>
/// Calls a platform's API. It is safe for concurrent use. A refusal is a <see cref="VideoPlatformException"/>, and a platform that stays
/// unreachable an <see cref="HttpRequestException"/>.
/// </summary>
/// <param name="http">Should follow no redirects, because they would get the API key.</param>
public sealed partial class VideoPlatformClient(HttpClient http, VideoPlatformSettings settings, TimeProvider? time = null)
{
    private static readonly TimeSpan _transferTimeout = TimeSpan.FromMinutes(30);
    private static readonly HttpClient _shared = new(NewHandler()) { Timeout = Timeout.InfiniteTimeSpan };

    private readonly TimeProvider _time = time ?? TimeProvider.System;

    public VideoPlatformClient(Uri endpoint, string? apiKey)
        : this(new() { Endpoint = endpoint, ApiKey = apiKey }) { }

    public VideoPlatformClient(VideoPlatformSettings settings)
        : this(_shared, settings) { }

    public Uri Endpoint { get; } = settings.Endpoint ?? throw new ArgumentException("The settings have no Endpoint.", nameof(settings));

    public async Task<T> SendAsync<T>(PlatformRequest request, CancellationToken ct = default)
    {
        using var response = await SendAsync(request, ct);
        try
        {
            return (await response.Content.ReadFromJsonAsync<T>(WireJson.For(request.Path), ct))!;
        }
        catch (JsonException exception)
        {
            throw new VideoPlatformException(HttpStatusCode.BadGateway, "The response is not the API's. Check the address.", exception);
        }
    }

    /// <returns>A successful response. The caller disposes of it.</returns>
    public async Task<HttpResponseMessage> SendAsync(PlatformRequest request, CancellationToken ct = default)
    {
        Backoff backoff = new(settings.RetryFor, _time);
        while (true)
        {
            try
            {
                return await AttemptAsync(request, ct);
            }
            catch (Exception failure) when (HadNoEffect(failure) && backoff.After(failure) is { } delay)
            {
                await Task.Delay(delay, _time, ct);
            }
            catch (Exception failure)
                when (IsOutage(failure)
                    && (request.IsRepeatable || request.IdempotencyKey is not null)
                    && backoff.After(failure) is { } delay
                )
            {
                request = request.Method == Delete ? request with { Accepts = HttpStatusCode.NotFound } : request; // it may have succeeded
                await Task.Delay(delay, _time, ct);
            }
        }
    }

    internal static SocketsHttpHandler NewHandler() =>
        new()
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
        };

    private static bool HadNoEffect(Exception failure) =>
        failure
            is VideoPlatformException { Status: HttpStatusCode.TooManyRequests or HttpStatusCode.Locked, Code: not "quota-exceeded" }
                or VideoPlatformException { Code: "idempotency-in-flight" }
                or HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError };

    private static bool IsOutage(Exception failure) =>
        failure
            is HttpRequestException { HttpRequestError: not HttpRequestError.SecureConnectionError }
                or VideoPlatformException { Status: >= HttpStatusCode.BadGateway and <= HttpStatusCode.GatewayTimeout }
                or VideoPlatformException { Code: "storage-failure" };

    /// <summary>Keeps a caller's text inside its path segment. A URI would resolve dots, even escaped ones.</summary>
    private static string Segment(string text) =>
        text is "" or "." or ".." ? throw new ArgumentException($"'{text}' is no id.", nameof(text)) : Uri.EscapeDataString(text);

    /// <summary>Appends the properties that are not null, in snake_case.</summary>
    private static string WithQuery(string path, object? query) =>
        JsonSerializer
            .SerializeToElement(query ?? new(), WireJson.SnakeCase)
            .EnumerateObject()
            .Aggregate(path, (all, each) => $"{all}{(all.Contains('?') ? '&' : '?')}{each.Name}={Uri.EscapeDataString($"{each.Value}")}");

    private async Task RunAsync(PlatformRequest request, CancellationToken ct) => (await SendAsync(request, ct)).Dispose();

    /// <param name="field">The name of the list in each page.</param>
    private async IAsyncEnumerable<T> PagesAsync<T>(string path, string field, [EnumeratorCancellation] CancellationToken ct)
    {
        string? after = null;
        do
        {
            var page = await SendAsync<JsonElement>(new(Get, WithQuery(path, new { limit = 100, after })), ct);
            foreach (var item in page.GetProperty(field).EnumerateArray())
            {
                yield return item.Deserialize<T>(WireJson.For(path))!;
            }

            after = page.TryGetProperty("next", out var next) ? next.GetString() : null;
        } while (after is not null);
    }

    private async Task<IReadOnlyList<T>> ListAsync<T>(PlatformRequest request, string field, CancellationToken ct) =>
        (await SendAsync<JsonElement>(request, ct)).GetProperty(field).Deserialize<T[]>(WireJson.For(request.Path))!;

    internal async Task<HttpResponseMessage> AttemptAsync(PlatformRequest request, CancellationToken ct)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
        timeout.CancelAfter(request.Timeout ?? (request.Body is HttpContent ? _transferTimeout : settings.Timeout));
        try
        {
            var completion = request.IsStreamed ? HttpCompletionOption.ResponseHeadersRead : HttpCompletionOption.ResponseContentRead;
            var response = await http.SendAsync(MessageOf(request), completion, timeout.Token);
            if (response.IsSuccessStatusCode || response.StatusCode == request.Accepts)
            {
                return response;
            }

            using (response)
            {
                throw await VideoPlatformException.ReadAsync(response, _time.GetUtcNow(), timeout.Token);
            }
        }
        catch (SocketException exception) // the handler lets this through if a dying replica resets a new connection
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, exception.Message, exception);
        }
        catch (OperationCanceledException exception) when (!ct.IsCancellationRequested)
        {
            throw new HttpRequestException("Timeout while waiting for the platform.", exception);
        }
    }

    /// <summary>The message is not disposed of, because that would end the caller's content.</summary>
    private HttpRequestMessage MessageOf(PlatformRequest request)
    {
        HttpRequestMessage message = new(request.Method, $"{Endpoint.GetLeftPart(UriPartial.Authority)}/{request.Path.TrimStart('/')}")
        {
            Content = request.Body is not { } body
                ? null
                : body as HttpContent ?? JsonContent.Create(body, body.GetType(), options: WireJson.For(request.Path)),
        };
        if (settings.Token is { } token)
        {
            message.Headers.Authorization = new("Bearer", token);
        }
        else if (settings.ApiKey is { } apiKey)
        {
            message.Headers.Add("X-API-Key", apiKey);
        }

        if (request.IdempotencyKey is { } key)
        {
            message.Headers.Add("Idempotency-Key", key);
        }

        settings.Prepare?.Invoke(message);
        request.Prepare?.Invoke(message);
        return message;
    }

    private sealed class Backoff(TimeSpan retryFor, TimeProvider time)
    {
        private long? _since;
        private double _seconds = 0.125;

        /// <returns>The delay, never less than Retry-After, or <see langword="null"/> if it would end too late.</returns>
        public TimeSpan? After(Exception failure)
        {
            _seconds = Math.Min(2 * _seconds, 8);
            var own = TimeSpan.FromSeconds(_seconds * (0.5 + Random.Shared.NextDouble()));
            var delay = failure is VideoPlatformException { RetryAfter: { } asked } && asked > own ? asked : own;
            return time.GetElapsedTime(_since ??= time.GetTimestamp()) + delay <= retryFor ? delay : null;
        }
    }
}
