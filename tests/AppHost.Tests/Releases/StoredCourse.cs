using System.Net.Http.Json;
using System.Text.Json;
using AppHost.Tests.Deployments;
using Testing.Lti;

namespace AppHost.Tests.Releases;

/// <summary>A learning platform's course with a graded link, of whose video a learner has watched 40 %.</summary>
internal sealed class StoredCourse : IAsyncDisposable
{
    private TestLms? _lms;
    private string _link = "";
    private Guid _video;

    public TestLms Lms => _lms!;

    public async Task WriteAsync(HttpClient admin, HttpClient owner, Guid video)
    {
        var gateway = admin.BaseAddress!;
        (_lms, _video) = (await TestLms.StartAsync(new(gateway, "/lti/jwks")), video);
        await admin.PostForJsonAsync("/api/v1/lti/platforms", Lms.Settings);
        using var teacher = await LaunchAsync(gateway, "teacher", link: null);
        var code = await owner.PostForJsonAsync("/api/v1/auth/lti/connections", null);
        using var connected = await teacher.PostAsJsonAsync("/api/v1/lti/session/account", code, Ct);
        connected.EnsureSuccessStatusCode();
        var linked = await teacher.PostForJsonAsync(
            "/api/v1/lti/session/links",
            new
            {
                kind = "video",
                id = video,
                is_graded = true,
            }
        );
        _link = await Lms.AcceptLinkAsync($"{linked.GetProperty("jwt")}");

        using var pupil = await LaunchAsync(gateway, "pupil", _link);
        Assert.Equal(40, await WatchAsync(pupil, 0, 40));
        await Poll.UntilAsync(() => Lms.Scores.Contains(("a", "pupil", 40, "InProgress")), Smoke.Within, "the first grade");
    }

    /// <summary>Checks that the link opens, and that the rest of the video completes the grade.</summary>
    public async Task CheckAsync(Uri gateway)
    {
        Lms.ToolKeys = new(gateway, "/lti/jwks");
        Lms.Scores.Clear();
        using var pupil = await LaunchAsync(gateway, "pupil", _link);
        Assert.Equal("active", $"{(await pupil.GetFromJsonAsync<JsonElement>("/api/v1/lti/session", Ct)).GetProperty("state")}");
        Assert.Equal(40, await WatchAsync(pupil, 0, 0));
        Assert.Equal(100, await WatchAsync(pupil, 40, 100));
        await Poll.UntilAsync(() => Lms.Scores.Contains(("a", "pupil", 100, "Completed")), Smoke.Within, "the full grade");
    }

    /// <summary>Lets a new learner watch the whole video, whose grade is then due.</summary>
    public async Task FinishAsync(Uri gateway, string learner)
    {
        using var pupil = await LaunchAsync(gateway, learner, _link);
        Assert.Equal(100, await WatchAsync(pupil, 0, 100));
    }

    /// <summary>Opens the link in another course, whose request for approval is mailed to the owner.</summary>
    public async Task CopyAsync(Uri gateway) => (await LaunchAsync(gateway, "colleague", _link, course: "b")).Dispose();

    public ValueTask DisposeAsync() => _lms?.DisposeAsync() ?? default;

    private async Task<HttpClient> LaunchAsync(Uri gateway, string person, string? link, string course = "a")
    {
        var http = LocalClient.Create(gateway);
        var login = await http.GetFromJsonAsync<JsonElement>($"/api/v1/auth/lti/login?iss={Lms.Issuer}&client_id={Lms.ClientId}", Ct);
        var claims = Lms.ClaimsOf(person, course, link);
        claims["nonce"] = $"{login.GetProperty("url")}".Split("nonce=")[1];
        var launch = await http.PostForJsonAsync(
            "/api/v1/auth/lti/launch",
            new { id_token = Lms.Sign(claims), nonce_verifier = $"{login.GetProperty("nonce_verifier")}" }
        );
        http.DefaultRequestHeaders.Add("X-Lti-Session", $"{launch.GetProperty("session")}");
        return http;
    }

    private async Task<int> WatchAsync(HttpClient pupil, int from, int to)
    {
        var parts = new string('0', from).PadRight(to, '1').PadRight(100, '0');
        var progress = await pupil.PostForJsonAsync("/api/v1/lti/session/progress", new { video_id = _video, parts });
        return progress.GetProperty("percent").GetInt32();
    }
}
