using System.Net;

namespace Web.Tests;

public sealed class AccessPageTests(Site site) : IClassFixture<Site>
{
    private const string PasswordField = "type=\"password\"";

    [Theory]
    [InlineData("/sign-in", "", "/sign-up", "/web/sso")]
    [InlineData("/sign-in", ",'registration':'invite'", "/web/forgot", "/sign-up")]
    [InlineData("/sign-in", ",'sso':'School','password_login':false", "Continue with School", PasswordField)]
    [InlineData("/sign-up", ",'registration':'invite'", "You need an invitation", PasswordField)]
    [InlineData("/sign-up", ",'registration':'closed'", "Registration is closed", PasswordField)]
    [InlineData("/sign-up", ",'email_domains':['school.example']", "school.example", PasswordField)]
    [InlineData("/web/forgot", "", "Ask an admin", "Send a link")]
    [InlineData("/web/forgot", ",'mail':true", "Send a link", "Ask an admin")]
    [InlineData("/web/join", ",'sso':'School','password_login':false", "/web/sso/join", PasswordField)]
    [InlineData("/web/reset", ",'sso':'School','password_login':false", PasswordField, "/web/sso")]
    [InlineData("/web/verify", "", "/web/links/verify", PasswordField)]
    [InlineData("/users", "", "Registration is open", "<table")]
    [InlineData("/users?tab=invitations", ",'registration':'invite'", "No open invitations", "Registration is open")]
    [InlineData("/users?tab=invitations", ",'registration':'closed'", "invitations do not work", "/web/invitations")]
    public async Task A_page_offers_only_what_the_platform_allows(string page, string changes, string shown, string absent)
    {
        SignInAs("admin");
        site.Answer(
            "/api/v1/auth/options",
            200,
            $"{{'registration':'open','email_domains':[],'password_login':true{changes}}}".Replace('\'', '"')
        );
        site.Answer("/api/v1/users", 200, """{"users":[]}""");
        site.Answer("/api/v1/invitations", 200, """{"invitations":[]}""");
        var (_, html, _) = await site.OpenAsync(page);
        Assert.Contains(shown, html, StringComparison.Ordinal);
        Assert.DoesNotContain(absent, html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[]", false)]
    [InlineData("""[{"email":"lea@xn--schle-mva.example"}]""", true)]
    public async Task Admins_are_warned_of_accounts_with_one_address(string users, bool isWarned)
    {
        SignInAs("admin");
        site.Answer("/api/v1/users", 200, $$"""{"users":{{users}}}""");
        var (_, html, _) = await site.OpenAsync("/users");
        Assert.Equal(isWarned, html.Contains("href=\"/users?duplicates=true\"", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_viewer_is_offered_no_upload()
    {
        SignInAs("viewer");
        site.Answer("/api/v1/public/videos", 200, """{"videos":[]}""");
        var (status, html, _) = await site.OpenAsync("/");
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.DoesNotContain("href=\"/upload\"", html, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, (await site.OpenAsync("/upload")).Status);
        Assert.Equal(HttpStatusCode.Forbidden, (await site.OpenAsync("/users")).Status);
    }

    private void SignInAs(string role) =>
        site.Answer("/api/v1/auth/me", 200, $$"""{"id":"{{Fixtures.Id}}","email":"ada@example.com","role":"{{role}}"}""");
}
