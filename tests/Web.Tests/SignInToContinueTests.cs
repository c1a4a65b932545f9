using System.Net;
using AngleSharp.Html.Parser;

namespace Web.Tests;

public sealed class SignInToContinueTests(Site site) : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;

    [Theory]
    [InlineData($"/watch/{Id}?t=90&list={Id}", $"/api/v1/public/videos/{Id}")]
    [InlineData($"/playlists/{Id}?q=a%26b%20%C3%BC", $"/api/v1/public/playlists/{Id}")]
    [InlineData("/live/lesson", "/stream/lesson/status")]
    [InlineData($"/authors/{Id}", $"/api/v1/public/authors/{Id}")]
    [InlineData("/no/such%20page?t=1", "/unused")]
    public async Task A_refused_address_looks_like_an_unknown_one_and_returns_there(string page, string asked)
    {
        site.Answer(asked, 404, """{"title":"There is no such resource."}""");
        var unknown = await site.OpenAsync(page, isSignedIn: false);
        foreach (var refusal in (int[])[401, 403, 410])
        {
            site.Answer(asked, refusal, """{"title":"It is private."}""");
            var refused = await site.OpenAsync(page, isSignedIn: false);
            Assert.Equal((HttpStatusCode.NotFound, unknown.Html), (refused.Status, refused.Html));
        }

        using var document = new HtmlParser().ParseDocument(unknown.Html);
        Assert.Equal((HttpStatusCode.NotFound, "Sign in to continue"), (unknown.Status, document.QuerySelector("h1")?.TextContent));
        var back = $"/sign-in?next={Uri.EscapeDataString(page)}";
        Assert.Equal([back, back], document.QuerySelectorAll("a[href^='/sign-in']").Select(link => link.GetAttribute("href")));
    }

    [Fact]
    public async Task A_token_that_has_failed_is_not_used_again_after_the_sign_in()
    {
        var (_, html, _) = await site.OpenAsync($"/watch/{Guid.Empty}?token=expired&t=5", isSignedIn: false);
        Assert.Contains($"next=%2Fwatch%2F{Guid.Empty}%3Ft%3D5\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain("expired", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_sign_in_page_says_why_and_keeps_the_address_for_both_ways()
    {
        site.Answer("/api/v1/auth/options", 200, """{"registration":"open","email_domains":[],"password_login":true,"sso":"School"}""");
        var (_, _, response) = await site.OpenAsync($"/videos/{Id}?tab=edit", isSignedIn: false);
        var (_, html, _) = await site.OpenAsync(response.Headers.Location!.OriginalString, isSignedIn: false);

        using var document = new HtmlParser().ParseDocument(html);
        Assert.Equal("Sign in to continue", document.QuerySelector("h1")?.TextContent);
        Assert.Equal($"/videos/{Id}?tab=edit", document.QuerySelector("[name=next]")?.GetAttribute("value"));
        var provider = document.QuerySelector("a.provider")!.GetAttribute("href")!;
        Assert.Equal($"/web/sso?next=/videos/{Id}?tab=edit", Uri.UnescapeDataString(provider));
    }

    [Theory]
    [InlineData("/watch/1?t=5", "videoplatform-after-reset=%2Fwatch%2F1%3Ft%3D5; max-age=3600; path=/web/links/reset;")]
    [InlineData("//other.example/", "videoplatform-after-reset=; max-age=0;")]
    public async Task Asking_for_a_reset_link_keeps_the_address_if_it_is_of_this_site(string next, string cookie)
    {
        site.Answer("/api/v1/auth/options", 200, """{"registration":"open","email_domains":[],"password_login":true,"mail":true}""");
        site.Answer("/api/v1/auth/password-reset", 202, "{}");
        var query = $"?next={Uri.EscapeDataString(next)}";
        using var signIn = new HtmlParser().ParseDocument((await site.OpenAsync($"/sign-in{query}", isSignedIn: false)).Html);
        var forgot = signIn.QuerySelector("a[href^='/web/forgot']")!.GetAttribute("href")!;
        using var form = new HtmlParser().ParseDocument((await site.OpenAsync(forgot, isSignedIn: false)).Html);
        Assert.Equal(next, form.QuerySelector("main [name=next]")?.GetAttribute("value"));

        using var asked = await site.PostAsync("/web/links/forgot", forgot, ("email", "ada@school.example"), ("next", next));

        Assert.Contains(asked.Headers.GetValues("Set-Cookie"), each => each.StartsWith(cookie, StringComparison.Ordinal));
    }
}
