using System.Net;

namespace Web.Tests;

/// <summary>The library, the jobs, and the admins' page.</summary>
public sealed class ListPageTests(Site site) : IClassFixture<Site>
{
    private const string Admin = """
        {"id":"0194720e-8c10-7b5e-9d3a-2f6b1c0e4a71","email":"ada@example.com","role":"admin",
         "tier":"free","created_at":"2026-11-01T00:00:00Z","quota":0,"used_quota":3}
        """;

    private const string DeadId = "0194720e-8c10-7b5e-9d3a-2f6b1c0e00dd";

    private const string Dead = $$"""
        "id":"{{DeadId}}","job_id":"0194720e-8c10-7b5e-9d3a-2f6b1c0e00aa","video_id":"{{Fixtures.Id}}","category":"storage",
        "reason":"The source is missing.","attempts":6,"failed_at":"2026-12-20T10:00:00Z"
        """;

    [Fact]
    public async Task Filters_of_the_library_reach_the_api_and_stay_in_its_addresses()
    {
        site.Answer("/api/v1/videos", 200, Fixtures.Videos);
        var (_, html, _) = await site.OpenAsync("/library?q=sea&status=ready&visibility=public&tag=a%26b&since=week&view=table");
        var asked = site.Addresses.Last(address => address.StartsWith("/api/v1/videos?", StringComparison.Ordinal));
        Assert.All(
            (string[])["q=sea", "status=ready", "visibility=public", "tag=a%26b", "sort=relevance", "scope=own", "created_after="],
            filter => Assert.Contains(filter, asked, StringComparison.Ordinal)
        );
        Assert.Contains(
            "?q=sea&amp;status=ready&amp;visibility=public&amp;tag=a%26b&amp;since=week&amp;view=table&amp;after=x",
            html,
            StringComparison.Ordinal
        );
        Assert.Contains("<option value=\"ready\" selected", html, StringComparison.Ordinal);
        Assert.Contains("<input type=\"hidden\" name=\"tag\" value=\"a&amp;b\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deleted_video_can_only_be_restored()
    {
        site.Answer(
            "/api/v1/videos",
            200,
            $$"""
            {"videos":[{"id":"{{Fixtures.Id}}","title":"Old","status":"deleted","visibility":"public","created_at":"2026-12-20T10:00:00Z",
             "deleted_at":"2026-12-21T10:00:00Z","poster":"/stream/{{Fixtures.Id}}/poster"}]}
            """
        );
        var (_, html, _) = await site.OpenAsync("/library?status=deleted");
        Assert.DoesNotContain($"/videos/{Fixtures.Id}", html, StringComparison.Ordinal);
        Assert.DoesNotContain("/poster", html, StringComparison.Ordinal);
        Assert.Contains("value=\"restore\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain("value=\"delete\"", html, StringComparison.Ordinal);
    }

    /// <summary>The API adds a token to the addresses of its owner's private videos.</summary>
    [Theory]
    [InlineData("", false)]
    [InlineData("?token=abc", true)]
    public async Task A_private_video_has_pictures_where_the_list_has_its_token(string token, bool isShown)
    {
        site.Answer(
            "/api/v1/videos",
            200,
            $$"""
            {"videos":[{"id":"{{Fixtures.Id}}","title":"Diary","status":"ready","visibility":"private",
             "playback":{"hls":"/stream/{{Fixtures.Id}}/manifest{{token}}"},"poster":"/stream/{{Fixtures.Id}}/poster{{token}}"}]}
            """
        );
        var (_, html, _) = await site.OpenAsync("/library");
        Assert.Equal(isShown, html.Contains("<img src=\"/stream", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_dead_letter_shows_its_video_and_when_asked_its_error_output()
    {
        site.Answer("/api/v1/videos", 200, $$"""{"videos":[{"id":"{{Fixtures.Id}}","title":"Harbour","status":"failed"}]}""");
        site.Answer("/api/v1/dlq", 200, $$"""{"entries":[{{{Dead}}}]}""");
        site.Answer($"/api/v1/dlq/{DeadId}", 200, $$"""{{{Dead}},"stderr_tail":"moov atom <not> found"}""");
        var (_, list, _) = await site.OpenAsync("/jobs?status=dead");
        Assert.Contains("Harbour", list, StringComparison.Ordinal);
        Assert.Contains("The source is missing.", list, StringComparison.Ordinal);
        Assert.DoesNotContain("moov atom", list, StringComparison.Ordinal);
        Assert.Contains($"href=\"/jobs?status=dead&amp;entry={DeadId}\"", list, StringComparison.Ordinal);
        var (_, entry, _) = await site.OpenAsync($"/jobs?status=dead&entry={DeadId}");
        Assert.Contains("moov atom &lt;not&gt; found", entry, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_system_page_shows_what_is_left_when_a_part_fails()
    {
        site.Answer("/api/v1/auth/me", 200, Admin);
        try
        {
            site.Answer("/api/v1/metrics", 200, """{"queue_depth":12,"dlq_depth":1,"active_jobs":2,"healthy_workers":1}""");
            site.Answer(
                "/api/v1/workers/health",
                200,
                """{"workers":[{"worker_id":"worker-1","status":"unhealthy","last_heartbeat":"2026-12-20T10:00:00Z","current_job":null}]}"""
            );
            site.Answer(
                "/api/v1/system/health",
                200,
                """
                {"status":"critical",
                 "alerts":[{"severity":"critical","code":"unhealthy-workers","message":"1 of 2 workers are healthy."}]}
                """
            );
            site.Answer("/health", 503, """{"status":"down","services":[{"name":"storage","state":"down"}]}""");
            site.Answer("/nodes/all", 503, "{}");
            var (status, html, _) = await site.OpenAsync("/system");
            Assert.True(status == HttpStatusCode.OK, html);
            Assert.Contains("<strong>127.0.0.1</strong>", html, StringComparison.Ordinal);
            Assert.Contains($"<strong>http://{site.Http.BaseAddress!.Authority}</strong>", html, StringComparison.Ordinal);
            Assert.All(
                (string[])["1 of 2 workers are healthy.", "data-value=\"12\"", "No heartbeat", "data-state=\"down\"", "does not answer"],
                text => Assert.Contains(text, html, StringComparison.Ordinal)
            );
        }
        finally
        {
            site.Answer("/api/v1/auth/me", 200, Fixtures.Me);
        }
    }
}
