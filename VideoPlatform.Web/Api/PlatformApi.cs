using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.Json;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Web.Api;

/// <summary>
/// Calls the platform's public API in the visitor's name: with the session's token and the visitor's address, so that the API's rules and
/// limits hold for each visitor.
/// </summary>
/// <exception cref="ApiException">The API refused the request.</exception>
/// <exception cref="HttpRequestException">No replica of the service is reachable.</exception>
internal sealed class PlatformApi(HttpClient http, IHttpContextAccessor accessor)
{
    /// <summary>Storage nodes, and the bytes on them.</summary>
    public const string NodesPath = "/nodes/all",
        StoredPath = "/storage/overhead";

    /// <summary>What a share link opens, and the header in which the page's script sends the link's secret.</summary>
    public const string SharedPath = "/api/v1/public/shared",
        ShareHeader = "X-Share-Link";

    private static readonly JsonSerializerOptions _snakeCase = new(JsonSerializerDefaults.Web)
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>The Stream orchestration API writes camelCase.</summary>
    private static readonly JsonSerializerOptions _camelCase = new(JsonSerializerDefaults.Web);

    private CancellationToken Aborted => accessor.HttpContext?.RequestAborted ?? CancellationToken.None;

    /// <param name="accept">A status besides 2xx whose body is the resource too.</param>
    public async Task<T> GetAsync<T>(string path, HttpStatusCode? accept = null)
    {
        using var response = await SendAsync(HttpMethod.Get, path, null, accept: accept);
        return await ReadAsync<T>(path, response);
    }

    /// <returns><see langword="null"/> if the resource does not exist, or not for this visitor.</returns>
    public async Task<T?> FindAsync<T>(string path)
        where T : class
    {
        try
        {
            return await GetAsync<T>(path);
        }
        catch (ApiException refusal) when (refusal.Status is HttpStatusCode.NotFound or HttpStatusCode.Forbidden)
        {
            return null;
        }
    }

    /// <summary>Reads what a page can do without, so that another service's outage does not fail it.</summary>
    public async Task<T?> FindIfAvailableAsync<T>(string path)
        where T : class
    {
        try
        {
            return await GetAsync<T>(path);
        }
        catch (Exception exception) when (exception is ApiException or HttpRequestException)
        {
            return null;
        }
    }

    /// <summary>Reads what a list leaves out of a video, with the token that the list gave.</summary>
    public async Task<Video?> DetailsOfAsync(Video? listed) =>
        listed is null ? null : await GetAsync<Video>($"/api/v1/public/videos/{listed.Id}?token={listed.Token}");

    /// <summary>Gets a token that plays a private video, or allows downloads.</summary>
    /// <returns><see langword="null"/> if this visitor cannot get one, or the video has no owner.</returns>
    public async Task<IssuedPlaybackToken?> FindTokenAsync(Guid videoId, object limits)
    {
        try
        {
            return await SendAsync<IssuedPlaybackToken>(HttpMethod.Post, $"/api/v1/videos/{videoId}/playback-tokens", limits);
        }
        catch (ApiException refusal) when (refusal.Status is HttpStatusCode.NotFound or HttpStatusCode.Forbidden)
        {
            return null;
        }
    }

    public async Task<T> SendAsync<T>(HttpMethod method, string path, object body)
    {
        using var response = await SendAsync(method, path, body);
        return await ReadAsync<T>(path, response);
    }

    /// <returns>A successful response. The caller disposes of it.</returns>
    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        object? body,
        bool asStream = false,
        HttpStatusCode? accept = null,
        string? ifMatch = null
    )
    {
        using HttpRequestMessage request = new(method, $"http://{ServiceOf(path)}{path}");
        if (body is not null)
        {
            request.Content = body as HttpContent ?? JsonContent.Create(body, body.GetType(), options: OptionsFor(path));
        }

        if (ifMatch is not null)
        {
            request.Headers.IfMatch.Add(EntityTagHeaderValue.TryParse(ifMatch, out var tag) ? tag : new("\"\""));
        }

        if (accessor.HttpContext is { } context)
        {
            if (SessionCookie.Read(context) is { } token)
            {
                request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
            }

            if (path == SharedPath)
            {
                request.Headers.Add(ShareHeader, Uri.EscapeDataString(context.Request.Headers[ShareHeader].ToString()));
            }

            request.ForwardClient(context);
            request.Headers.Referrer = new($"{context.Request.Scheme}://{context.Request.Host}/"); // the page that plays
            request.Headers.UserAgent.TryParseAdd(context.Request.Headers.UserAgent.ToString()); // names the login in the account's list
            if (asStream && context.Request.GetTypedHeaders() is { Range: not null })
            {
                request.Headers.TryAddWithoutValidation("Range", [.. context.Request.Headers.Range]);
                request.Headers.TryAddWithoutValidation("If-Range", [.. context.Request.Headers.IfRange]);
            }
        }

        var completion = asStream ? HttpCompletionOption.ResponseHeadersRead : HttpCompletionOption.ResponseContentRead;
        var response = await TransmitAsync(request, completion);
        if (response.IsSuccessStatusCode || response.StatusCode == accept)
        {
            return response;
        }

        using (response)
        {
            throw await ApiException.ReadAsync(response, Aborted);
        }
    }

    private async Task<HttpResponseMessage> TransmitAsync(HttpRequestMessage request, HttpCompletionOption completion)
    {
        try
        {
            return await http.SendAsync(request, completion, Aborted);
        }
        catch (SocketException exception) // the handler lets this through if a dying replica resets a new connection
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, exception.Message, exception);
        }
    }

    private async Task<T> ReadAsync<T>(string path, HttpResponseMessage response) =>
        (await response.Content.ReadFromJsonAsync<T>(OptionsFor(path), Aborted))!;

    private static string ServiceOf(string path) =>
        IsStreams(path) ? "live-api"
        : path.StartsWith("/stream/", StringComparison.Ordinal) ? "streaming-api"
        : path is NodesPath or StoredPath ? "storage-metadata"
        : "upload-api";

    private static bool IsStreams(string path) =>
        path.StartsWith("/streams", StringComparison.Ordinal) || path.StartsWith("/api/v1/channels", StringComparison.Ordinal);

    private static JsonSerializerOptions OptionsFor(string path) =>
        IsStreams(path)
        || (path.StartsWith("/stream/", StringComparison.Ordinal) && path.Split('?')[0].EndsWith("/status", StringComparison.Ordinal))
            ? _camelCase
            : _snakeCase;
}

internal static class PlatformApiServices
{
    public static IServiceCollection AddPlatformApi(this IServiceCollection services)
    {
        services.AddHttpContextAccessor();
        services
            .AddHttpClient<PlatformApi>(http => http.Timeout = TimeSpan.FromSeconds(30))
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false });
        return services;
    }
}
