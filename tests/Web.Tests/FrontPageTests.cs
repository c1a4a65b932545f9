namespace Web.Tests;

public sealed class FrontPageTests : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;

    private const string Videos = $$"""
        {"id":"{{Id}}","videos":[{"id":"{{Id}}","title":"Cells","status":"ready","duration":60.5,"author":{"display_name":"<Ada>"},
                                  "moments":[{"start":2.5,"language":"en","text":"membrane"}]}]}
        """;

    private readonly Site _site;

    public FrontPageTests(Site site)
    {
        _site = site;
        site.Addresses.Clear();
        site.Answer("/api/v1/public/videos", 200, """{"videos":[]}""");
        site.Answer("/api/v1/videos", 200, Videos);
        site.Answer($"/api/v1/public/playlists/{Id}", 200, Videos);
        site.Answer("/api/v1/public/shared", 200, $$"""{"playlist":{{Videos}} }""");
        site.Answer("/api/v1/courses", 200, """{"courses":[{"id":"ch_1","kind":"channel","title":"<Hall>"}],"next":"n"}""");
    }

    [Theory]
    [InlineData("/", "courses?scope=mine&limit=12", "href=\"/live/ch_1\"")]
    [InlineData("/", "videos?scope=shared&status=ready&through=video&limit=4", "&lt;Ada&gt;")]
    [InlineData("/?through=course", "videos?limit=24&scope=shared&status=ready&through=course", "New in your courses")]
    [InlineData("/?q=hall", "courses?q=hall&limit=8", "&lt;Hall&gt;")]
    [InlineData("/courses?scope=mine", "courses?scope=mine&limit=48", "scope=mine&amp;after=n")]
    [InlineData($"/web/unfinished?ids={Id}", $"videos?video_ids={Id}&scope=findable&status=ready&limit=100", "max=\"60.5\"")]
    [InlineData($"/playlists/{Id}?q=membrane", $"public/playlists/{Id}?q=membrane", $"list={Id}&amp;autoplay=1&amp;t=2.5")]
    public async Task A_member_sees_what_the_API_finds(string page, string request, string expected)
    {
        var (_, html, _) = await _site.OpenAsync(page);
        Assert.Contains($"/api/v1/{request}", _site.Addresses);
        Assert.Contains(expected, html);
        Assert.DoesNotContain("class=\"hero\"", html);
    }

    [Fact]
    public async Task A_list_that_fails_is_reported_above_the_others()
    {
        _site.Answer("/api/v1/courses", 429, "{}");
        Assert.Matches("(?s)could not be loaded.*New in your courses", (await _site.OpenAsync("/")).Html);
    }

    [Fact]
    public async Task A_visitor_without_an_account_gets_no_personal_sections()
    {
        var (_, html, _) = await _site.OpenAsync("/?through=video", isSignedIn: false);
        Assert.Contains("Courses for everyone", html);
        Assert.DoesNotMatch("data-unfinished|Your courses|Shared with you", html);
    }

    [Fact]
    public async Task A_search_behind_a_share_link_keeps_the_secret_in_the_fragment()
    {
        using HttpRequestMessage request = new(HttpMethod.Get, "/shared?q=membrane") { Headers = { { "X-Share-Link", "secret.proof" } } };
        using var response = await _site.Http.SendAsync(request, Ct);
        var html = await response.Content.ReadAsStringAsync(Ct);
        Assert.Equal(["/api/v1/public/shared?q=membrane"], _site.Addresses);
        Assert.Contains("action=\"/shared#secret\"", html);
        Assert.Contains($"/shared?v={Id}&amp;autoplay=1&amp;t=2.5#secret\"", html);
    }
}
