namespace Web.Tests;

/// <summary>The page of one video, for its owner.</summary>
public sealed class VideoPageTests(Site site) : IClassFixture<Site>
{
    private const string Page = $"/videos/{Fixtures.Id}";
    private const string Api = $"/api/v1/videos/{Fixtures.Id}";
    private const string JobId = "0194720e-8c10-7b5e-9d3a-2f6b1c0e00aa";

    [Theory]
    [InlineData("", "name=\"visibility\"")]
    [InlineData("share", $"/embed/{Fixtures.Id}")]
    [InlineData("renditions", "Every segment begins with a key frame")]
    [InlineData("jobs", "No jobs")]
    [InlineData("events", "Processing began")]
    [InlineData("json", "YOUR_KEY")]
    public async Task Each_tab_has_its_part_beside_the_player(string tab, string expected)
    {
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer($"{Api}/conformance", 200, """{"checks":[{"name":"start-with-key-frame","passed":true,"detail":"4 tracks"}]}""");
        site.Answer(
            $"{Api}/history",
            200,
            """{"transitions":[{"status":"pending","at":"2026-12-20T10:00:00Z"},{"status":"processing","at":"2026-12-20T10:00:01Z"}]}"""
        );
        site.Answer("/api/v1/jobs", 200, """{"jobs":[]}""");
        var (_, html, _) = await site.OpenAsync($"{Page}?tab={tab}");
        Assert.Contains("<media-controller", html, StringComparison.Ordinal);
        Assert.Contains(expected, html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Warnings_are_shown_as_text()
    {
        site.Answer(Api, 200, Fixtures.Video);
        var (_, plain, _) = await site.OpenAsync(Page);
        Assert.DoesNotContain("data-warning", plain, StringComparison.Ordinal);

        site.Answer(Api, 200, Fixtures.Video[..^1] + ""","warnings":[{"code":"audio_left_out","message":"No decoder for <b>."}]}""");
        var (_, html, _) = await site.OpenAsync(Page);
        Assert.Contains("data-warning=\"audio_left_out\"", html, StringComparison.Ordinal);
        Assert.Contains("No decoder for &lt;b&gt;.", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "Correct the audio")]
    [InlineData("processing", "The audio is being corrected.")]
    [InlineData("failed", "The audio could not be corrected.")]
    public async Task An_audio_fault_has_a_button_unless_it_is_being_corrected(string? status, string text)
    {
        var pending = $$"""
            {"version":2,"status":"{{status}}","start":0,"audio_corrected":true,"job":{"id":"{{JobId}}","video_id":"{{Fixtures.Id}}",
            "kind":"ingest","status":"{{status}}","priority":5,"progress":40,"created_at":"2026-12-20T10:00:00Z"} },
            """;
        site.Answer(Api, 200, Fixtures.Video[..^1] + ""","warnings":[{"code":"audio_channels_cancel","message":"They cancel."}]}""");
        site.Answer($"{Api}/versions", 200, $$"""{"versions":[{{(status is null ? "" : pending)}}{"version":1,"status":"current"}]}""");

        var (_, html, _) = await site.OpenAsync(Page);

        Assert.Contains("They cancel.", html, StringComparison.Ordinal);
        Assert.Contains(text, html, StringComparison.Ordinal);
        Assert.Equal(status != "processing", html.Contains($"/web{Page}/audio-correction", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_running_job_shows_how_far_each_of_its_tasks_is()
    {
        const string Job = $$"""
            "id":"{{JobId}}","video_id":"{{Fixtures.Id}}","kind":"ingest","status":"processing","priority":5,"progress":40,
            "created_at":"2026-12-20T10:00:00Z"
            """;
        const string Tasks = """
            {"kind":"plan","status":"done","progress":100,"attempt":1},
            {"kind":"chunk","status":"done","progress":100,"attempt":1},
            {"kind":"chunk","status":"leased","progress":50,"attempt":2,"worker_id":"worker-1","error":"timeout"},
            {"kind":"finalize","status":"waiting","progress":0,"attempt":1}
            """;
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer("/api/v1/jobs", 200, $$"""{"jobs":[{{{Job}}}]}""");
        site.Answer($"/api/v1/jobs/{JobId}", 200, $$"""{{{Job}},"tasks":[{{Tasks}}]}""");
        var (_, html, _) = await site.OpenAsync($"{Page}?tab=jobs");
        Assert.Contains("1 of 2 parts", html, StringComparison.Ordinal);
        Assert.Contains("Part 2, 50%, worker-1, attempt 2, last failure: timeout", html, StringComparison.Ordinal);
        Assert.Contains($"/web/jobs/{JobId}/pause", html, StringComparison.Ordinal);
        Assert.Contains("data-every=\"2\"", html, StringComparison.Ordinal); // progress has no events
    }

    [Fact]
    public async Task Its_history_is_told_in_words_with_the_newest_first()
    {
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer(
            $"{Api}/history",
            200,
            """
            {"transitions":[{"status":"failed","at":"2026-12-20T10:00:00Z","reason":"Not a video."},
                            {"status":"deleted","at":"2026-12-20T10:01:00Z"},
                            {"status":"failed","at":"2026-12-20T10:02:00Z"}]}
            """
        );
        site.Answer(
            "/api/v1/jobs",
            200,
            $$"""
            {"jobs":[{"id":"{{JobId}}","video_id":"{{Fixtures.Id}}","kind":"transcode","status":"completed",
                      "config":{"resolution":"720p","output_format":"mp4"},
                      "created_at":"2026-12-20T10:03:00Z","finished_at":"2026-12-20T10:04:00Z"}]}
            """
        );
        var (_, html, _) = await site.OpenAsync($"{Page}?tab=events");
        string[] told = ["File ready", "File ordered", "Restored", "Deleted", "Not a video."];
        Assert.Equal(told, told.OrderBy(text => html.IndexOf(text, StringComparison.Ordinal)));
        Assert.All(told, text => Assert.Contains(text, html, StringComparison.Ordinal));
    }
}
