using System.Net;

namespace Web.Tests;

/// <summary>What owners see of takedowns and storage, and what the admins' forms send.</summary>
public sealed class ModerationPageTests(Site site) : IClassFixture<Site>
{
    private static readonly Guid _id = Guid.CreateVersion7();

    [Fact]
    public async Task The_page_of_a_video_that_was_taken_down_says_why()
    {
        site.Answer($"/api/v1/videos/{_id}/takedown", 200, """{"reason":"<b>Spam","at":"2026-01-01T00:00:00Z"}""");
        var (_, html, _) = await site.OpenAsync($"/videos/{_id}");
        Assert.Contains("Taken down: &lt;b&gt;Spam", html, StringComparison.Ordinal);
        Assert.DoesNotContain("/restore", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_chart_is_scaled_to_the_quota()
    {
        site.Answer("/api/v1/usage", 200, """{"accounts":[{"quota":1000,"bytes":{"source":250,"outputs":5,"total":255,"deleted":55}}]}""");
        var (_, html, _) = await site.OpenAsync("/usage");
        Assert.All((string[])["200 B of 1 kB used", "width:25%", "width:0.5%"], part =>
            Assert.Contains(part, html, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("0.5", """{"bytes":500000000}""")]
    [InlineData("", """{"bytes":null}""")]
    [InlineData("1e20", null)]
    public async Task A_quota_is_sent_in_bytes(string gigabytes, string? sent)
    {
        var path = $"/users/{Guid.NewGuid()}/storage-quota";
        site.Answer("/api/v1/usage", 200, """{"accounts":[]}""");
        site.Answer($"/api/v1{path}", 200, "{}");
        using var response = await site.PostAsync($"/web{path}", $"/watch/{_id}/report", ("gigabytes", gigabytes));
        Assert.Equal(sent is null ? HttpStatusCode.BadRequest : HttpStatusCode.OK, response.StatusCode);
        Assert.Equal(sent, site.Asked.SingleOrDefault(request => request.Path == $"/api/v1{path}").Body);
    }
}
