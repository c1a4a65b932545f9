using System.Net;
using VideoPlatform.Web.Actions;
using VideoPlatform.Web.Components;

namespace Web.Tests;

public sealed class EmbedPageTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public void A_code_has_a_title_that_stays_text_and_the_shape_of_its_video() =>
        Assert.Equal(
            """<iframe src="/e?a=1&amp;b=2" width="360" height="640" title="&quot;&gt;&lt;b&gt;" """
                + """allow="autoplay; fullscreen; picture-in-picture" """
                + """style="border:0;max-width:100%;height:auto;aspect-ratio:360/640"></iframe>""",
            EmbedCodes.For("/e?a=1&b=2", "\"><b>", EmbedCodes.SizeOf(new() { Width = 1080, Height = 1920 }))
        );

    [Theory]
    [InlineData("unlisted", "ready", true)]
    [InlineData("public", "processing", true)]
    [InlineData("public", "failed", false)]
    [InlineData("internal", "ready", false)]
    [InlineData("private", "ready", false)]
    public async Task The_share_tab_offers_a_code_only_if_it_will_play(string visibility, string status, bool isOffered)
    {
        site.Answer($"/api/v1/videos/{Fixtures.Id}", 200, Fixtures.Video.Replace("unlisted", visibility).Replace("ready", status));
        var (code, html, _) = await site.OpenAsync($"/videos/{Fixtures.Id}?tab=share");
        Assert.Equal((HttpStatusCode.OK, isOffered), (code, html.Contains("&lt;iframe")));
    }

    [Theory]
    [InlineData($"/embed/{Fixtures.Id}?token=expired", $"/watch/{Fixtures.Id}")]
    [InlineData($"/embed/playlists/{Fixtures.Id}", $"/playlists/{Fixtures.Id}")]
    [InlineData("/embed/show", "/live/show")]
    public async Task A_frame_that_cannot_play_offers_its_page_in_a_new_tab(string embed, string page)
    {
        var (status, html, response) = await site.OpenAsync(embed, isSignedIn: false);
        Assert.Equal(HttpStatusCode.NotFound, status);
        Assert.Contains($"href=\"{new Uri(site.Http.BaseAddress!, page)}\" target=\"_blank\"", html);
        Assert.DoesNotContain("<header", html);
        Assert.EndsWith("frame-ancestors *", response.Headers.GetValues("Content-Security-Policy").Single());
    }

    [Theory]
    [InlineData("/assets/player.js", true)]
    [InlineData("/embed/shared", true)]
    [InlineData("/shared", false)]
    [InlineData("/library", false)]
    public async Task A_sandboxed_frame_can_read_only_scripts_and_embeds_and_never_with_a_cookie(string path, bool isReadable)
    {
        var (_, _, response) = await site.OpenAsync(path);
        Assert.Equal(isReadable, response.Headers.Contains("Access-Control-Allow-Origin"));
        Assert.False(response.Headers.Contains("Access-Control-Allow-Credentials"));
    }

    [Fact]
    public void A_poster_s_size_is_read_from_its_header_and_a_damaged_one_throws_nothing()
    {
        byte[] jpeg = [0xFF, 0xD8, 0xFF, 0xFE, 0, 4, 0xFF, 0xC0, 0xFF, 0xC0, 0, 17, 8, 1, 104, 2, 128, 3];
        Assert.Equal((640, 360), PosterSize.Of(jpeg));
        Random random = new(3);
        for (var round = 0; round < 2000; round++)
        {
            var damaged = jpeg[..random.Next(1, 16)];
            damaged[random.Next(damaged.Length)] = (byte)random.Next(256);
            Assert.Null(Record.Exception(() => PosterSize.Of(damaged)));
        }
    }
}
