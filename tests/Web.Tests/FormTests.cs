using System.Net;
using System.Text.Json;

namespace Web.Tests;

/// <summary>The request to the API that each form makes, and the message that the visitor gets.</summary>
public sealed class FormTests(Site site) : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;

    [Theory]
    [InlineData($"videos/{Id}/delete", "", $"DELETE videos/{Id}", "Deleted.")]
    [InlineData($"videos/{Id}/restore", "", $"POST videos/{Id}/restore", "Restored.")]
    [InlineData(
        $"videos/{Id}/transcode",
        "resolution=480p format=webm",
        $$"""POST videos/{{Id}}/transcode {"resolution":"480p","output_format":"webm","codec":"libvpx-vp9","preset":"fast"}""",
        "being made"
    )]
    [InlineData(
        $"videos/{Id}/share",
        "hours=24 height=720",
        $$"""POST videos/{{Id}}/playback-tokens {"expires_in":86400,"max_height":720}""",
        $"/watch/{Id}?token=a-token"
    )]
    [InlineData(
        "uploads",
        "size=5 title=Sea visibility=private",
        """POST upload-tokens {"max_bytes":5,"title":"Sea","visibility":"private","expires_in":86400}""",
        "a-token"
    )]
    [InlineData($"jobs/{Id}/pause", "", $"POST jobs/{Id}/pause", "Paused.")]
    [InlineData($"jobs/{Id}/resume", "", $"POST jobs/{Id}/resume", "Resumed.")]
    [InlineData($"jobs/{Id}/cancel", "", $"POST jobs/{Id}/cancel", "Cancelled.")]
    [InlineData($"dead-letters/{Id}/delete", "", $"DELETE dlq/{Id}", "Deleted.")]
    [InlineData("account/email", "email=a@b.c password=p", """PUT auth/email {"email":"a@b.c","password":"p"}""", "has changed")]
    [InlineData("account/close", "password=p", """POST auth/close {"password":"p","keep_content":false}""", "was deleted")]
    [InlineData($"account/logins/{Id}/end", "", $"DELETE auth/logins/{Id}", "signed out")]
    [InlineData("account/keys", "name=Script", """POST api-keys {"name":"Script"}""", "a-key")]
    [InlineData("account/keys/default", "", "POST api-keys/default/rotate {}", "a-default-key")]
    [InlineData($"account/keys/{Id}/revoke", "", $"DELETE api-keys/{Id}", "no longer works")]
    [InlineData("account/signing-keys", "name=Site", """POST signing-keys {"name":"Site"}""", "a-private-key")]
    [InlineData("account/signing-keys/k1/revoke", "", "DELETE signing-keys/k1", "within a minute")]
    [InlineData("sign-out", "", "POST auth/logout", "Signed out.")]
    [InlineData("sign-out", "all=1", "DELETE auth/logins", "Signed out.")]
    public async Task A_form_makes_its_request_in_the_visitor_s_name(string form, string fields, string request, string told)
    {
        site.Answer(
            $"/api/v1/{request.Split(' ')[1]}",
            200,
            """{"token":"a-token","key":"a-key","api_key":"a-default-key","private_key":"a-private-key"}"""
        );

        using var answer = await PostAsync(form, fields);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var (method, path, authorization, body) = site.Asked.Last();
        Assert.Equal((request, $"Bearer {Site.Session}"), ($"{method} {path["/api/v1/".Length..]} {body}".TrimEnd(), authorization));
        Assert.Contains(told, await answer.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("sign-up", "email=ada@example.com password=new", "register")]
    [InlineData("account/password", "oldPassword=old newPassword=new", "password")]
    public async Task A_new_password_begins_a_new_session(string form, string fields, string route)
    {
        site.Answer($"/api/v1/auth/{route}", 200, "{}");
        site.Answer("/api/v1/auth/login", 200, """{"token":"new-token"}""");

        using var answer = await PostAsync(form, fields);

        Assert.Equal(
            [$"/api/v1/auth/{route}", "/api/v1/auth/login"],
            site.Asked.Where(each => each.Path != LanguageChoice.Path).TakeLast(2).Select(asked => asked.Path)
        );
        Assert.Equal("""{"email":"ada@example.com","password":"new"}""", site.Asked.Last(each => each.Path != LanguageChoice.Path).Body);
        Assert.StartsWith("videoplatform-session=new-token;", SessionCookieOf(answer), StringComparison.Ordinal);
    }

    /// <summary>A visitor who fears a stolen session relies on the answer.</summary>
    [Theory]
    [InlineData(401, true)]
    [InlineData(429, false)]
    [InlineData(503, false)]
    public async Task Signing_out_succeeds_only_if_the_sessions_have_ended(int status, bool hasEnded)
    {
        site.Answer("/api/v1/auth/logins", status, """{"title":"Refused."}""");

        using var answer = await PostAsync("sign-out", "all=1");

        Assert.Equal(hasEnded, answer.IsSuccessStatusCode);
        Assert.Equal(hasEnded, SessionCookieOf(answer)?.StartsWith("videoplatform-session=;", StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(3, false)]
    public async Task A_form_waits_briefly_for_the_rate_limit(int refusals, bool succeeds)
    {
        site.Answer("/api/v1/auth/logins", 200, "{}");
        site.RateRefusals["/api/v1/auth/logins"] = refusals;

        using var answer = await PostAsync("sign-out", "all=1");

        Assert.Equal(succeeds, answer.IsSuccessStatusCode);
    }

    [Fact]
    public async Task A_deleted_video_leads_to_the_library_where_it_can_be_restored()
    {
        site.Answer($"/api/v1/videos/{Id}", 200, "{}");

        using var answer = await PostAsync($"videos/{Id}/delete", "");

        using var body = JsonDocument.Parse(await answer.Content.ReadAsStringAsync(Ct));
        Assert.Equal($"/library?deleted={Id}", body.RootElement.GetProperty("to").GetString());
    }

    [Fact]
    public async Task Without_the_script_the_next_page_shows_the_message()
    {
        site.Answer("/api/v1/auth/email", 409, """{"detail":"The address is taken."}""");

        using var answer = await site.PostAsync("/web/account/email", "/upload", "text/html", [("email", "a@b.c"), ("password", "p")]);

        Assert.Equal((HttpStatusCode.Redirect, "/upload"), (answer.StatusCode, answer.Headers.Location!.OriginalString));
        using HttpRequestMessage next = new(HttpMethod.Get, "/upload");
        var message = answer.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
        next.Headers.Add("Cookie", $"videoplatform-session={Site.Session}; {message}");
        using var page = await site.Http.SendAsync(next, Ct);
        Assert.Contains("The address is taken.", await page.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_account_s_events_are_passed_on()
    {
        site.Answer("/api/v1/events", 200, "event: video\ndata: {}\n\n");

        var (_, events, answer) = await site.OpenAsync("/web/events");

        Assert.Equal("text/event-stream", answer.Content.Headers.ContentType!.MediaType);
        Assert.Equal("event: video\ndata: {}\n\n", events);
    }

    private static string? SessionCookieOf(HttpResponseMessage answer) =>
        answer.Headers.TryGetValues("Set-Cookie", out var cookies)
            ? cookies.SingleOrDefault(cookie => cookie.StartsWith("videoplatform-session=", StringComparison.Ordinal))
            : null;

    /// <param name="fields">NAME=VALUE, separated by spaces.</param>
    private Task<HttpResponseMessage> PostAsync(string form, string fields) =>
        site.PostAsync(
            $"/web/{form}",
            "/upload",
            [.. fields.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(field => (field.Split('=')[0], field.Split('=')[1]))]
        );
}
