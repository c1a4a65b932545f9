using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using VideoPlatform.Web.Languages;

namespace Web.Tests.Languages;

/// <summary>In the pseudo-locale, a word of plain letters is a name, or comes from a user, or cannot be translated.</summary>
public sealed class PseudoLocaleTests(Site site) : IClassFixture<Site>
{
    private const string Names = "VideoPlatform HLS DASH OBS Studio ffmpeg";
    private const string Video = $$"""
        {"id":"{{Fixtures.Id}}","title":"東京","tags":[],"visibility":"private","filename":"1.mp4","size":1234567,"duration":83.4,
         "status":"ready","created_at":"2026-12-20T10:00:00Z",
         "warnings":[{"code":"audio","message":"Audio stream 2 (ac4) was left out: it cannot be decoded."}]}
        """;
    private const string Lists = $$"""
        {"videos":[{{Video}}],"total":1,"jobs":[],"entries":[],"streams":[],"api_keys":[],"signing_keys":[],"logins":[],"playlists":[],
         "imports":[],"courses":[{"id":"1","title":"東京","lessons":2,"finished":1,"new_lessons":1,"role":"editor","editable":true}],
         "webhooks":[]}
        """;

    [Theory]
    [InlineData("/", "public/videos", "videos")]
    [InlineData("/library", "videos")]
    [InlineData("/library?view=table", "videos")]
    [InlineData("/upload")]
    [InlineData("/record")]
    [InlineData("/lti/record")]
    [InlineData("/imports", "imports")]
    [InlineData("/courses", "courses")]
    [InlineData("/jobs", "jobs")]
    [InlineData("/account", "auth/logins")]
    [InlineData("/developers", "api-keys", "signing-keys")]
    [InlineData("/web/join")]
    [InlineData("/watch/" + Fixtures.Id)]
    [InlineData("/embed/" + Fixtures.Id)]
    [InlineData("/videos/" + Fixtures.Id)]
    public async Task A_page_has_no_untranslated_word(string page, params string[] lists)
    {
        Array.ForEach(lists, list => site.Answer($"/api/v1/{list}", 200, Lists));
        site.Answer($"/api/v1/videos/{Fixtures.Id}", 200, Video);
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Video);
        site.Language = PseudoLocale.Tag;

        var (status, html, _) = await site.OpenAsync(page);

        Assert.Equal(HttpStatusCode.OK, status);
        using var document = await new HtmlParser().ParseDocumentAsync(html, Ct);
        var texts = document
            .All.Where(element => element.Closest("script, code, pre, textarea, [translate=no]") is null)
            .SelectMany(element =>
                element
                    .Attributes.Where(each => each.Name is "aria-label" or "title" or "placeholder" or "alt" or "data-confirm")
                    .Select(each => each.Value)
                    .Concat(element.ChildNodes.OfType<IText>().Select(node => node.Data))
            );
        Assert.Empty(PlainWordsOf(string.Join(' ', texts)).Except(Names.Split(' ')));
    }

    [Fact]
    public async Task A_form_shows_the_refusal_of_the_API_translated()
    {
        site.Language = PseudoLocale.Tag;
        site.Answer("/api/v1/auth/register", 400, """{"detail":"password must have 12 to 128 characters."}""");
        using var response = await site.PostAsync("/web/sign-up", "/upload", ("email", "a@example.com"), ("password", "short"));
        Assert.Contains("12 ţóó 128", Regex.Unescape(await response.Content.ReadAsStringAsync(Ct)));
    }

    /// <summary>Leaves out addresses and file names.</summary>
    private static IEnumerable<string> PlainWordsOf(string text) =>
        Regex.Matches(Regex.Replace(text, @"\S*\w[@./_]\w\S*", ""), @"\b[A-Za-z]{2,}\b").Select(word => word.Value);
}
