using System.Net.Http.Json;
using EndToEnd.Tests.Browser.Engines;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class EndedAccessTests(Platform platform)
{
    [Fact]
    public async Task A_buffered_video_outlasts_an_outage_and_an_expired_token_but_not_its_viewer_s_access()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await Lectures.MakePrivateAsync(owner, video);
        using var pupil = await Account.NewAsync(platform);
        var grant = $"/api/v1/videos/{video}/access/{(await pupil.GetAsync("/api/v1/auth/me")).GetProperty("id")}";
        await GrantAsync();
        await using var visitor = await Visitor.OpenAsync(platform, pupil);
        var (page, failure) = (visitor.Page, visitor.Page.Locator(".failure"));
        await page.GotoAsync($"/watch/{video}");
        await page.Locator("hls-video").EvaluateAsync("video => video.loop = true");
        await visitor.PlayAsync();
        await visitor.VideoAsync($"video.buffered.length && video.buffered.end(0) > {Lectures.Seconds - 1}");

        // Status 0 is a lost connection. The check after the 404 has a renewed token.
        System.Collections.Concurrent.ConcurrentQueue<int> statuses = new([503, 0, 404, 200, 200]);
        await page.RouteAsync("**/stream/*/manifest*", route => route.Request.Method != "HEAD" || !statuses.TryDequeue(out var status)
                ? route.ContinueAsync()
            : status == 0 ? route.AbortAsync()
            : route.FulfillAsync(new() { Status = status }));
        await page.EvaluateAsync("document.querySelector('.player').addEventListener('failure', () => window.hasFailed = true)");
        await Poll.UntilAsync(CheckNowAsync, left => left == 0, Timely.Within(30), "the checks");
        Assert.False(await page.EvaluateAsync<bool>("window.hasFailed || document.querySelector('hls-video').paused"));

        using var revoked = await owner.Http.DeleteAsync(grant, Ct);
        await Expect(failure.GetByText("no longer available to you")).ToBeVisibleAsync(new() { Timeout = 60_000 });
        await page.Keyboard.PressAsync("k");
        await visitor.VideoAsync("video.paused && video.buffered.length === 0");

        await GrantAsync();
        await Poll.UntilAsync(TryAgainAsync, isHidden => isHidden, Timely.Within(60), "the new grant");
        await visitor.VideoAsync("!video.paused && video.readyState > 2");
        Assert.Empty(visitor.Errors);

        async Task GrantAsync()
        {
            using var granted = await owner.Http.PutAsJsonAsync(grant, new { role = "viewer" }, Ct);
            granted.EnsureSuccessStatusCode();
        }

        async Task<int> CheckNowAsync()
        {
            await page.DispatchEventAsync(".player", "accessdoubted");
            return statuses.Count;
        }

        Task<bool> TryAgainAsync() => failure.EvaluateAsync<bool>("box => box.hidden || !!box.querySelector('button').click()");
    }
}
