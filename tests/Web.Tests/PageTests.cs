using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Web.Tests;

public sealed partial class PageTests(Site site) : IClassFixture<Site>
{
    private const string Empty = """
        {"videos":[],"jobs":[],"entries":[],"streams":[],"api_keys":[],"signing_keys":[],"logins":[],
         "users":[],"workers":[],"alerts":[],"status":"ok"}
        """;

    [Theory]
    [InlineData("/", "/api/v1/public/videos")]
    [InlineData("/library", "/api/v1/videos")]
    [InlineData("/library?view=table", "/api/v1/videos")]
    [InlineData("/upload")]
    [InlineData("/jobs", "/api/v1/jobs")]
    [InlineData("/jobs?status=dead", "/api/v1/dlq")]
    [InlineData("/live", "/streams")]
    [InlineData("/account", "/api/v1/auth/logins")]
    [InlineData("/developers", "/api/v1/api-keys", "/api/v1/signing-keys")]
    public async Task An_empty_platform_has_every_page(string page, params string[] asked)
    {
        foreach (var path in asked)
        {
            site.Answer(path, 200, Empty);
        }

        var (status, html, response) = await site.OpenAsync(page);
        Assert.True(status == HttpStatusCode.OK, html);
        Assert.Contains("<h1>", html, StringComparison.Ordinal);
        Assert.DoesNotContain(Site.Session, html, StringComparison.Ordinal);
        Assert.Contains("script-src 'self';", response.Headers.GetValues("Content-Security-Policy").Single(), StringComparison.Ordinal);
        Assert.True(response.Headers.CacheControl!.NoStore);
    }

    [Theory]
    [InlineData("/watch/" + Fixtures.Id)]
    [InlineData("/embed/" + Fixtures.Id)]
    [InlineData("/videos/" + Fixtures.Id)]
    [InlineData("/library")]
    public async Task Texts_of_users_are_never_markup(string page)
    {
        site.Answer("/api/v1/videos", 200, Fixtures.Videos);
        site.Answer($"/api/v1/videos/{Fixtures.Id}", 200, Fixtures.Video);
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Fixtures.Video);
        var (status, html, _) = await site.OpenAsync(page);
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.DoesNotContain("<script>alert", html, StringComparison.Ordinal);
        Assert.DoesNotContain("\" onload=", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/watch/" + Fixtures.Id)]
    [InlineData("/embed/" + Fixtures.Id)]
    [InlineData("/videos/" + Fixtures.Id)]
    public async Task A_video_is_shown_as_soon_as_it_can_be_played(string page)
    {
        site.Answer($"/api/v1/videos/{Fixtures.Id}", 200, Fixtures.Processing);
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Fixtures.Processing);
        var (_, html, _) = await site.OpenAsync(page);
        Assert.Contains($"src=\"/stream/{Fixtures.Id}/manifest?early=1\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_embedded_players_may_be_framed_by_others()
    {
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Fixtures.Video);
        async Task<string> PolicyAsync(string page) =>
            (await site.OpenAsync(page)).Response.Headers.GetValues("Content-Security-Policy").Single();
        Assert.EndsWith("frame-ancestors *", await PolicyAsync($"/embed/{Fixtures.Id}"), StringComparison.Ordinal);
        Assert.EndsWith("frame-ancestors 'self'", await PolicyAsync($"/watch/{Fixtures.Id}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Failures_are_pages_with_the_right_status()
    {
        var (missing, html, _) = await site.OpenAsync("/watch/0194720e-8c10-7b5e-9d3a-2f6b1c0effff");
        Assert.Equal(HttpStatusCode.NotFound, missing);
        Assert.Contains("Not found", html, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, (await site.OpenAsync("/nothing-here")).Status);
        site.Answer("/api/v1/dlq", 503, """{"title":"A store is unavailable."}""");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await site.OpenAsync("/jobs?status=dead")).Status);
    }

    [Fact]
    public async Task Without_a_session_a_page_leads_to_the_sign_in_and_back()
    {
        var (status, _, response) = await site.OpenAsync("/library?view=table", isSignedIn: false);
        Assert.Equal(HttpStatusCode.Redirect, status);
        Assert.Equal("/sign-in?next=%2Flibrary%3Fview%3Dtable", response.Headers.Location!.OriginalString);
        Assert.Equal(HttpStatusCode.Forbidden, (await site.OpenAsync("/system")).Status); // an admin's page
    }

    [Fact]
    public async Task A_watch_page_can_be_shared()
    {
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Fixtures.Video);
        var (_, html, _) = await site.OpenAsync($"/watch/{Fixtures.Id}", isSignedIn: false);
        Assert.Contains("og:image", html, StringComparison.Ordinal);
        using var data = JsonDocument.Parse(Structured().Match(html).Groups["json"].Value);
        Assert.Equal("PT1M23S", data.RootElement.GetProperty("duration").GetString());
        var page = Uri.EscapeDataString(new Uri(site.Http.BaseAddress!, $"/watch/{Fixtures.Id}").ToString());
        using var answer = JsonDocument.Parse(await site.Http.GetStringAsync($"/oembed?url={page}&maxwidth=320", Ct));
        Assert.Equal((320, 180), (answer.RootElement.GetProperty("width").GetInt32(), answer.RootElement.GetProperty("height").GetInt32()));
        Assert.Equal("video", XElement.Parse(await site.Http.GetStringAsync($"/oembed?url={page}&format=xml", Ct)).Element("type")!.Value);
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await site.Http.GetAsync($"/oembed?url=https%3A%2F%2Fexample.com%2Fwatch%2F{Fixtures.Id}", Ct)).StatusCode
        );
    }

    /// <summary>The page with its scripts and styles, as the browser gets them: compressed. The player is not among them.</summary>
    [Fact]
    public async Task A_page_loads_little()
    {
        site.Answer("/api/v1/videos", 200, Fixtures.Videos);
        var (_, html, _) = await site.OpenAsync("/library");
        HashSet<string> files = [.. Assets().Matches(html).Select(match => match.Groups["path"].Value)];
        long bytes = await SizeAsync("/library");
        Queue<string> left = new(files);
        while (left.TryDequeue(out var file))
        {
            bytes += await SizeAsync(file);
            foreach (Match import in Imports().Matches(await site.Http.GetStringAsync(file, Ct)))
            {
                if (files.Add($"/assets/{import.Groups["name"].Value}"))
                {
                    left.Enqueue($"/assets/{import.Groups["name"].Value}");
                }
            }
        }

        Assert.InRange(files.Count, 3, 15); // five are left for events and pictures
        Assert.InRange(bytes, 1, 60_000);

        async Task<long> SizeAsync(string path)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, path);
            request.Headers.Add("Accept-Encoding", "gzip");
            request.Headers.Add("Cookie", $"videoplatform-session={Site.Session}");
            using var response = await site.Http.SendAsync(request, Ct);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            if (path == "/library")
            {
                Assert.Equal("gzip", response.Content.Headers.ContentEncoding.SingleOrDefault());
            }
            else
            {
                Assert.Contains("immutable", $"{response.Headers.CacheControl}", StringComparison.Ordinal);
            }

            return (await response.Content.ReadAsByteArrayAsync(Ct)).Length;
        }
    }

    /// <summary>Modules that a module needs immediately, not those that it may load later.</summary>
    [GeneratedRegex("(?:from|import) ?\"[.]/(?<name>part-[A-Z0-9]+[.]js)\"", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Imports();

    [GeneratedRegex("(?:src|href)=\"(?<path>/(?:assets/|logo)[^\"]+)\"", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Assets();

    [GeneratedRegex("ld\\+json\">(?<json>.*?)</script>", RegexOptions.ExplicitCapture | RegexOptions.Singleline, 1000)]
    private static partial Regex Structured();
}
