using System.Net;
using VideoPlatform.Web.Components;

namespace Web.Tests;

/// <summary>Playlists, share links, chapters and the links in descriptions.</summary>
public sealed class CoursePageTests(Site site) : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string Second = "0194720e-8c10-7b5e-9d3a-2f6b1c0e0002";
    private const string Markup = "<script>alert(1)</script>";

    private const string Playlist = $$"""
        {"id":"{{Id}}","title":"{{Markup}}","description":"{{Markup}}","visibility":"public",
         "author":{"id":"{{Id}}","display_name":"{{Markup}}"},
         "videos":[{{Fixtures.Video}},{"title":"Waits","status":"pending"},{"id":"{{Second}}","title":"Two","status":"ready"}]}
        """;

    [Theory]
    [InlineData("See https://a.example/x?y=1&t=1:30.", 0, "See [https://a.example/x?y=1&t=1:30].")]
    [InlineData("(https://a.example/Cell_(biology)), www.b.example!", 0, "([https://a.example/Cell_(biology)]), [https://www.b.example]!")]
    [InlineData("javascript:alert(1) https:// me@www.example.com", 0, "javascript:alert(1) https:// me@www.example.com")]
    [InlineData("0:00, (1:30) 0:02:00 9:00 1:75 1:30 pm", 0, "[0], ([90]) [120] 9:00 1:75 1:30 pm")]
    [InlineData("0:00 1:30", -20, "[0] [70]")]
    public void Addresses_and_times_within_the_video_become_links(string text, double shift, string expected)
    {
        var parts = DescriptionLinks.Split(text, 200, shift);
        Assert.Equal(expected, string.Concat(parts.Select(part => part is (_, null, null) ? part.Text : $"[{part.Url}{part.Seconds}]")));
    }

    [Fact]
    public void A_time_after_a_cut_moves_and_one_within_it_leads_to_its_join()
    {
        var parts = DescriptionLinks.Split("0:10 0:40 1:30", 200, 0, [new(0, 0), new(60, -30)]);
        Assert.Equal([10, 30, 60], parts.Select(part => part.Seconds).OfType<double>());
    }

    [Fact]
    public void Any_description_keeps_its_text_and_links_only_to_the_web()
    {
        var random = RunOrder.NewRandom();
        string[] pieces = ["https://", "www.", "javascript:", "a", ".", "(", ")", "[", "]", "1:30", ":", "7", " ", "\n", "\"", "細"];
        for (var round = 0; round < 1000; round++)
        {
            var text = string.Concat(random.GetItems(pieces, 20));
            var parts = DescriptionLinks.Split(text, 0, 0).ToList();
            Assert.Equal(text, string.Concat(parts.Select(part => part.Text)));
            Assert.All(parts.Select(part => part.Url).OfType<string>(), url => Assert.StartsWith("https://", url));
        }
    }

    [Theory]
    [InlineData("/playlists", $"/playlists/{Id}/edit")]
    [InlineData($"/playlists/{Id}", $"/watch/{Second}?list={Id}")]
    [InlineData($"/playlists/{Id}/edit", "Unlisted, but this course shows it")]
    [InlineData($"/watch/{Id}?list={Id}", $"class=\"next\" href=\"/watch/{Second}?list={Id}")]
    [InlineData($"/embed/playlists/{Id}", $"class=\"next\" href=\"/embed/playlists/{Id}?v={Second}")]
    [InlineData($"/authors/{Id}", $"/playlists/{Id}")]
    [InlineData($"/authors/{Id}", "<img src=\"/cover.jpg\"")]
    [InlineData($"/videos/{Id}?tab=chapters", ">1:01.5 &lt;script")]
    public async Task Each_page_leads_on_and_shows_texts_as_text(string page, string expected)
    {
        site.Answer("/api/v1/playlists", 200, $$"""{"playlists":[{{Playlist}}]}""");
        const string Course = $$"""{"id":"{{Id}}","title":"{{Markup}}","editable":true,"cover":"/cover.jpg"}""";
        site.Answer("/api/v1/courses", 200, $$"""{"courses":[{{Course}}]}""");
        site.Answer($"/api/v1/playlists/{Id}", 200, Playlist);
        site.Answer($"/api/v1/public/playlists/{Id}", 200, Playlist);
        site.Answer(
            $"/api/v1/public/authors/{Id}",
            200,
            $$"""{"display_name":"{{Markup}}","playlists":[{{Playlist}}],"courses":[{{Course}}],"videos":[]}"""
        );
        site.Answer("/api/v1/videos", 200, Fixtures.Videos);
        site.Answer($"/api/v1/videos/{Id}", 200, Fixtures.Video);
        site.Answer($"/api/v1/videos/{Id}/chapters", 200, $$"""{"origin":"file","chapters":[{"start":61.5,"title":"{{Markup}}"}]}""");
        site.Answer($"/api/v1/public/videos/{Id}", 200, Fixtures.Video);

        var (status, html, _) = await site.OpenAsync(page);
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains(expected, html);
        Assert.DoesNotContain(Markup, html);
    }

    [Theory]
    [InlineData("/shared", 200, $"/shared?v={Second}&amp;autoplay=1#the-secret\"")]
    [InlineData($"/shared?v={Id}", 200, $"/shared?v={Id}#the-secret\"")]
    [InlineData("/embed/shared", 200, "<media-controller")]
    [InlineData("/embed/shared", 401, "This link needs a password")]
    [InlineData("/shared", 404, "This link does not work")]
    public async Task A_share_link_s_page_needs_the_header_and_does_not_pass_on_the_password(string page, int status, string expected)
    {
        site.Answer("/api/v1/public/shared", status, $$"""{"playlist":{{Playlist}}}""");
        site.Answer($"/api/v1/public/videos/{Id}", 200, Fixtures.Video);
        Assert.DoesNotContain(expected, (await site.OpenAsync(page, isSignedIn: false)).Html);

        using var response = await site.Http.SendAsync(HttpMethod.Get, page, ("X-Share-Link", "the-secret.the-proof"));
        var html = await response.Content.ReadAsStringAsync(Ct);
        Assert.Contains(expected, html);
        Assert.DoesNotContain("the-proof", html);
        Assert.DoesNotContain(site.Addresses, address => address.Contains("the-secret"));
        Assert.True(response.Headers.CacheControl!.NoStore);
    }
}
