using System.Net;
using System.Net.Http.Headers;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Http.Resilience;
using Polly;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Web.Api;

/// <summary>
/// Calls the platform's public API in the visitor's name: with the session's token and the visitor's address, so that the API's rules and
/// limits hold for each visitor.
/// </summary>
/// <exception cref="VideoPlatformException">The API refused the request.</exception>
/// <exception cref="HttpRequestException">No replica of the service is reachable.</exception>
internal sealed class PlatformApi(HttpClient http, IHttpContextAccessor accessor)
{
    /// <summary>Storage nodes, and the bytes on them.</summary>
    public const string NodesPath = "/nodes/all",
        StoredPath = "/storage/overhead";

    /// <summary>What a share link opens, and the header in which the page's script sends the link's secret.</summary>
    public const string SharedPath = "/api/v1/public/shared",
        ShareHeader = "X-Share-Link";

    /// <summary>Does not wait for an outage to end, because a visitor is waiting.</summary>
    public VideoPlatformClient Client { get; } = PlatformClients.Over(http, request => Address(request, accessor.HttpContext));

    private CancellationToken Aborted => accessor.HttpContext?.RequestAborted ?? CancellationToken.None;

    /// <summary>The status of the page that shows an exception.</summary>
    public static int StatusOf(Exception exception) =>
        exception switch
        {
            VideoPlatformException refusal => (int)refusal.Status,
            HttpRequestException => StatusCodes.Status503ServiceUnavailable,
            BadHttpRequestException bad => bad.StatusCode,
            _ => StatusCodes.Status500InternalServerError,
        };

    public Task<SignInOptions> SignInOptionsAsync() => GetAsync<SignInOptions>(SignInOptions.Path);

    /// <summary>What a form preselects for new videos. If the platform does not say, only private is certain to be no wider.</summary>
    public async Task<string> DefaultVisibilityAsync() =>
        (await FindIfAvailableAsync<SignInOptions>(SignInOptions.Path))?.DefaultVisibility ?? "private";

    /// <param name="accept">A status besides 2xx whose body is the resource too.</param>
    public Task<T> GetAsync<T>(string path, HttpStatusCode? accept = null) =>
        Client.SendAsync<T>(new(HttpMethod.Get, path) { Accepts = accept }, Aborted);

    /// <returns><see langword="null"/> if the resource does not exist, or not for this visitor.</returns>
    public async Task<T?> FindAsync<T>(string path)
        where T : class
    {
        try
        {
            return await GetAsync<T>(path);
        }
        catch (VideoPlatformException refusal) when (refusal.Status is HttpStatusCode.NotFound or HttpStatusCode.Forbidden)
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
        catch (Exception exception) when (exception is VideoPlatformException or HttpRequestException)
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
        catch (VideoPlatformException refusal) when (refusal.Status is HttpStatusCode.NotFound or HttpStatusCode.Forbidden)
        {
            return null;
        }
    }

    public Task<T> SendAsync<T>(HttpMethod method, string path, object body) => Client.SendAsync<T>(new(method, path, body), Aborted);

    /// <returns>A successful response. The caller disposes of it.</returns>
    public Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        object? body,
        bool asStream = false,
        HttpStatusCode? accept = null,
        string? ifMatch = null
    )
    {
        return Client.SendAsync(
            new(method, path, body)
            {
                IsStreamed = asStream,
                Accepts = accept,
                Prepare = AddConditions,
            },
            Aborted
        );

        void AddConditions(HttpRequestMessage request)
        {
            if (ifMatch is not null)
            {
                request.Headers.IfMatch.Add(EntityTagHeaderValue.TryParse(ifMatch, out var tag) ? tag : new("\"\""));
            }

            if (asStream && accessor.HttpContext?.Request is { } own && own.GetTypedHeaders() is { Range: not null })
            {
                request.Headers.TryAddWithoutValidation("Range", [.. own.Headers.Range]);
                request.Headers.TryAddWithoutValidation("If-Range", [.. own.Headers.IfRange]);
            }
        }
    }

    /// <summary>Sends a request in the visitor's name. The caller disposes of the response, which can have any status.</summary>
    public Task<HttpResponseMessage> RelayAsync(HttpRequestMessage request)
    {
        Address(request, accessor.HttpContext);
        return http.SendAsync(request, Aborted);
    }

    /// <summary>Sends a request to its service instead of a gateway, in the visitor's name.</summary>
    private static void Address(HttpRequestMessage request, HttpContext? context)
    {
        var path = request.RequestUri!.AbsolutePath;
        request.RequestUri = new($"http://{ServiceOf(path)}{request.RequestUri.PathAndQuery}");
        if (context is null)
        {
            return;
        }

        if (SessionCookie.Read(context) is { } token)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        }

        if (path == SharedPath)
        {
            request.Headers.Add(ShareHeader, Uri.EscapeDataString(context.Request.Headers[ShareHeader].ToString()));
        }

        request.ForwardClient(context);
        request.Headers.AcceptLanguage.Add(new(PageLanguage.Current.Tag)); // for the mails that the request causes
        request.Headers.Referrer = new($"{context.Request.Scheme}://{context.Request.Host}/"); // the page that plays
        request.Headers.UserAgent.TryParseAdd(context.Request.Headers.UserAgent.ToString()); // names the login in the account's list
    }

    private static string ServiceOf(string path) =>
        path.Split('/') switch
        {
            ["", "api", "v1", "channels", _, "poster" or "access", ..] => "upload-api",
            ["", "streams", ..] or ["", "api", "v1", "channels", ..] => "live-api",
            ["", "stream", ..] => "streaming-api",
            _ => path is NodesPath or StoredPath ? "storage-metadata" : "upload-api",
        };
}

internal static class PlatformApiServices
{
    public static IServiceCollection AddPlatformApi(this IServiceCollection services)
    {
        services.AddHttpContextAccessor().TryAddSingleton(TimeProvider.System);
        services
            .AddHttpClient<PlatformApi>(http => http.Timeout = TimeSpan.FromSeconds(30))
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false })
            .AddResilienceHandler("rate", pipeline => pipeline.AddRetry(WaitForRate()));
        return services;
    }

    /// <summary>
    /// A page makes several requests, so a quick visitor with a few tabs can use up the account's burst. A write then waits, as reads
    /// do in every service. A refused request has had no effect, but a streamed body cannot be sent again.
    /// </summary>
    private static HttpRetryStrategyOptions WaitForRate() =>
        new()
        {
            MaxRetryAttempts = 2,
            ShouldHandle = attempt =>
                ValueTask.FromResult(
                    attempt.Outcome.Result
                        is {
                            StatusCode: HttpStatusCode.TooManyRequests,
                            Headers.RetryAfter.Delta.TotalSeconds: <= 1,
                            RequestMessage: { Method.Method: not ("GET" or "HEAD"), Content: null or JsonContent or ByteArrayContent }
                        }
                ),
        };
}
