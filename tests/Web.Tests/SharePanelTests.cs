using System.Net;

namespace Web.Tests;

public sealed class SharePanelTests(Site site) : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string Other = "0194720e-8c10-7b5e-9d3a-2f6b1c0e0002";
    private const string Tab = $"/videos/{Id}?tab=share";
    private const string Sam = $$"""{"id":"{{Other}}","kind":"user","role":"editor","email":"sam@school.example","viewer_accounts":1}""";

    internal static string Access(string grants = "", string through = "") =>
        $$"""
            {"owner":{"id":"{{Id}}","email":"ada@school.example"},"visibility":"private","grants":[{{grants}}],"share_links":[],
             "through":[{{through}}],"through_total":0}
            """;

    [Theory]
    [InlineData("true", $"href=\"/playlists/{Other}/edit\"")]
    [InlineData("false", $"/web/videos/{Id}/withdraw/{Other}")]
    public async Task A_private_video_names_everyone_who_can_watch_it(string sameOwner, string remedy)
    {
        var group = $$"""{"id":"{{Id}}","kind":"group","role":"viewer","name":"<b>7b</b>","members":28}""";
        var course = $$"""
            {"kind":"playlist","id":"{{Other}}","title":"Biology 101","visibility":"private","same_owner":{{sameOwner}},
             "share_links":1,"names":[]}
            """;
        var html = await OpenAsync("private", 200, Access($"{Sam},{group}", course));

        string[] expected = ["Also shared through Biology 101", "1 share link", "&lt;b&gt;7b", "28 members", "It cannot edit", remedy];
        Assert.All(expected, text => Assert.Contains(text, html));
        Assert.Contains("at least 8 characters", html);
        Assert.DoesNotContain($"/web/videos/{Id}/share", html);
    }

    [Fact]
    public async Task An_invitation_without_a_mail_shows_its_link_and_own_groups_are_suggested()
    {
        site.Answer("/api/v1/groups", 200, $$"""{"groups":[{"id":"{{Other}}","name":"Choir"}]}""");
        var offer = $$"""{"id":"{{Other}}","kind":"offer","role":"viewer","email":"a@b.example","mail":"none","url":"/web/accept#abc"}""";
        Assert.Matches("(?s)<details open.*/web/accept#abc.*<option value=\"Choir\"", await OpenAsync("private", 200, Access(offer)));
    }

    [Fact]
    public async Task An_open_video_has_its_address_first_even_if_the_list_is_unavailable() =>
        Assert.Matches("(?s)Everyone with this link.*Who can watch.*could not be loaded", await OpenAsync("unlisted", 500, "{}"));

    [Theory]
    [InlineData($"videos/{Id}/access", "", "POST", """{"to":"sam@school.example","role":"editor"}""")]
    [InlineData($"playlists/{Id}/access/{Other}", "", "PUT", """{"role":"editor"}""")]
    [InlineData($"channels/ch_1/access/{Other}", "/remove", "DELETE", "")]
    public async Task Its_forms_grant_change_and_remove(string path, string verb, string method, string body)
    {
        site.Answer($"/api/v1/playlists/{Id}/access", 200, Access(Sam));
        site.Answer($"/api/v1/{path}", 200, Sam);
        using var response = await site.PostAsync($"/web/{path}{verb}", "/upload", ("to", "sam@school.example"), ("role", "editor"));

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Contains(site.Asked, asked => (asked.Method, asked.Path, asked.Body) == (method, $"/api/v1/{path}", body));
    }

    [Theory]
    [InlineData("videos", "private", """{"visibility":"public"}""")]
    [InlineData("channels", "private", """{"visibility":"public"}""")]
    [InlineData("playlists", "unlisted", null)] // another tab has made it private
    public async Task Its_audience_is_saved_unless_it_was_changed_meanwhile(string kind, string was, string? patch)
    {
        site.Answer($"/api/v1/{kind}/{Id}", 200, """{"visibility":"private"}""");
        site.Asked.Clear();
        using var response = await site.PostAsync($"/web/{kind}/{Id}/audience", "/upload", ("audience", "public"), ("was.audience", was));

        Assert.Equal(patch is null ? HttpStatusCode.Conflict : HttpStatusCode.OK, response.StatusCode);
        Assert.Equal(patch, site.Asked.SingleOrDefault(asked => asked.Method == "PATCH").Body);
    }

    private async Task<string> OpenAsync(string visibility, int status, string access)
    {
        site.Answer($"/api/v1/videos/{Id}", 200, Fixtures.Video.Replace("unlisted", visibility));
        site.Answer($"/api/v1/videos/{Id}/access", status, access);
        var (code, html, _) = await site.OpenAsync(Tab);
        Assert.Equal(HttpStatusCode.OK, code);
        return html;
    }
}
