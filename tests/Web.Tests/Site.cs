using System.Collections.Concurrent;
using System.Net;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using VideoPlatform.Web;

namespace Web.Tests;

/// <summary>
/// The web client, in front of an API whose answers the test sets. What the pages do with the real API is tested in a browser, on the whole
/// platform (EndToEnd.Tests).
/// </summary>
public sealed partial class Site : IAsyncLifetime
{
    public const string Session = "the-token-of-the-session"; // nothing that HTML or JSON would escape

    private static readonly string[] _services = ["upload-api", "live-api", "streaming-api", "storage-metadata"];

    private readonly ConcurrentDictionary<string, (int Status, string Json)> _answers = new(StringComparer.Ordinal);
    private readonly WebApplication _api = LocalServer.Create();
    private WebApplication? _web;

    public Site() => _api.Run(AnswerAsync);

    public HttpClient Http { get; private set; } = null!;

    /// <summary>What the client has asked the API.</summary>
    public ConcurrentQueue<(string Method, string Path, string? Authorization, string Body)> Asked { get; } = [];

    /// <summary>The addresses of these requests, with their queries.</summary>
    public ConcurrentQueue<string> Addresses { get; } = [];

    /// <summary>The tag in the cookie of the visitor's choice.</summary>
    public string? Language { get; set; }

    /// <summary>These requests are only counted, because it depends on the time which page makes them.</summary>
    public int SiteReads { get; private set; }

    /// <summary>For each path, how many of its next requests exceed the rate limit for a second.</summary>
    public ConcurrentDictionary<string, int> RateRefusals { get; } = new(StringComparer.Ordinal);

    public async ValueTask InitializeAsync()
    {
        await _api.StartAsync(Ct);
        Answer("/api/v1/auth/me", 200, Fixtures.Me);
        Answer("/api/v1/auth/options", 200, """{"registration":"open","email_domains":[],"password_login":true}""");
        _web = VideoPlatform.Web.WebClient.Build([
            "--urls",
            "http://127.0.0.1:0",
            "--environment",
            "Production",
            "--Web:Secret",
            new string('s', 40),
            "--Web:IngestUrl",
            "rtmp://127.0.0.1:1935/live",
            "--Logging:LogLevel:Default",
            "None",
            .. _services.SelectMany(service => (string[])[$"--services:{service}:http:0", _api.Urls.First()]),
        ]);
        await _web.StartAsync(Ct);
        Http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false })
        {
            BaseAddress = new Uri(_web.Urls.First()),
        };
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _web!.DisposeAsync();
        await _api.DisposeAsync();
    }

    /// <param name="path">Without the query, which every answer ignores.</param>
    public void Answer(string path, int status, string json) => _answers[path] = (status, json);

    public async Task<(HttpStatusCode Status, string Html, HttpResponseMessage Response)> OpenAsync(
        string path,
        bool isSignedIn = true,
        HttpMethod? method = null
    )
    {
        using HttpRequestMessage request = new(method ?? HttpMethod.Get, path);
        request.Headers.Add("Accept", "text/html");
        request.Headers.Add("Cookie", $"videoplatform-language={Language}{(isSignedIn ? $"; videoplatform-session={Session}" : "")}");
        var response = await Http.SendAsync(request, Ct);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Ct), response);
    }

    /// <summary>Posts a form as the page's script does, with the token and the cookie of a page that was opened before.</summary>
    public Task<HttpResponseMessage> PostAsync(string action, string page, params (string Name, string Value)[] fields) =>
        PostAsync(action, page, "application/json", fields);

    /// <param name="accept">A browser without the script asks for <c>text/html</c>.</param>
    public async Task<HttpResponseMessage> PostAsync(string action, string page, string accept, (string Name, string Value)[] fields)
    {
        var (_, html, response) = await OpenAsync(page);
        using (response)
        {
            using HttpRequestMessage request = new(HttpMethod.Post, action);
            var cookie = response.Headers.GetValues("Set-Cookie").First().Split(';')[0];
            request.Headers.Add("Cookie", $"videoplatform-session={Session}; videoplatform-language={Language}; {cookie}");
            request.Headers.Add("Accept", accept);
            request.Headers.Referrer = new(Http.BaseAddress!, page);
            request.Content = new FormUrlEncodedContent([
                new("__RequestVerificationToken", WebUtility.HtmlDecode(FormToken().Match(html).Groups["token"].Value)),
                .. fields.Select(field => KeyValuePair.Create(field.Name, field.Value)),
            ]);
            return await Http.SendAsync(request, Ct);
        }
    }

    private async Task AnswerAsync(HttpContext context)
    {
        using StreamReader body = new(context.Request.Body);
        var path = context.Request.Path.Value!;
        if ((context.Request.Method, path) == ("GET", "/api/v1/site"))
        {
            SiteReads++;
        }
        else
        {
            Addresses.Enqueue($"{path}{context.Request.QueryString}");
            Asked.Enqueue(
                (context.Request.Method, path, context.Request.Headers.Authorization, await body.ReadToEndAsync(context.RequestAborted))
            );
        }

        var (status, json) = _answers.GetValueOrDefault(path, (404, """{"title":"There is no such resource.","status":404}"""));
        if (RateRefusals.GetValueOrDefault(path) > 0)
        {
            RateRefusals[path]--;
            (status, json, context.Response.Headers.RetryAfter) = (429, """{"title":"Too many requests."}""", "1");
        }

        context.Response.StatusCode = status;
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(json, context.RequestAborted);
    }

    [GeneratedRegex("name=\"__RequestVerificationToken\" value=\"(?<token>[^\"]+)\"", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex FormToken();
}
