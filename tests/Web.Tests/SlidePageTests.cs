namespace Web.Tests;

public sealed class SlidePageTests(Site site) : IClassFixture<Site>
{
    private const string Api = $"/api/v1/videos/{Fixtures.Id}";
    private const string Slide = $$"""{"id":"{{Fixtures.Id}}","start":61.5,"heading":"<b>","text":"<b>\n<i>","approved":""";

    [Theory]
    [InlineData("none", true, "", "can be found and read", "Find slides")]
    [InlineData("none", false, "", "no worker has Tesseract")]
    [InlineData("queued", true, "", "Waiting for idle time.", "data-every")]
    [InlineData("processing", true, "", "<progress value=\"0.4\"")]
    [InlineData("failed", true, "", "has failed. No &lt;disk&gt;.", "Find again")]
    [InlineData("completed", true, "", "This video has no slides.")]
    [InlineData("completed", true, Slide + "false}", "Approve 1 slide<", $"name=\"ids\" value=\"{Fixtures.Id}\"", "&lt;b&gt;", "&lt;i&gt;")]
    [InlineData("completed", false, Slide + "true}", "Viewers see these slides", "Use the headings as chapters")]
    public async Task The_tab_shows_each_state(string status, bool canFind, string slides, params string[] expected)
    {
        var job = status is "none" or "completed"
            ? "null"
            : $$$"""{"status":"{{{status}}}","progress":40,"error":{"reason":"No <disk>."}}""";
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer(
            $"{Api}/slides",
            200,
            $$"""{"status":"{{status}}","can_find":{{(canFind ? "true" : "false")}},"slides":[{{slides}}],"job":{{job}}}"""
        );
        var (_, html, _) = await site.OpenAsync($"/videos/{Fixtures.Id}?tab=slides");
        Assert.All(expected, text => Assert.Contains(text, html, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_watch_page_links_each_slide_to_its_moment()
    {
        const string Slides = """{"slides":[{"start":61.5,"heading":"<b>","picture":"/stream/picture"}],""";
        site.Answer($"/api/v1/public/videos/{Fixtures.Id}", 200, Slides + Fixtures.Video.TrimStart()[1..]);
        var (_, html, _) = await site.OpenAsync($"/watch/{Fixtures.Id}");
        Assert.Matches("(?s)slide-strip.*t=61.5\" data-seek=\"61.5\".*src=\"/stream/picture\".*1:01.*&lt;b&gt;", html);
    }
}
