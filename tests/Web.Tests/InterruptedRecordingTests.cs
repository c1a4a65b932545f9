namespace Web.Tests;

public sealed class InterruptedRecordingTests(Site site) : IClassFixture<Site>
{
    private const string Route = "/api/v1/interrupted-recordings";

    [Fact]
    public async Task The_library_links_to_an_interrupted_recording_until_its_owner_hides_the_notice()
    {
        site.Answer("/api/v1/videos", 200, """{"videos":[]}""");
        site.Answer(
            Route,
            200,
            $$"""{"recordings":[{"video_id":"{{Fixtures.Id}}","title":"<Cells>","ended_at":"2025-01-17T10:30:00Z"}]}"""
        );

        var (_, html, _) = await site.OpenAsync("/library");
        using var hidden = await site.PostAsync("/web/interrupted-recordings/dismiss", "/library");

        Assert.Contains($"href=\"/videos/{Fixtures.Id}\">&lt;Cells&gt;</a>", html, StringComparison.Ordinal);
        Assert.Contains(site.Asked, request => request is { Method: "DELETE", Path: Route });
    }
}
