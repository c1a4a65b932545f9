using System.Net;
using System.Text.Json;

namespace Web.Tests;

public sealed class ActionTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task A_form_without_the_page_s_token_changes_nothing()
    {
        using HttpRequestMessage request = new(HttpMethod.Post, $"/web/videos/{Fixtures.Id}/delete");
        request.Headers.Add("Cookie", $"videoplatform-session={Site.Session}");
        request.Content = new FormUrlEncodedContent([]);
        using var refused = await site.Http.SendAsync(request, Ct);
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        Assert.DoesNotContain(site.Asked, asked => asked.Method == "DELETE");
    }

    /// <summary>Over plain HTTP, browsers send no Sec-Fetch-Site, and the framework would compare Origin with the proxy's Host.</summary>
    [Fact]
    public async Task A_form_with_the_page_s_token_is_accepted_behind_a_proxy_that_changes_the_host()
    {
        site.Answer("/api/v1/auth/login", 200, """{"token":"new-token"}""");
        site.Http.DefaultRequestHeaders.Add("Origin", "http://video.school.example:8080");
        try
        {
            using var answer = await site.PostAsync("/web/sign-in", "/sign-in", ("email", "a@b.c"), ("password", "p"));
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        }
        finally
        {
            site.Http.DefaultRequestHeaders.Remove("Origin");
        }
    }

    [Fact]
    public async Task Signing_in_keeps_the_token_from_scripts_and_other_sites()
    {
        site.Answer("/api/v1/auth/login", 200, """{"token":"new-token"}""");
        using var answer = await site.PostAsync(
            "/web/sign-in",
            "/sign-in",
            ("email", "a@b.c"),
            ("password", "p"),
            ("next", "//evil.example")
        );
        var cookie = answer.Headers.GetValues("Set-Cookie").Single(each => each.Contains("new-token", StringComparison.Ordinal));
        Assert.Contains("httponly", cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("samesite=lax", cookie, StringComparison.OrdinalIgnoreCase);
        using var body = JsonDocument.Parse(await answer.Content.ReadAsStringAsync(Ct));
        Assert.Equal("/library", body.RootElement.GetProperty("to").GetString()); // not the other site
    }

    [Fact]
    public async Task A_refusal_is_shown_in_the_api_s_words()
    {
        site.Answer(
            "/api/v1/auth/login",
            401,
            """{"title":"Authentication is required.","detail":"The email or the password is wrong."}"""
        );
        using var answer = await site.PostAsync("/web/sign-in", "/sign-in", ("email", "a@b.c"), ("password", "p"));
        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
        Assert.Contains("The email or the password is wrong.", await answer.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_video_s_form_becomes_a_merge_patch_in_the_visitor_s_name()
    {
        site.Answer($"/api/v1/videos/{Fixtures.Id}", 200, Fixtures.Video);
        using var answer = await site.PostAsync(
            $"/web/videos/{Fixtures.Id}",
            "/upload",
            ("title", "Harbour"),
            ("tags", "sea, , morning"),
            ("visibility", "private")
        );
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var (_, _, authorization, body) = site.Asked.Single(asked => asked.Method == "PATCH");
        Assert.Equal($"Bearer {Site.Session}", authorization);
        Assert.Equal("""{"title":"Harbour","visibility":"private","tags":["sea","morning"]}""", body);
    }
}
