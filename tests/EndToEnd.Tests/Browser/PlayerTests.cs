using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Testing.Media;
using VideoPlatform.Data;

namespace EndToEnd.Tests.Browser;

/// <summary>The player and the page of one video, in Chromium.</summary>
[Trait("Category", "Browser")]
public sealed partial class PlayerTests(Platform platform) : IAsyncLifetime
{
    private static readonly SemaphoreSlim _once = new(1);
    private static (Account Owner, Guid Video)? _shared;

    private Account _owner = null!;
    private Guid _video;
    private Visitor _visitor = null!;

    private IPage Page => _visitor.Page;

    /// <summary>All tests play the same video. It is long enough to be continued where it was left.</summary>
    public async ValueTask InitializeAsync()
    {
        await _once.WaitAsync(Ct);
        try
        {
            if (_shared is null)
            {
                var owner = await Account.NewAsync(platform);
                var video = await owner.Http.UploadAsync(await SourceAsync());
                await platform.EndsAsync(video, "READY");
                _shared = (owner, video);
            }
        }
        finally
        {
            _once.Release();
        }

        (_owner, _video) = _shared!.Value;
        using var cleared = await _owner.Http.DeleteAsync("/api/v1/progress", Ct); // or it would continue from the last test
        _visitor = await Visitor.OpenAsync(platform, _owner);
    }

    public ValueTask DisposeAsync() => _visitor.DisposeAsync();

    [Fact]
    public async Task The_keys_play_seek_and_mute_wherever_the_focus_is()
    {
        await Page.GotoAsync($"/watch/{_video}");
        await _visitor.VideoAsync("video.readyState > 0");
        await Page.Keyboard.PressAsync("m");
        await _visitor.VideoAsync("video.muted");
        await Page.Keyboard.PressAsync("k");
        await _visitor.VideoAsync("!video.paused && video.currentTime > 0.5");
        await Page.Keyboard.PressAsync("l");
        await _visitor.VideoAsync("video.currentTime > 10");
        await Page.Keyboard.PressAsync("Space");
        await _visitor.VideoAsync("video.paused");
        await Page.Keyboard.PressAsync("j");
        await Page.Keyboard.PressAsync("ArrowLeft");
        await _visitor.VideoAsync("video.currentTime < 5");
        await Page.Keyboard.PressAsync("f");
        await Page.WaitForFunctionAsync("() => document.fullscreenElement");
        await Page.Keyboard.PressAsync("f");
        await Page.WaitForFunctionAsync("() => !document.fullscreenElement");
        await Page.Keyboard.PressAsync("?");
        await Assertions.Expect(Page.GetByRole(AriaRole.Dialog)).ToBeVisibleAsync();
        Assert.Empty(_visitor.Errors);
    }

    /// <summary>It is paused, so that only the player itself can bring it back to where it was.</summary>
    [Fact]
    public async Task A_video_is_shown_while_it_is_processed_and_keeps_its_position_when_it_is_ready()
    {
        await Pool.IdleAsync(platform);
        platform.Arm(FaultPoint.TaskFinalize, "stop");
        var video = await _owner.Http.UploadAsync(await SourceAsync());
        await Page.GotoAsync($"/watch/{video}");
        await platform.HitAsync(FaultPoint.TaskFinalize);
        await using (await StoppedProcesses.StopAsync(platform)) // the other worker would take over after a lease
        {
            await _visitor.VideoAsync("video.src.includes('seekable=1') && video.duration > 39 && video.duration < 41");
            await Page.Keyboard.PressAsync("l");
            await _visitor.VideoAsync("video.currentTime >= 10 && !video.seeking");
        }

        await _visitor.VideoAsync("!video.src.includes('seekable=1') && video.readyState > 0 && video.currentTime >= 10");
        Assert.Empty(_visitor.Errors);
    }

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_video_plays_to_its_end_with_two_changes_of_quality_and_a_seek(Device device)
    {
        await UseAsync(device);
        await Page.GotoAsync($"/watch/{_video}");
        await _visitor.PlayAsync();
        await _visitor.PressAsync(Page.Locator("media-settings-menu-button"));
        await ChooseAsync(1, "!video.api.autoLevelEnabled && video.videoHeight === 240");
        await ChooseAsync(0, "!video.api.autoLevelEnabled && video.videoHeight === 360");
        await ChooseAsync(2, "video.api.autoLevelEnabled");
        var range = Page.Locator("media-time-range");
        if (device == Device.Mouse)
        {
            await _visitor.PressAsync(Page.Locator("media-settings-menu-button"));
            var box = (await range.BoundingBoxAsync())!;
            await Page.Mouse.MoveAsync(box.X + (box.Width * 0.9f), box.Y + (box.Height / 2), new() { Steps = 3 });
            await Assertions.Expect(range).ToHaveAttributeAsync("mediapreviewimage", Storyboard());
            await Page.Mouse.DownAsync();
            await Page.Mouse.UpAsync();
        }
        else
        {
            await Page.Keyboard.PressAsync("Escape");
            await Page.Keyboard.TypeAsync("lll");
        }

        await _visitor.VideoAsync("video.ended");
        Assert.InRange(await Page.Locator("hls-video").EvaluateAsync<double>("video => video.played.end(0)"), 0.5, 30);
        Assert.Empty(_visitor.Errors);

        // The menu stays open after a choice, with the focus on "Quality".
        async Task ChooseAsync(int entry, string effect)
        {
            var quality = Page.Locator("media-settings-menu-item").First;
            var choices = Page.Locator("media-rendition-menu media-chrome-menu-item");
            if (device == Device.Keyboard)
            {
                await Assertions.Expect(quality).ToBeFocusedAsync();
                await Page.Keyboard.PressAsync("Enter");
                await Assertions.Expect(choices.First).ToBeFocusedAsync();
                foreach (var key in Enumerable.Repeat("ArrowDown", entry).Append("Enter"))
                {
                    await Page.Keyboard.PressAsync(key);
                }
            }
            else
            {
                await quality.ClickAsync();
                await choices.Nth(entry).ClickAsync();
            }

            await _visitor.VideoAsync(effect);
        }
    }

    [Fact]
    public async Task Statistics_name_the_quality_and_the_replica()
    {
        await Page.GotoAsync($"/watch/{_video}");
        await _visitor.PlayAsync();
        await Page.Keyboard.PressAsync("i");
        await Assertions.Expect(Page.Locator("[data-fact=replica]")).ToHaveTextAsync(Replica());
        await Assertions.Expect(Page.Locator("[data-fact=quality]")).ToContainTextAsync("kbit/s");
        Assert.Empty(_visitor.Errors);
    }

    [Fact]
    public async Task Scrubbing_shows_pictures_of_the_storyboard_and_a_reload_goes_on_where_it_was()
    {
        await Page.GotoAsync($"/watch/{_video}");
        await _visitor.VideoAsync("video.duration > 39 && [...video.textTracks].some(track => track.cues?.length)");
        await Page.Locator("media-time-range").HoverAsync();
        await Assertions.Expect(Page.Locator("media-time-range")).ToHaveAttributeAsync("mediapreviewimage", Storyboard());
        await Page.Keyboard.PressAsync("l");
        await Page.Keyboard.PressAsync("l");
        await _visitor.VideoAsync("video.currentTime >= 20 && !video.seeking");
        await Page.WaitForFunctionAsync(
            "key => JSON.parse(localStorage.getItem(key + document.body.dataset.account))?.at >= 20",
            $"watch:{_video}:"
        );
        await Page.ReloadAsync();
        await _visitor.VideoAsync("video.currentTime >= 20");

        await Page.GotoAsync("/");
        await Assertions.Expect(Page.Locator("[data-unfinished] h2 a")).ToHaveAttributeAsync("href", $"/watch/{_video}?autoplay=1");
        await Page.Locator("[data-unfinished] button").ClickAsync();
        await Assertions.Expect(Page.Locator("[data-unfinished]")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_failure_is_said_in_words_and_trying_again_plays()
    {
        await Page.RouteAsync("**/stream/*/manifest*", route => route.FulfillAsync(new() { Status = 404 }));
        await Page.GotoAsync($"/watch/{_video}");
        await Assertions.Expect(Page.GetByText("This video was removed")).ToBeVisibleAsync();
        await Page.UnrouteAsync("**/stream/*/manifest*");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Try again" }).ClickAsync();
        await _visitor.VideoAsync("video.currentTime > 1");
        await Assertions.Expect(Page.GetByText("This video was removed")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Other_tabs_open_while_the_video_plays_on()
    {
        await Page.GotoAsync($"/videos/{_video}");
        await _visitor.PlayAsync();
        foreach (
            var (tab, text) in new[]
            {
                ("Advanced", "Conformance"),
                ("Events", "Ready to watch"),
                ("JSON", "curl"),
                ("Download", "The original"),
            }
        )
        {
            await Page.GetByRole(AriaRole.Link, new() { Name = tab, Exact = true }).ClickAsync();
            await Assertions.Expect(Page.Locator("[data-refresh=tab]")).ToContainTextAsync(text);
        }

        await Page.GoBackAsync();
        await Assertions.Expect(Page.Locator("[data-refresh=tab]")).ToContainTextAsync("curl");
        await _visitor.VideoAsync("!video.paused && video.currentTime > 0.5");
        Assert.Empty(_visitor.Errors);
    }

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_job_is_paused_resumed_and_cancelled_on_the_video_s_page(Device device)
    {
        await UseAsync(device);
        await Pool.IdleAsync(platform);
        await using var workers = await StoppedProcesses.StopAsync(platform); // so that the job does not finish first
        await Page.GotoAsync($"/videos/{_video}?tab=jobs");
        await _visitor.PressAsync("Make it");
        await _visitor.PressAsync("Pause");
        var job = Page.Locator(".job", new() { HasText = "720p MP4" }).First;
        await Assertions.Expect(job.Locator("[data-state=paused]")).ToBeVisibleAsync();
        await _visitor.PressAsync("Resume");
        await Assertions.Expect(job.Locator("[data-state=paused]")).ToBeHiddenAsync();
        await _visitor.PressAsync("Cancel");
        await _visitor.ConfirmAsync();
        await Assertions.Expect(job.Locator("[data-state=cancelled]")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task An_embedded_player_has_nothing_else_and_starts_by_itself()
    {
        await Page.GotoAsync($"/embed/{_video}?autoplay=1");
        await _visitor.VideoAsync("!video.paused && video.currentTime > 0.5");
        Assert.Equal(0, await Page.Locator("header, nav, h1:not(.visually-hidden)").CountAsync());
    }

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_private_video_plays_by_its_link_alone(Device device)
    {
        await UseAsync(device);
        var video = await _owner.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await Page.GotoAsync($"/videos/{video}");
        await _visitor.ReachAsync(Page.Locator($"[type=radio][value={(device == Device.Mouse ? "private" : "unlisted")}]"));
        for (var presses = 0; presses < 2 && !await Page.Locator("[type=radio][value=private]").IsCheckedAsync(); presses++)
        {
            await Page.Keyboard.PressAsync("ArrowDown");
        }

        await _visitor.PressAsync("Save");
        await Assertions.Expect(Page.GetByText("Saved.")).ToBeVisibleAsync();
        await _visitor.PressAsync("Share");
        await _visitor.PressAsync("Create a share link");
        var link = await Page.GetByLabel("Share link", new() { Exact = true }).InputValueAsync();
        await using var stranger = await Visitor.OpenAsync(platform, device: device);
        Assert.Equal(404, (await stranger.Page.GotoAsync($"/watch/{video}"))!.Status);
        Assert.Equal(200, (await stranger.Page.GotoAsync(link))!.Status);
        await stranger.PlayAsync();
    }

    private async Task UseAsync(Device device)
    {
        if (device != _visitor.Device)
        {
            await _visitor.DisposeAsync();
            _visitor = await Visitor.OpenAsync(platform, _owner, device);
        }
    }

    internal static Task<string> SourceAsync() =>
        Sources.ClipAsync(
            "web-player",
            "mp4",
            Sources.Picture("25", 40, size: "640x360"),
            Sources.Sine(40),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );

    [GeneratedRegex("^streaming-api-[12]/[0-9a-f]{4}", RegexOptions.None, 1000)]
    private static partial Regex Replica();

    [GeneratedRegex("storyboard[.]jpg", RegexOptions.None, 1000)]
    private static partial Regex Storyboard();
}
