namespace Web.Tests;

public sealed class OptimizationPanelTests(Site site) : IClassFixture<Site>
{
    private const string Optimized = """
        {"status":"optimized","saved_bytes":6000000,"saved_percent":60,"result":{"loudness":[{"name":"audio-1","source_lufs":-30,
        "gain_db":7}],"renditions":[{"name":"720p-av1","codec":"av1","video_range":"SDR","ssim":0.9861,"bytes":4,"first_bytes":10}]}}
        """;

    [Theory]
    [InlineData("""{"status":"none"}""", "There is none yet.", "/optimize\"")]
    [InlineData("""{"status":"queued","job":{"status":"queued"}}""", "Waiting for idle time.", "/cancel\"")]
    [InlineData("""{"status":"processing","job":{"status":"processing","progress":40}}""", "<progress value=\"0.4\"", "data-every")]
    [InlineData("""{"status":"failed","job":{"error":{"reason":"No <disk>."}}}""", "unchanged. No &lt;disk&gt;.", "Optimise again")]
    [InlineData("""{"status":"unchanged","reason":"no_gain"}""", "nothing smaller")]
    [InlineData("""{"status":"unchanged","reason":"not_comparable"}""", "cannot be compared")]
    [InlineData(Optimized, "60% less, which saves 6 MB", "720p AV1", "0.986", "-23.0 LUFS")]
    public async Task Each_state_is_shown(string state, params string[] expected)
    {
        site.Answer($"/api/v1/videos/{Fixtures.Id}", 200, Fixtures.Video);
        site.Answer($"/api/v1/videos/{Fixtures.Id}/optimization", 200, state);
        var (_, html, _) = await site.OpenAsync($"/videos/{Fixtures.Id}?tab=renditions");
        Assert.All(expected, text => Assert.Contains(text, html, StringComparison.Ordinal));
    }
}
