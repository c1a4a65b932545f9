using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Http.Json;
using AppHost.Tests.Deployments;
using Testing.Lti;

namespace AppHost.Tests.Proxies;

/// <summary>A whole platform with its default limits, and all learners at one address.</summary>
[Trait("Category", "Long")]
[Trait("Category", "Alone")]
public sealed class LtiClassTests(ITestOutputHelper output)
{
    private const int Learners = 300;
    private const string Email = "admin@example.com";
    private const string Password = "correct horse battery staple";

    private readonly ConcurrentDictionary<Uri, Uri[]> _imports = [];

    [Fact]
    public async Task Three_hundred_new_learners_launch_a_copied_course_and_get_its_playlist_without_a_429()
    {
        await using AppHostProcess run = new(
            AppHostProcess.Program,
            ["--minimal", "--ephemeral"],
            [("Accounts__AdminEmail", Email), ("Accounts__AdminPassword", Password), ("webhooks__allowPrivateTargets", "true")]
        );
        Uri gateway = new((await run.HealthyAsync())["gateway"]);
        await using var lms = await TestLms.StartAsync(new(gateway, "/lti/jwks"));
        var link = await LinkAsync(gateway, lms);
        var files = await OpenAsync("last year's pupil", "a");
        output.WriteLine(string.Join('\n', files.Select(file => file.AbsolutePath)));
        foreach (var part in (string[])["/assets/player", "/web/texts/", "/manifest"])
        {
            Assert.Contains(files, file => file.AbsolutePath.Contains(part, StringComparison.Ordinal));
        }

        var watch = Stopwatch.StartNew();
        var loaded = await Task.WhenAll(Enumerable.Range(0, Learners).Select(number => OpenAsync($"pupil {number}", "b")));

        output.WriteLine($"{Learners} launches with {files.Count} files each: {watch.Elapsed.TotalSeconds:0.0} s");
        Assert.InRange(watch.Elapsed, TimeSpan.Zero, Timely.Within(10));
        Assert.All(loaded, each => Assert.Equal(files.Count, each.Count));

        async Task<HashSet<Uri>> OpenAsync(string person, string course)
        {
            using LtiLearner learner = new(gateway, lms, _imports);
            await learner.LaunchAsync(lms.ClaimsOf(person, course, link, history: "a"));
            await learner.OpenGradedVideoAsync();
            return learner.Files;
        }
    }

    private async Task<string> LinkAsync(Uri gateway, TestLms lms)
    {
        using var admin = LocalClient.Create(gateway);
        var login = await admin.PostForJsonAsync("/api/v1/auth/login", new { Email, Password });
        admin.DefaultRequestHeaders.Authorization = new("Bearer", $"{login.GetProperty("token")}");
        await admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        var key = await admin.PostForJsonAsync("/api/v1/api-keys", new { name = "test" });
        using PlatformAccount owner = new(gateway, $"{key.GetProperty("key")}");
        var id = await owner.UploadAsync(new ByteArrayContent(await Smoke.ClipAsync()));
        using var hidden = await admin.PatchAsJsonAsync($"/api/v1/videos/{id}", new { visibility = "private" }, Ct);
        hidden.EnsureSuccessStatusCode();
        await Poll.UntilAsync(() => owner.StateAsync(id), state => state == "READY", Smoke.Within, "the video");

        using LtiLearner teacher = new(gateway, lms, _imports);
        await teacher.LaunchAsync(lms.ClaimsOf("teacher", "a"));
        var code = await admin.PostForJsonAsync("/api/v1/auth/lti/connections", null);
        using var connected = await teacher.Http.PostAsJsonAsync("/api/v1/lti/session/account", code, Ct);
        var response = await teacher.Http.PostForJsonAsync(
            "/api/v1/lti/session/links",
            new
            {
                kind = "video",
                id,
                is_graded = true,
            }
        );
        return await lms.AcceptLinkAsync($"{response.GetProperty("jwt")}");
    }
}
