using System.Net.Http.Json;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>Screenshots go to artifacts/test-results/progress.</summary>
[Trait("Category", "Browser")]
public sealed class ProgressTests(Platform platform)
{
    private readonly List<string> _findings = [];

    [Fact]
    public async Task A_pupil_begins_a_lesson_on_a_phone_and_finishes_it_in_another_browser_and_the_teacher_sees_the_tick()
    {
        using var owner = await Account.NewAsync(platform);
        using var learner = await Account.NewAsync(platform);
        var course = await ShareAsync(owner, learner);
        await using var teacher = await Visitor.OpenAsync(platform, owner);
        await teacher.Page.GotoAsync($"/playlists/{course}/edit");
        await teacher.FollowAsync("Completion");
        await teacher.PressAsync("Ask for completion");
        await Expect(teacher.Page.GetByText("No one has begun yet")).ToBeVisibleAsync();

        await using var phone = await Visitor.OpenAsync(platform, learner, Device.Keyboard);
        await phone.Page.GotoAsync("/");
        await Expect(phone.Page.Locator(".courses .card").First).ToContainTextAsync("1 new");
        await InspectAsync(phone, "home");
        await phone.FollowAsync("Biology");
        await phone.FollowAsync("Play all");
        await Expect(phone.Page.Locator(".watch .completion-notice")).ToBeVisibleAsync();
        await phone.VideoAsync("video.readyState > 0 && video.paused");
        await PlayAsync(phone, "video.currentTime > 15");
        await phone.Page.RunAndWaitForResponseAsync(() => phone.Page.Keyboard.PressAsync("k"), "**/web/playlists/*/completion/*");
        await CheckSettingsAsync(phone);

        await using var desk = await Visitor.OpenAsync(platform, learner);
        await desk.Page.GotoAsync("/");
        await Expect(desk.Page.Locator("[data-unfinished] h2 a")).ToBeVisibleAsync();
        await InspectAsync(desk, "home");
        await desk.PressAsync(desk.Page.Locator("[data-unfinished] h2 a"));
        await desk.VideoAsync("video.currentTime > 15 && video.played.length > 0 && video.played.end(video.played.length - 1) > 15");
        Assert.False(
            await desk.Page.Locator("hls-video").EvaluateAsync<bool>("video => video.played.start(0) < 1 && video.played.end(0) > 9")
        );
        await PlayAsync(desk, "video.ended");
        await Expect(desk.Page.Locator(".entries .finished")).ToBeVisibleAsync();
        await InspectAsync(desk, "watch");

        await teacher.Page.ReloadAsync();
        await Expect(teacher.Page.Locator("#learners tr")).ToContainTextAsync("1 of 1");
        await InspectAsync(teacher, "completion");
        var download = await teacher.Page.RunAndWaitForDownloadAsync(() => teacher.FollowAsync("Download as CSV"));
        Assert.EndsWith(",1,1\r\n", await File.ReadAllTextAsync(await download.PathAsync(), Ct), StringComparison.Ordinal);

        await desk.Page.GotoAsync("/account");
        await desk.PressAsync("Turn off");
        await desk.ConfirmAsync();
        await Expect(desk.Page.GetByText("Only this browser remembers where you stopped.")).ToBeVisibleAsync();
        Assert.Equal(0, (await learner.GetAsync("/api/v1/progress")).GetProperty("videos").GetArrayLength());
        _findings.AddRange(new[] { teacher, phone, desk }.SelectMany(visitor => visitor.Errors));
        Assert.True(_findings.Count == 0, string.Join('\n', _findings));
    }

    private static async Task PlayAsync(Visitor viewer, string until)
    {
        await viewer.Page.Locator("hls-video").EvaluateAsync("video => { video.playbackRate = 4; video.play(); }");
        await viewer.VideoAsync(until);
    }

    private async Task CheckSettingsAsync(Visitor phone)
    {
        await phone.Page.ClickAsync("media-settings-menu-button");
        var (player, menu) = (phone.Page.Locator("media-controller"), phone.Page.Locator("media-settings-menu"));
        await Expect(menu.Locator("media-settings-menu-item").First).ToBeInViewportAsync(new() { Ratio = 1 });
        var (above, below) = ((await player.BoundingBoxAsync())!, (await menu.BoundingBoxAsync())!);
        Assert.Equal(0, above.X);
        Assert.InRange(below.Y - above.Y - above.Height, -3, 3);
        await InspectAsync(phone, "settings");
    }

    private async Task<string> ShareAsync(Account owner, Account learner)
    {
        var video = await owner.Http.UploadAsync(await PlayerTests.SourceAsync());
        await platform.EndsAsync(video, "READY");
        var course = (await owner.PostAsync("/api/v1/playlists", new { title = "Biology", video_ids = new[] { video } })).GetProperty("id");
        var group = (await platform.Admin.PostForJsonAsync("/api/v1/groups", new { name = $"{video:N}" })).GetProperty("id");
        var pupil = (await learner.GetAsync("/api/v1/auth/me")).GetProperty("id");
        foreach (
            var (path, role) in new[] { ($"groups/{group}/members/{pupil}", "member"), ($"playlists/{course}/access/{group}", "viewer") }
        )
        {
            using var saved = await platform.Admin.PutAsJsonAsync($"/api/v1/{path}", new { role }, Ct);
            saved.EnsureSuccessStatusCode();
        }

        return $"{course}";
    }

    private async Task InspectAsync(Visitor visitor, string name) => _findings.AddRange(await visitor.InspectAsync($"progress/{name}"));
}
