using System.Net;
using System.Net.Sockets;
using Aspire.Hosting.Testing;

namespace AppHost.Tests;

/// <summary>Tests that the gateway limits a flood from one address without affecting others.</summary>
public sealed class GatewayLimitTests
{
    [Fact]
    public async Task One_address_has_its_share_of_requests_and_another_its_own()
    {
        await using var run = await StartWithoutServicesAsync("--Gateway:RequestsPerSecond=1", "--Gateway:TrustedProxies=127.0.0.3");
        var address = run.Application.GetEndpoint("gateway", "http");
        using var one = Client(address, "127.0.0.2");
        await AnswersAsync(one);
        Assert.Equal(string.Join(' ', Enumerable.Repeat(503, 11)), await StatusesAsync(one, "/api/v1/videos", 11)); // with the burst
        using var refused = await Poll.UntilAsync(
            () => one.GetAsync("/api/v1/videos", Ct),
            answer => answer.StatusCode == HttpStatusCode.TooManyRequests,
            Timely.Within(3),
            "a refusal"
        );
        Assert.Equal("503 503 503 503 503", await StatusesAsync(one, "/stream/a/manifest", 5)); // many viewers can share an address
        using var other = Client(address, "127.0.0.3");
        Assert.Equal(503, await StatusAsync(other, "/api/v1/videos"));
        Assert.Equal("503 503 503 503 503", await StatusesAsync(one, "/assets/app.js", 5));
        Assert.Contains(429, await AsManyClientsAsync(one)); // its header is forged
        Assert.DoesNotContain(429, await AsManyClientsAsync(other)); // a trusted proxy
        Assert.Equal(TimeSpan.FromSeconds(1), refused.Headers.RetryAfter?.Delta);
        Assert.Equal("urn:videoplatform:problem:too-many-requests", (await refused.JsonAsync()).GetProperty("type").GetString());

        using var uploader = Client(run.Application.GetEndpoint("gateway", "uploader"), "127.0.0.2");
        using var limited = await Poll.UntilAsync(
            () => uploader.GetAsync("/upload/status/1", Ct),
            answer => answer.StatusCode == HttpStatusCode.TooManyRequests,
            Timely.Within(3),
            "a refusal at the uploader's port"
        );
        Assert.StartsWith("Too many", (await limited.JsonAsync()).GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_browser_gets_a_page_that_tries_again_while_no_replica_answers()
    {
        await using var run = await StartWithoutServicesAsync();
        using var client = Client(run.Application.GetEndpoint("gateway", "http"), "127.0.0.2");
        await AnswersAsync(client);
        foreach (var path in (string[])["/stream/0197a1b2-0000-7000-8000-000000000000/manifest", "/stream/a/manifest?token=x", "/nowhere"])
        {
            using var answer = await client.GetAsync(path, Ct);
            var expected = path == "/nowhere" ? HttpStatusCode.NotFound : HttpStatusCode.ServiceUnavailable;
            Assert.Equal((expected, "application/problem+json"), (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
        }

        client.DefaultRequestHeaders.Accept.ParseAdd("text/html");
        foreach (var page in (string[])["/", "/library", "/upload", "/nowhere"])
        {
            using var answer = await client.GetAsync(page, Ct);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
            Assert.Equal("text/html", answer.Content.Headers.ContentType?.MediaType);
            Assert.Equal("2", answer.Headers.GetValues("Refresh").Single());
        }

        using var form = await client.PostAsync("/web/sign-in", new FormUrlEncodedContent([]), Ct);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, form.StatusCode);
        Assert.False(form.Headers.Contains("Refresh"));
    }

    private static async Task<AppHostRun> StartWithoutServicesAsync(params string[] arguments)
    {
        // Nothing listens there, so nginx answers 503.
        var run = await LoneGateway.CreateAsync(_ => "server 127.0.0.1:1;", arguments);
        await run.Application.StartAsync(Ct);
        return run;
    }

    private static Task<int[]> AsManyClientsAsync(HttpClient client) =>
        Task.WhenAll(
            Enumerable
                .Range(1, 40)
                .Select(async i =>
                {
                    using HttpRequestMessage request = new(HttpMethod.Get, "/api/v1/videos");
                    request.Headers.Add("X-Forwarded-For", $"192.0.2.{i}");
                    using var response = await client.SendAsync(request, Ct);
                    return (int)response.StatusCode;
                })
        );

    private static Task AnswersAsync(HttpClient client) =>
        Poll.UntilAsync(() => StatusAsync(client, "/stream/a/manifest"), status => status == 503, TimeSpan.FromSeconds(30), "the gateway");

    private static async Task<int> StatusAsync(HttpClient client, string path)
    {
        try
        {
            using var answer = await client.GetAsync(path, Ct);
            return (int)answer.StatusCode;
        }
        catch (HttpRequestException)
        {
            return 0; // not listening yet
        }
    }

    private static async Task<string> StatusesAsync(HttpClient client, string path, int count)
    {
        List<int> statuses = [];
        for (var i = 0; i < count; i++)
        {
            statuses.Add(await StatusAsync(client, path));
        }

        return string.Join(" ", statuses);
    }

    internal static HttpClient Client(Uri address, string from) =>
        new(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                ConnectCallback = async (context, ct) =>
                {
                    Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                    socket.Bind(new IPEndPoint(IPAddress.Parse(from), 0));
                    await socket.ConnectAsync(context.DnsEndPoint, ct);
                    return new NetworkStream(socket, ownsSocket: true);
                },
            }
        )
        {
            BaseAddress = address,
        };
}
