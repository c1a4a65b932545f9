using System.Net;

namespace Web.Tests;

/// <summary>What the pages show and offer in each state of their videos, jobs, streams and keys.</summary>
public sealed class PageStateTests(Site site) : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string At = "\"2026-12-20T10:00:00Z\"";

    [Fact]
    public async Task The_front_page_lists_public_videos_and_marks_what_a_search_found()
    {
        const string Found =
            $$"""{"videos":[{"id":"{{Id}}","title":"Harbour","status":"ready","highlight":"by the \u0002sea\u0003"}],"next":"n"}""";
        site.Answer("/api/v1/public/videos", 200, Found);
        site.Answer("/api/v1/videos", 200, Found);
        await AssertShowsAsync("/", "New videos", $"/watch/{Id}", "?after=n");
        await AssertShowsAsync("/?q=sea", "Results for", "<mark>sea</mark>", "?q=sea&after=n");

        Assert.Contains("/api/v1/videos?q=sea&limit=24&scope=findable&sort=relevance", site.Addresses);
        await AssertShowsAsync("/library", "class=\"search\" action=\"/\"");

        site.Answer("/api/v1/videos", 200, """{"videos":[]}""");
        Assert.Contains("Harbour", (await site.OpenAsync("/?q=sea", isSignedIn: false)).Html, StringComparison.Ordinal);
        await AssertShowsAsync("/?q=sea", "Nothing found", "/library?q=sea");
    }

    [Fact]
    public async Task The_account_lists_keys_and_sessions_and_offers_to_end_the_other_sessions()
    {
        const string Own = "0194720e-8c10-7b5e-9d3a-2f6b1c0e0002";
        site.Answer(
            "/api/v1/auth/logins",
            200,
            $$"""{"logins":[{"id":"{{Own}}","client":"curl/8","current":true},{"id":"{{Id}}","client":"curl/8"}]}"""
        );
        site.Answer(
            "/api/v1/api-keys",
            200,
            $$"""{"api_keys":[{"id":"{{Id}}","name":"Script"},{"id":"{{Own}}","name":"Shop","last_used_at":{{At}}}]}"""
        );
        site.Answer("/api/v1/signing-keys", 200, """{"signing_keys":[{"id":"k1","name":"Course"}]}""");

        var html = await AssertShowsAsync("/account", "37 of 100", $"/account/logins/{Id}/end");
        await AssertShowsAsync("/developers", $"/account/keys/{Id}/revoke", "never used", "last used", "/account/signing-keys/k1/revoke");

        Assert.DoesNotContain($"/account/logins/{Own}/end", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("queued", "", "pause cancel")]
    [InlineData("paused", "", "resume cancel")]
    [InlineData("failed", ""","error":{"category":"input","reason":"Not a video."}""", "retry")]
    [InlineData("completed", $$""","started_at":{{At}},"finished_at":{{At}},"output":{"url":"x","size":1000}""", "download")]
    public async Task A_job_offers_only_what_its_state_allows(string status, string more, string offered)
    {
        site.Answer($"/api/v1/videos/{Id}", 200, Fixtures.Video);
        site.Answer(
            "/api/v1/jobs",
            200,
            $$"""{"jobs":[{"id":"{{Id}}","video_id":"{{Id}}","kind":"ingest","status":"{{status}}"{{more}}}]}"""
        );
        string[] actions = ["pause", "resume", "cancel", "retry", "download"];
        foreach (var page in (string[])["/jobs", $"/videos/{Id}?tab=jobs"])
        {
            var html = await AssertShowsAsync(page);
            Assert.Equal(offered.Split(' '), actions.Where(action => html.Contains($"/jobs/{Id}/{action}", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData("pending", "Queued", "Almost there")]
    [InlineData("failed", "Not a video.", "could not be processed")]
    public async Task A_video_that_cannot_be_played_says_why(string status, string toOwner, string toViewer)
    {
        var video = $$"""{"id":"{{Id}}","title":"Harbour","visibility":"public","status":"{{status}}","reason":"Not a video."}""";
        site.Answer($"/api/v1/videos/{Id}", 200, video);
        site.Answer($"/api/v1/public/videos/{Id}", 200, video);

        var own = await AssertShowsAsync($"/videos/{Id}?tab=renditions", toOwner, "No renditions yet");
        var open = await AssertShowsAsync($"/watch/{Id}", toViewer);

        Assert.DoesNotContain("<media-controller", own + open, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_owner_plays_a_private_video_with_a_token_and_can_make_links()
    {
        site.Answer($"/api/v1/videos/{Id}", 200, $$"""{"id":"{{Id}}","title":"Diary","visibility":"private","status":"ready"}""");
        site.Answer($"/api/v1/videos/{Id}/playback-tokens", 201, """{"token":"abc","playback":{"hls":"/manifest?token=abc"}}""");
        site.Answer($"/api/v1/videos/{Id}/access", 200, SharePanelTests.Access());

        await AssertShowsAsync($"/videos/{Id}?tab=share", "src=\"/manifest?token=abc\"", "/web/share-links", "Only those listed here");
    }

    [Fact]
    public async Task Streams_are_listed_with_their_time_on_air()
    {
        site.Answer(
            "/streams",
            200,
            $$"""
            {"streams":[{"streamId":"talk","title":"Talk","status":"COMPLETE","liveAt":{{At}},"endedAt":"2026-12-20T10:01:23Z"}],"next":"n"}
            """
        );

        await AssertShowsAsync("/live", "href=\"/live/talk\"", "1:23", "?after=n");
    }

    [Theory]
    [InlineData("\"status\":\"FAILED\",\"reason\":\"No input.\"", "The stream was given up", "No input.", "Nothing was recorded.")]
    [InlineData($"\"status\":\"COMPLETE\",\"liveAt\":{At}", "The stream has ended", "The recording is being saved.")]
    [InlineData($"\"status\":\"COMPLETE\",\"videoId\":\"{Id}\"", "The recording is being processed", $"href=\"/videos/{Id}\"")]
    public async Task A_stream_that_is_over_says_what_became_of_its_recording(string state, params string[] texts)
    {
        site.Answer("/streams/talk", 200, $$"""{"streamId":"talk","title":"Talk",{{state}}}""");
        site.Answer($"/api/v1/videos/{Id}", 200, Fixtures.Processing);

        await AssertShowsAsync("/live/talk", texts);
    }

    [Fact]
    public async Task A_fetched_input_shows_its_health_and_not_its_passphrase()
    {
        site.Answer(
            "/streams/talk",
            200,
            """
            {"streamId":"talk","title":"Talk","status":"PROVISIONING",
             "ingest":{"endpoints":[{"url":"srt://encoder:9000?passphrase=sesame"}],"error":"The input was lost.",
              "health":{"picture":{"codec":"h264","width":1280,"height":720,"frameRate":29.97,"kbps":2000,"keyFrameSeconds":8},
                        "sound":{"codec":"aac","sampleRate":44100,"channels":2,"kbps":128},"clockDriftSeconds":0.5,
                        "problems":[{"message":"Key frames are too far apart."}]}}}
            """
        );

        var html = await AssertShowsAsync(
            "/live/talk",
            "srt://encoder:9000",
            "The input was lost.",
            "1280 × 720",
            "every 8 s",
            "44.1 kHz, stereo",
            "+0.5 s since it connected",
            "Key frames are too far apart."
        );

        Assert.DoesNotContain("sesame", html, StringComparison.Ordinal);
    }

    private async Task<string> AssertShowsAsync(string page, params string[] texts)
    {
        var (status, encoded, _) = await site.OpenAsync(page);
        var html = WebUtility.HtmlDecode(encoded);
        Assert.True(status == HttpStatusCode.OK, html);
        Assert.All(texts, text => Assert.Contains(text, html, StringComparison.Ordinal));
        return html;
    }
}
