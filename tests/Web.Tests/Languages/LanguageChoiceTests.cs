using System.Net;
using System.Text.RegularExpressions;

namespace Web.Tests.Languages;

public sealed class LanguageChoiceTests(Site site) : IClassFixture<Site>
{
    [Theory]
    [InlineData("de-AT", "", "de")]
    [InlineData("tlh, es;q=0.5, FR;q=0.8", "", "fr")]
    [InlineData("en-GB, de", "", "en")]
    [InlineData("de;q=0, *", "", "en")]
    [InlineData(";;q=x", "../de", "en")]
    [InlineData("de", "es", "es")]
    public async Task The_choice_decides_and_then_the_browser(string accepted, string chosen, string expected)
    {
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Fixtures.Video);
        foreach (var page in (string[])["/sign-in", $"/embed/{Fixtures.Id}", "/nothing-here"])
        {
            using HttpRequestMessage request = new(HttpMethod.Get, page) { Headers = { { "Cookie", $"videoplatform-language={chosen}" } } };
            request.Headers.TryAddWithoutValidation("Accept-Language", accepted);
            using var response = await site.Http.SendAsync(request, Ct);
            Assert.Contains($"<html lang=\"{expected}\"", await response.Content.ReadAsStringAsync(Ct));
            Assert.Contains("Accept-Language", response.Headers.Vary);
        }
    }

    [Theory]
    [InlineData("fr", "fr; max-age=31536000")]
    [InlineData("", "; max-age=0")]
    public async Task The_picker_sets_the_cookie_and_the_account_and_returns_to_the_page(string tag, string cookie)
    {
        site.Answer(LanguageChoice.Path, 200, "{}");
        using var response = await site.PostAsync("/web/language", "/upload?a=1", "text/html", [("tag", tag)]);
        Assert.Equal("/upload?a=1", response.Headers.Location?.OriginalString);
        Assert.Contains($"videoplatform-language={cookie}", $"{response.Headers}");
        Assert.Equal(("PUT", tag == "fr"), (site.Asked.Last().Method, site.Asked.Last().Body.Contains("\"fr\"")));
    }

    [Theory]
    [InlineData("")]
    [InlineData(Site.Session)]
    public async Task Without_the_token_of_a_page_only_the_cookie_changes(string session)
    {
        site.Asked.Clear();
        using HttpRequestMessage request = new(HttpMethod.Post, "/web/language")
        {
            Content = new FormUrlEncodedContent([new("tag", "de")]),
        };
        request.Headers.Add("Cookie", $"videoplatform-session={session}");
        using var response = await site.Http.SendAsync(request, Ct);
        Assert.Contains("videoplatform-language=de", $"{response.Headers}");
        Assert.DoesNotContain(site.Asked, asked => asked.Method == "PUT");
    }

    [Theory]
    [InlineData("text/html")]
    [InlineData("application/json")]
    public async Task Signing_in_brings_the_language_of_the_account(string accept)
    {
        site.Answer("/api/v1/auth/login", 200, """{"token":"new"}""");
        site.Answer(LanguageChoice.Path, 200, """{"language":"es"}""");
        using var response = await site.PostAsync("/web/sign-in", "/upload", accept, [("email", "a@example.com"), ("password", "secret")]);
        Assert.Contains("videoplatform-language=es", $"{response.Headers}");
        Assert.Equal("Bearer new", site.Asked.Last().Authorization);
    }

    [Fact]
    public async Task Signing_out_leaves_no_language_for_the_next_person()
    {
        site.Answer("/api/v1/auth/logout", 200, "{}");
        using var response = await site.PostAsync("/web/sign-out", "/upload");
        Assert.Contains("videoplatform-language=; max-age=0", $"{response.Headers}");
    }

    [Fact]
    public async Task Scripts_get_only_their_own_texts_in_a_file_that_is_kept()
    {
        site.Language = "de";
        var (_, html, _) = await site.OpenAsync("/upload");
        Assert.DoesNotContain("en-XA", html);
        using var response = await site.Http.GetAsync(WebUtility.HtmlDecode(Regex.Match(html, "/web/texts/[^\"]+").Value), Ct);
        var script = await response.Content.ReadAsStringAsync(Ct);
        Assert.Contains("\"Copied.\":[\"Kopiert.\"]", script);
        Assert.DoesNotContain("January", script);
        Assert.Contains("immutable", $"{response.Headers.CacheControl}");
    }
}
