using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;

namespace Web.Tests;

public sealed class HeadTests(Site site) : IClassFixture<Site>
{
    /// <summary>Two GETs differ in these too. X-Frame-Options comes with the cookie of a form's token.</summary>
    private static readonly string[] _varying = ["Date", "Set-Cookie", "X-Frame-Options", "Transfer-Encoding", "Content-Length"];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_page_answers_HEAD_with_the_status_and_headers_of_GET(bool isSignedIn)
    {
        site.Answer("/api/v1/public/videos", 200, Fixtures.Videos);
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Fixtures.Video);
        var pages = typeof(VideoPlatform.Web.WebClient)
            .Assembly.GetTypes()
            .SelectMany(type => type.GetCustomAttributes<RouteAttribute>())
            .Select(route => Regex.Replace(route.Template, "{.+?}", Fixtures.Id))
            .ToList();
        Assert.Contains($"/watch/{Fixtures.Id}", pages);

        foreach (var page in pages.Concat(["/nothing-here", "/oembed", "/web/sso", "/web/texts/de"]))
        {
            var (get, head) = (await site.OpenAsync(page, isSignedIn), await site.OpenAsync(page, isSignedIn, HttpMethod.Head));
            Assert.Equal((page, get.Status, HeadersOf(get.Response), ""), (page, head.Status, HeadersOf(head.Response), head.Html));
        }
    }

    [Fact]
    public async Task HEAD_opens_no_share_link_and_leaves_the_message_of_a_form()
    {
        using HttpRequestMessage request = new(HttpMethod.Head, "/shared");
        request.Headers.Add("X-Share-Link", new string('a', 32));
        request.Headers.Add("Cookie", "videoplatform-message=%20Saved.");
        site.Asked.Clear();

        using var response = await site.Http.SendAsync(request, Ct);

        Assert.True(response.IsSuccessStatusCode);
        Assert.Empty(site.Asked);
        Assert.DoesNotContain("videoplatform-message", $"{response.Headers}", StringComparison.Ordinal);
    }

    private static string HeadersOf(HttpResponseMessage response) =>
        string.Join(
            '\n',
            response
                .Headers.Concat(response.Content.Headers)
                .Where(header => !_varying.Contains(header.Key))
                .Select(header => $"{header.Key}: {string.Join(", ", header.Value)}")
                .Order(StringComparer.Ordinal)
        );
}
