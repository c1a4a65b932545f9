using System.Net;

namespace Web.Tests;

public sealed class GroupPageTests(Site site) : IClassFixture<Site>
{
    private const string Id = "0194720f-51c2-7a63-9e07-3b8d64a0c915";
    private const string Page = $"/groups/{Id}";

    [Theory]
    [InlineData("/groups", "admin", "1", "Create group", "No groups yet")]
    [InlineData("/groups", "viewer", "null", "&lt;7b&gt;", Page)]
    [InlineData(Page, "viewer", "null", "You are a member", "Add people")]
    [InlineData(Page, "viewer", "1", "Remove pupil@example.com", "Delete group")]
    [InlineData(Page, "admin", "1", "data-copy=\"new@example.com&#x9;http://", "<7b>")]
    [InlineData(Page, "viewer", "1", "name=\"accountRole\" value=\"viewer\"", "value=\"user\" checked")]
    [InlineData("/web/accept", "", "1", "inputmode=\"email\"", "type=\"email\"")]
    [InlineData("/web/accept", "viewer", "1", "/web/offers/accept", "/web/offers/join")]
    [InlineData("/web/accept", "", "1", "/web/offers/join", "/web/offers/accept")]
    public async Task A_page_shows_what_the_role_allows(string page, string role, string count, string shown, string absent)
    {
        Prepare(role, count);
        var (status, html, _) = await site.OpenAsync(page, isSignedIn: role.Length > 0);
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains(shown, html, StringComparison.Ordinal);
        Assert.DoesNotContain(absent, html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData($"{Page}/members", "addresses", "Bob", "Line 2: Bob")]
    [InlineData($"{Page}/members", "addresses", " ", "Either enter addresses")]
    [InlineData($"{Page}/members/preview", "addresses", "a", "Add 1 person")]
    [InlineData($"{Page}/members/preview", "addresses", "a", "{\"name\":\"nameColumn\",\"value\":\"Vorname\"")]
    [InlineData($"{Page}/members/preview", "column", "Email", "Either enter addresses")]
    [InlineData("/offers/check", "token", "abc", "You are invited to watch Zoo.")]
    [InlineData("/offers/accept", "token", "abc", $"/playlists/{Id}")]
    public async Task A_form_says_what_happened(string action, string field, string value, string expected)
    {
        Prepare("viewer", "1");
        using var response = await site.PostAsync($"/web{action}", Page, "application/json", [(field, value)]);
        Assert.Contains(
            expected,
            await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    private void Prepare(string role, string count)
    {
        const string Offered = $$"""{"kind":"playlist","id":"{{Id}}","title":"Zoo","role":"viewer"}""";
        var group = $$"""{"id":"{{Id}}","name":"<7b>","member_count":{{count}}}""";
        site.Answer("/api/v1/auth/me", 200, $$"""{"id":"{{Fixtures.Id}}","email":"ada@example.com","role":"{{role}}"}""");
        site.Answer("/api/v1/auth/offer", 200, Offered);
        site.Answer("/api/v1/auth/offer/accept", 200, Offered);
        site.Answer("/api/v1/groups", 200, $$"""{"groups":[{{group}}]}""");
        site.Answer($"/api/v1{Page}", 200, group);
        site.Answer(
            $"/api/v1{Page}/members/preview",
            200,
            """
            {"sheets":[],"column":"Email","lines":[{"line":2,"text":"a@example.com","outcome":"ready"}],
             "columns":[{"name":"Vorname","example":"Ada"},{"name":"Email","example":"a@example.com","has_addresses":true}]}
            """
        );
        site.Answer($"/api/v1{Page}/offers", 200, """{"offers":[{"email":"new@example.com","url":"/web/accept#abc","mail":"none"}]}""");
        site.Answer(
            $"/api/v1{Page}/members",
            200,
            """{"members":[{"email":"pupil@example.com"}],"lines":[{"line":2,"text":"Bob","outcome":"invalid"}]}"""
        );
    }
}
