using System.Globalization;
using EndToEnd.Tests.Live;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>Live streams in Chromium, from the form to the recording.</summary>
[Trait("Category", "Browser")]
public sealed class LiveStreamTests(Platform platform)
{
    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_stream_is_created_watched_by_others_ended_and_recorded(Device device)
    {
        using var account = await Account.NewAsync(platform);
        await using var owner = await Visitor.OpenAsync(platform, account, device);
        await using var stranger = await Visitor.OpenAsync(platform, device: device);
        var page = owner.Page;
        await page.GotoAsync("/live");
        await owner.PressAsync("Create a single stream");
        await owner.TypeAsync(page.Locator("[name=title]"), "Friday's talk");
        await owner.PressAsync("Create the stream");
        await page.GetByLabel("Server", new() { Exact = true }).WaitForAsync();
        await Assertions.Expect(page.Locator("[aria-current=step]")).ToContainTextAsync("Wait for the picture");

        var key = page.GetByLabel("Stream key");
        Assert.Equal("password", await key.GetAttributeAsync("type"));
        var push = $"{await page.GetByLabel("Server", new() { Exact = true }).InputValueAsync()}/{await key.InputValueAsync()}";
        await stranger.Page.GotoAsync(page.Url);
        await Assertions.Expect(stranger.Page.GetByText("Nothing is on air")).ToBeVisibleAsync();

        await using var broadcaster = Broadcaster.Push(push);
        await owner.VideoAsync("!video.paused && video.currentTime > 1"); // the page starts it by itself
        await Assertions.Expect(page.Locator(".readings")).ToContainTextAsync("bit/s", new() { Timeout = Visitor.WithinMilliseconds });
        await Assertions.Expect(page.Locator("[data-key=WorkflowSucceeded]")).ToHaveClassAsync("done");
        await stranger.VideoAsync("video.muted && !video.paused && video.currentTime > 1");

        await owner.PressAsync("End the stream");
        await owner.ConfirmAsync();
        await owner.FollowAsync("See the recording");
        await page.ArrivesAsync("/videos/[^/]+");
        await owner.VideoAsync("video.duration > 1");
        Assert.Empty(owner.Errors);
    }

    [Fact]
    public async Task Try_again_returns_to_the_same_moment_although_the_playlist_has_moved_on()
    {
        const int Expired = 2;
        using var account = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, account);
        await using var visitor = await Visitor.OpenAsync(platform);
        var (page, video) = (visitor.Page, visitor.Page.Locator("hls-video"));
        await using var broadcaster = Broadcaster.Push(await stream.PushUrlAsync());
        await stream.StatusAsync("LIVE", Timely.Within(60));
        await page.GotoAsync($"/live/{stream.Id}");
        await visitor.VideoAsync("video.played.length && video.api.latestLevelDetails.fragments.length > 8");
        var expected = await video.EvaluateAsync<double>(
            $$"""
            video => {
              const { fragments } = video.api.latestLevelDetails;
              video.pause();
              video.currentTime = fragments[3].start + 0.5;
              return fragments[3].start + 0.5 - fragments[{{Expired}}].start;
            }
            """
        );
        await visitor.VideoAsync("!video.seeking");
        var isRefused = true;
        await page.RouteAsync("**/stream/*/manifest/*", ServeAsync);
        await Assertions.Expect(page.Locator("[data-why=refused]")).ToBeVisibleAsync(new() { Timeout = Visitor.WithinMilliseconds });

        isRefused = false;
        await page.Locator(".failure button").ClickAsync();

        await visitor.VideoAsync("!video.paused && video.played.length && video.played.end(0) > video.played.start(0) + 0.2");
        Assert.Equal(expected, await video.EvaluateAsync<double>("video => video.played.start(0)"), tolerance: 0.3);

        // A real playlist loses its first segments only after five minutes.
        async Task ServeAsync(IRoute route)
        {
            var lines = (await platform.Http.GetStringAsync(route.Request.Url)).Split('\n').ToList();
            for (var segment = 0; segment < Expired; segment++)
            {
                lines.RemoveRange(lines.FindIndex(line => line.StartsWith("#EXTINF", StringComparison.Ordinal)), 2);
            }

            var at = lines.FindIndex(line => line.StartsWith("#EXT-X-MEDIA-SEQUENCE:", StringComparison.Ordinal));
            lines[at] = $"#EXT-X-MEDIA-SEQUENCE:{int.Parse(lines[at].Split(':')[1], CultureInfo.InvariantCulture) + Expired}";
            await route.FulfillAsync(isRefused ? new() { Status = 403 } : new() { Body = string.Join('\n', lines) });
        }
    }

    [Fact]
    public async Task A_stream_that_never_began_is_cancelled()
    {
        using var account = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, account);
        await using var owner = await Visitor.OpenAsync(platform, account);
        await owner.Page.GotoAsync($"/live/{stream.Id}");
        await owner.Page.GetByRole(AriaRole.Button, new() { Name = "Cancel the stream" }).ClickAsync();
        await owner.Page.Locator("#ask [value=yes]").ClickAsync();
        await Assertions
            .Expect(owner.Page.GetByText("Nothing was recorded."))
            .ToBeVisibleAsync(new() { Timeout = Visitor.WithinMilliseconds });
    }
}
