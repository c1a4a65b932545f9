using System.Net;

namespace Web.Tests;

/// <summary>The pages of live streams.</summary>
public sealed class LivePageTests(Site site) : IClassFixture<Site>
{
    private static readonly string[] _states =
    [
        "ValidateProvisionRequest",
        "PersistProvisionRequest",
        "EmitProvisionRequestedEvent",
        "ProvisionEncoderInfrastructure",
        "ConfigurePlaybackEndpoints",
        "AwaitLifecycleConfirmation",
        "PublishReadyNotification",
        "RecordCompletion",
        "WorkflowSucceeded",
        "HandleProvisionFailure",
        "WorkflowFailed",
    ];

    [Fact]
    public async Task The_owner_gets_the_key_masked_and_sees_the_current_step()
    {
        site.Answer("/streams/talk", 200, StreamThatIs("PROVISIONING"));
        var (status, html, _) = await site.OpenAsync("/live/talk");
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains("type=\"password\" value=\"talk?key=secret\"", html, StringComparison.Ordinal);
        Assert.Contains("rtmp://127.0.0.1:1935/live/KEY", html, StringComparison.Ordinal); // the command that is shown
        Assert.All(_states, state => Assert.Contains($"data-key=\"{state}\"", html, StringComparison.Ordinal));
        Assert.Contains("class=\"now\" data-key=\"AwaitLifecycleConfirmation\" aria-current=\"step\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_editor_watches_a_channel_with_a_token_and_gets_only_its_details_to_change()
    {
        const string Id = "ch_0123456789abcdef";
        const string Channel = $$"""{"id":"{{Id}}","title":"Sunday","token":"mine","recordings":[],"role":"editor"}""";
        site.Answer($"/api/v1/public/channels/{Id}", 200, Channel);
        site.Answer($"/api/v1/channels/{Id}", 200, Channel);
        site.Answer($"/stream/{Id}/status", 200, """{"title":"Sunday","state":"offline"}""");

        var page = (await site.OpenAsync($"/live/{Id}")).Html;
        Assert.Contains("/status?token=mine", page, StringComparison.Ordinal);
        Assert.Contains($"href=\"/channels/{Id}\"", page, StringComparison.Ordinal);
        Assert.DoesNotContain("name=\"visibility\"", (await site.OpenAsync($"/channels/{Id}")).Html, StringComparison.Ordinal);
        using var saved = await site.PostAsync($"/web/channels/{Id}/details", $"/channels/{Id}", ("title", "Monday"));
        Assert.Contains(site.Asked, asked => asked is { Method: "PATCH", Body: """{"title":"Monday"}""" });
    }

    [Theory]
    [InlineData("live", "\"/stream/show/manifest\"", "autoplay muted")]
    [InlineData("interrupted", "\"/stream/show/manifest\"", "12 watching")]
    [InlineData("recorded", "\"/stream/video/manifest\"", "src=\"/stream/video/manifest\"")]
    [InlineData("scheduled", "null", "6 Jan 2030, 10:00 UTC")]
    [InlineData("cancelled", "null", "This stream was cancelled")]
    public async Task The_page_and_the_embed_show_the_title_and_the_true_state(string state, string manifest, string text)
    {
        site.Answer(
            "/stream/show/status",
            200,
            $$"""{"title":"Sunday","state":"{{state}}","startTime":"2030-01-06T10:00:00Z","viewers":12,"manifest":{{manifest}}}"""
        );
        foreach (var page in (string[])["/live", "/embed"])
        {
            var html = (await site.OpenAsync($"{page}/show", isSignedIn: false)).Html;
            Assert.All((string[])[">Sunday<", text], each => Assert.Contains(each, html, StringComparison.Ordinal));
            Assert.DoesNotContain("For your encoder", html, StringComparison.Ordinal);
            Assert.Equal(HttpStatusCode.NotFound, (await site.OpenAsync($"{page}/unknown", isSignedIn: false)).Status);
        }

        Assert.Contains(
            "/embed/show",
            await site.Http.GetStringAsync($"/oembed?url={site.Http.BaseAddress}live/show", Ct),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("push", "", "rtmp://127.0.0.1:1935/live/live-")]
    [InlineData("fetch", "srt://encoder.example.com:9000", "srt://encoder.example.com:9000")]
    public async Task The_form_asks_for_a_stream_from_the_chosen_source(string source, string address, string expected)
    {
        site.Answer("/streams", 202, "{}");
        using var answer = await site.PostAsync("/web/streams", "/upload", ("title", "Talk"), ("source", source), ("address", address));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Contains($"\"url\":\"{expected}", site.Asked.Last(asked => asked.Method == "POST").Body, StringComparison.Ordinal);
    }

    /// <summary>Only a running broadcast can be complete.</summary>
    [Theory]
    [InlineData("LIVE", "COMPLETE")]
    [InlineData("PROVISIONING", "FAILED")]
    public async Task Ending_a_stream_asks_for_a_status_that_it_can_have(string status, string expected)
    {
        site.Answer("/streams/talk", 200, StreamThatIs(status));
        site.Answer("/streams", 200, "{}");
        using var answer = await site.PostAsync("/web/streams/talk/end", "/upload");
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Contains($"\"status\":\"{expected}\"", site.Asked.Last(asked => asked.Method == "PUT").Body, StringComparison.Ordinal);
    }

    private static string StreamThatIs(string status) =>
        $$"""
            {"streamId":"talk","title":"Talk","status":"{{status}}","startTime":"2026-12-20T10:00:00Z","acceptedAt":"2026-12-20T10:00:00Z",
             "ingest":{"endpoints":[],"pushUrl":"rtmp://127.0.0.1:1935/live/talk?key=secret"},"videoId":"{{Fixtures.Id}}",
             "workflow":{"name":"x","state":"AwaitLifecycleConfirmation","enteredAt":"2026-12-20T10:00:02Z","attempt":1,
              "steps":[{"state":"ValidateProvisionRequest","enteredAt":"2026-12-20T10:00:00Z","leftAt":"2026-12-20T10:00:01Z","seconds":1,
                        "attempts":1,"outcome":"Success"},
                       {"state":"AwaitLifecycleConfirmation","enteredAt":"2026-12-20T10:00:02Z","seconds":5,"attempts":1}]} }
            """;
}
