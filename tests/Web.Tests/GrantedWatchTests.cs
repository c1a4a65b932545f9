namespace Web.Tests;

public sealed class GrantedWatchTests(Site site) : IClassFixture<Site>
{
    [Theory]
    [InlineData("user", "viewer", false)]
    [InlineData("user", "editor", true)]
    [InlineData("viewer", "editor", false)]
    public async Task A_grant_plays_without_the_owner_s_routes_and_an_editor_can_edit(string account, string role, bool edits)
    {
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me.Replace("\"user\"", $"\"{account}\""));
        site.Answer(
            $"/api/v1/public/videos/{Fixtures.Id}",
            200,
            $$"""
            {"id":"{{Fixtures.Id}}","title":"Cells","visibility":"private","status":"ready","role":"{{role}}",
             "playback":{"hls":"/stream/{{Fixtures.Id}}/manifest?token=granted"},
             "chapters":[{"start":0,"title":"Walls"}],"captions":[{"language":"en","label":"English","url":"/en.vtt"}]}
            """
        );
        var (_, html, _) = await site.OpenAsync($"/watch/{Fixtures.Id}");
        Assert.Contains("manifest?token=granted", html);
        Assert.Equal(edits, html.Contains($"href=\"/videos/{Fixtures.Id}\""));
        Assert.DoesNotMatch("data-copy=\"[^\"]*granted", html);
        Assert.Matches("(?s)<h2>Chapters.*<h2>Transcript", html);
        Assert.DoesNotContain(site.Addresses, address => address.StartsWith("/api/v1/videos", StringComparison.Ordinal));
    }
}
