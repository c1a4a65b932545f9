using System.Net;
using System.Text.RegularExpressions;
using static AppHost.Tests.Proxies.ProxiedGateway;

namespace AppHost.Tests.Proxies;

public sealed partial class TrustedProxyTests(ProxiedGateway gateway) : IClassFixture<ProxiedGateway>
{
    [Theory]
    [InlineData(Stranger, "192.0.2.1", "https", $"{Stranger} http")]
    [InlineData(Stranger, $"192.0.2.1, {Proxy}", "https", $"{Stranger} http")]
    [InlineData(Proxy, "192.0.2.1", "https", "192.0.2.1 https")]
    [InlineData(Proxy, "203.0.113.9, 192.0.2.1", "https, http", "192.0.2.1 http")] // the client wrote the first of each
    [InlineData(Proxy, "203.0.113.9, 192.0.2.1, 198.51.100.7", "HTTPS", "192.0.2.1 https")] // through two proxies
    [InlineData(Proxy, "2001:db8::1, 2001:db8:f::1", "https", "2001:db8::1 https")]
    [InlineData(Proxy, "192.0.2.1:4711", "https", "192.0.2.1 https")]
    [InlineData(Proxy, "unknown", "ftp", $"{Proxy} http")]
    [InlineData(Proxy, "", "", $"{Proxy} http")]
    public async Task Only_a_trusted_proxy_names_the_address_and_the_scheme(string from, string addresses, string scheme, string seen)
    {
        using var client = Client(gateway.Address, from, addresses, scheme);

        Assert.Equal(seen, await client.GetStringAsync("/api/v1/videos", Ct));
    }

    [Theory]
    [InlineData(Proxy, "https", "/library?a=1", 200, "?a=1")]
    [InlineData(Proxy, "https", "/metrics", 404, null)]
    [InlineData(Proxy, "http", "/library?a=1", 308, "https://127.0.0.1/library?a=1")]
    [InlineData(Stranger, "https", "/library?a=1", 308, "https://127.0.0.1/library?a=1")]
    [InlineData(Stranger, "", "/.well-known/acme-challenge/missing", 404, null)]
    public async Task Port_80_redirects_unless_a_trusted_proxy_ended_TLS(string from, string scheme, string path, int status, string? to)
    {
        using var client = Client(gateway.Redirecting, from, "192.0.2.1", scheme);
        using var response = await client.GetAsync(path, Ct);

        Assert.Equal((status, to), ((int)response.StatusCode, response.Headers.Location?.OriginalString));
    }

    [Fact]
    public async Task Every_page_of_the_web_client_is_published()
    {
        using var client = Client(gateway.Address, Stranger);
        List<string> pages =
        [
            .. from file in Repository.Files(".razor")
            from line in File.ReadLines(Repository.PathOf(file))
            where line.StartsWith("@page ", StringComparison.Ordinal)
            select Parameter().Replace(line.Split('"')[1], $"{Guid.Empty}"),
        ];

        Assert.True(pages.Remove("/error"));
        await Assert.AllAsync(pages, async page => Assert.Equal($"{Stranger} http", await client.GetStringAsync(page, Ct)));
    }

    [Fact]
    public async Task The_long_cookies_and_codes_of_single_sign_on_pass_in_both_directions()
    {
        using var client = Client(gateway.Address, Stranger);
        var (cookie, query) = ($"a={new string('c', 15_000)}", $"?code={new string('q', 7_000)}");
        client.DefaultRequestHeaders.Add("Cookie", cookie);
        using var response = await client.GetAsync($"/web/sso/callback{query}", Ct);

        Assert.Equal((HttpStatusCode.OK, cookie, query), (response.StatusCode, response.Header("Set-Cookie"), response.Header("Location")));
    }

    [Fact]
    public async Task The_log_has_the_client_s_address_and_no_secret_of_a_link()
    {
        foreach (var port in (Uri[])[gateway.Address, gateway.Redirecting])
        {
            using var client = Client(port, Proxy, "192.0.2.77");
            client.DefaultRequestHeaders.Referrer = new(port, "/sign-up?token=one-time");
            using var response = await client.GetAsync("/sign-up?token=one-time", Ct);
        }

        var log = await Poll.UntilAsync(
            () => gateway.AccessLog,
            text => text.Split("192.0.2.77 \"GET /sign-up").Length == 3,
            Timely.Within(10),
            "both requests in the log"
        );
        Assert.DoesNotContain("one-time", log, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Gateway__TrustedProxies=proxy.example.com", "Gateway:TrustedProxies contains 'proxy.example.com'.")]
    [InlineData("Gateway__TrustedProxies=192.0.2.1;192.0.2.2", "Gateway:TrustedProxies contains '192.0.2.1;192.0.2.2'.")]
    [InlineData("Gateway__RequestsPerSecond=0", "Gateway:RequestsPerSecond is '0'.")]
    [InlineData("Gateway__RequestsPerSecond=7", "7 70")]
    public async Task A_container_takes_a_setting_or_says_what_is_wrong(string setting, string output)
    {
        const string Script = """(. VideoPlatform.AppHost/Servers/nginx-image/settings.sh; echo "$GATEWAY_RATE $GATEWAY_BURST") 2>&1; :""";

        var printed = await Scripts.RunAsync(Repository.Root, "env", ["GATEWAY_RATE=1", "GATEWAY_BURST=1", setting, "bash", "-c", Script]);

        Assert.StartsWith(output, printed, StringComparison.Ordinal);
    }

    private static HttpClient Client(Uri gateway, string from, string addresses = "", string scheme = "")
    {
        var client = GatewayLimitTests.Client(gateway, from);
        client.DefaultRequestHeaders.Add("X-Forwarded-For", addresses);
        client.DefaultRequestHeaders.Add("X-Forwarded-Proto", scheme);
        return client;
    }

    [GeneratedRegex(@"\{[^}]+\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Parameter();
}
