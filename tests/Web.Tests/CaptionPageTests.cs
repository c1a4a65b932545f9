namespace Web.Tests;

public sealed class CaptionPageTests(Site site) : IClassFixture<Site>
{
    private const string Api = $"/api/v1/videos/{Fixtures.Id}";

    [Theory]
    [InlineData("completed", "No captions yet")]
    [InlineData("processing", "<progress value=\"0.4\"")]
    [InlineData("failed", "No speech.")]
    public async Task The_tab_shows_the_state_of_a_transcription(string status, string expected)
    {
        var job = $$"""{"id":"{{Fixtures.Id}}","kind":"transcribe","error":{"reason":"No speech."},"status":"{{status}}","progress":40}""";
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer($"{Api}/captions", 200, """{"captions":[],"can_transcribe":true}""");
        site.Answer("/api/v1/jobs", 200, $$"""{"jobs":[{{job}}]}""");
        site.Answer($"/api/v1/jobs/{Fixtures.Id}", 200, job);
        var (_, html, _) = await site.OpenAsync($"/videos/{Fixtures.Id}?tab=captions");
        Assert.Contains(expected, html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("none", "No captions yet")]
    [InlineData("forced", "Only forced subtitles")]
    [InlineData("live", "Live captions, not reviewed")]
    public async Task A_video_that_needs_captions_says_why_and_links_to_its_tab(string reason, string expected)
    {
        var video = $$"""{"id":"{{Fixtures.Id}}","title":"<b>","visibility":"private","views":1,"reason":"{{reason}}"}""";
        site.Answer("/api/v1/captions/needed", 200, $$"""{"videos":[{{video}}],"next":"later"}""");
        var (_, html, _) = await site.OpenAsync("/library/captions");
        string[] parts = [expected, $"/videos/{Fixtures.Id}?tab=captions", "&lt;b&gt;", "1 view in", "/library/captions?after=later"];
        Assert.All(parts, part => Assert.Contains(part, html, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_tab_offers_to_review_live_captions_and_does_not_list_descriptions_among_them()
    {
        const string Tracks = """
            {"captions":[{"language":"en","label":"English","origin":"embedded","needs_review":true}],
            "descriptions":[{"language":"en-x-describe","label":"Scenes","origin":"owner"}]}
            """;
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer($"{Api}/captions", 200, Tracks);
        site.Answer("/api/v1/jobs", 200, """{"jobs":[]}""");
        var (_, html, _) = await site.OpenAsync($"/videos/{Fixtures.Id}?tab=captions");
        Assert.Matches("(?s)From the live stream.*Mark as reviewed: English.*<h2>Spoken descriptions.*Edit Scenes", html);
    }

    [Theory]
    [InlineData("de", "de")]
    [InlineData("other", "gsw")]
    public async Task A_typed_code_counts_only_when_no_listed_language_is_chosen(string chosen, string expected)
    {
        site.Asked.Clear();
        site.Answer($"{Api}/captions/{expected}/transcribe", 200, "{}");
        using var response = await site.PostAsync(
            $"/web/videos/{Fixtures.Id}/captions/transcribe",
            "/upload",
            ("language", chosen),
            ("other_language", " gsw ")
        );
        Assert.Equal(System.Net.HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task The_upload_page_has_the_server_pair_its_files()
    {
        using var response = await site.PostAsync(
            "/web/caption-names",
            "/upload",
            ("captions", "a (German).srt/b.srt"),
            ("videos", "a.mp4")
        );
        Assert.Equal(
            """{"pairs":[{"videos":["a.mp4"],"language":"de"},{"videos":[],"language":null}]}""",
            await response.Content.ReadAsStringAsync(Ct)
        );
    }

    [Fact]
    public async Task A_spoken_word_is_text_that_links_to_its_moment()
    {
        var video = Fixtures.Video[..^1] + ""","moments":[{"start":62.5,"language":"en","text":"<b> \u0002cells\u0003"}]}""";
        site.Answer("/api/v1/public/videos", 200, $$"""{"videos":[{{video}}]}""");
        var (_, html, _) = await site.OpenAsync("/?q=cell", isSignedIn: false);
        Assert.Contains($"href=\"/watch/{Fixtures.Id}?t=62.5\"", html, StringComparison.Ordinal);
        Assert.Contains("&lt;b&gt; <mark>cells</mark>", html, StringComparison.Ordinal);
    }
}
