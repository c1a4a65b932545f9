using AngleSharp.Html.Parser;

namespace Web.Tests;

public sealed class LinkPreviewTests(Site site) : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string Videos = """[{"poster":"/stream/a/poster?token=secret"},{},{"poster":"/stream/b/poster"}]""";

    [Theory]
    [InlineData(
        $"/playlists/{Id}",
        $"/api/v1/public/playlists/{Id}",
        $$"""{"title":"Fractions","description":"All <lessons>","videos":{{Videos}}}""",
        "Fractions|All <lessons>|/stream/b/poster"
    )]
    [InlineData($"/playlists/{Id}", $"/api/v1/public/playlists/{Id}", """{"title":"Empty","videos":[]}""", "Empty|Empty|")]
    [InlineData(
        $"/authors/{Id}",
        $"/api/v1/public/authors/{Id}",
        $$"""{"display_name":"Ada","playlists":[],"videos":{{Videos}}}""",
        "Ada|Videos and courses by Ada|/stream/b/poster"
    )]
    [InlineData(
        "/live/show",
        "/stream/show/status",
        """{"title":"Sunday","state":"offline","poster":"/stream/show/poster"}""",
        "Sunday|Live broadcasts on VideoPlatform|/stream/show/poster"
    )]
    public async Task A_link_has_a_title_a_description_and_a_picture_that_everyone_can_load(
        string page,
        string asked,
        string json,
        string preview
    )
    {
        site.Answer(asked, 200, json);
        var origin = site.Http.BaseAddress!.ToString().TrimEnd('/');

        using var document = new HtmlParser().ParseDocument((await site.OpenAsync($"{page}?after=x", isSignedIn: false)).Html);

        string? Tag(string name) => document.QuerySelector($"head [property='og:{name}']")?.GetAttribute("content");
        Assert.Equal(preview.Replace("|/", $"|{origin}/"), $"{Tag("title")}|{Tag("description")}|{Tag("image")}");
        Assert.Equal(origin + page, Tag("url"));
    }

    [Fact]
    public void A_long_description_is_not_cut_within_a_character() =>
        Assert.Equal(
            $"{new string('a', 199)}…",
            VideoPlatform.Web.Components.LinkPreview.SummaryOf($"{new string('a', 199)}😀 and more", "Title")
        );
}
