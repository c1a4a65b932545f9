using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>The criteria of WCAG that axe cannot check, on the watch page of a course.</summary>
[Trait("Category", "Browser")]
public sealed class WatchAccessibilityTests(Platform platform) : IAsyncLifetime
{
    private const string CoveredFocus = """
        () => {
            const focused = document.activeElement;
            const { x, y, width, height } = focused.getBoundingClientRect();
            const isInView = share => focused.contains(document.elementFromPoint(x + width / 2, y + height * share));
            return [0.1, 0.5, 0.9].some(isInView) ? null : focused.outerHTML.slice(0, 200);
        }
        """;

    private const string Spacing = """
        * { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important; }
        p { margin-bottom: 2em !important; }
        """;

    private Visitor _visitor = null!;

    private IPage Page => _visitor.Page;

    public async ValueTask InitializeAsync()
    {
        using var owner = await Account.NewAsync(platform);
        var videos = await Task.WhenAll(Engines.Lectures.UploadAsync(platform, owner), Engines.Lectures.UploadAsync(platform, owner));
        var playlist = (await owner.PostAsync("/api/v1/playlists", new { title = "Week 1", video_ids = videos })).GetProperty("id");
        _visitor = await Visitor.OpenAsync(platform, owner, Device.Keyboard);
        await Page.GotoAsync($"/watch/{videos[0]}?list={playlist}");
        await _visitor.VideoAsync("video.readyState > 1");
    }

    public ValueTask DisposeAsync() => _visitor.DisposeAsync();

    [Fact]
    public async Task A_small_window_covers_no_focus_and_has_room_for_wider_spacing()
    {
        await Expect(Page.Locator(".transcript ol[lang=de]")).ToContainTextAsync("Guten Morgen");
        foreach (var (width, height) in new[] { (640, 400), (320, 256), (320, 560) })
        {
            await Page.SetViewportSizeAsync(width, height);
            await WalkAsync("Tab", ".languages > :last-child");
            await WalkAsync("Shift+Tab", ".brand");
        }

        await Page.AddStyleTagAsync(new() { Content = Spacing });
        const string Overflowing = "all => all.filter(each => each.scrollWidth > each.clientWidth + 1).map(each => each.textContent)";
        Assert.Empty(await Page.Locator("h1, h2, button, .button, nav a").EvaluateAllAsync<string[]>(Overflowing));
        Assert.Empty(await Axe.FindingsAsync(Page));

        async Task WalkAsync(string key, string last)
        {
            for (var presses = 0; await Page.Locator($"{last}:focus").CountAsync() == 0; presses++)
            {
                Assert.True(presses < 100, $"{key} does not reach {last}.");
                await Page.Keyboard.PressAsync(key);
                var covered = await Page.EvaluateAsync<string?>(CoveredFocus);
                Assert.True(covered is null, $"{key} at a height of {Page.ViewportSize!.Height}: {covered}");
            }
        }
    }

    [Fact]
    public async Task Tooltips_the_page_s_shortcuts_and_the_countdown_can_be_turned_off()
    {
        var (settings, tooltip) = (Page.Locator("media-settings-menu-button"), Page.Locator("media-settings-menu-button media-tooltip"));
        await _visitor.ReachAsync(settings);
        await Expect(tooltip).ToBeVisibleAsync();
        await Page.Keyboard.PressAsync("Escape");
        await Expect(tooltip).ToBeHiddenAsync();

        var reader = await ScreenReader.StartAsync(Page);
        await reader.PressAsync("?", "checkbox, They work on the whole page", ", checked");
        await Page.Keyboard.PressAsync("Space");
        await Expect(Page.Locator(".player-keys input")).Not.ToBeCheckedAsync(); // the simulator reads only the attribute
        await reader.PressAsync("Escape", "button, settings");
        await reader.PressAsync("Enter", "menuitem, Quality");
        await reader.PressAsync("ArrowDown", "menuitem, Speed");
        await reader.PressAsync("ArrowDown", "menuitem, Captions"); // past the hidden choice of audio tracks
        await reader.PressAsync("End", "menuitemcheckbox, Statistics");
        await reader.PressAsync("ArrowUp", "menuitemcheckbox, Autoplay next, checked");
        await reader.PressAsync("Enter", "button, settings");

        await Page.ReloadAsync();
        await _visitor.VideoAsync("video.readyState > 1");
        await Page.Keyboard.PressAsync("m");
        await _visitor.ReachAsync(settings);
        await Page.Keyboard.PressAsync("ArrowRight");
        await Page.Keyboard.PressAsync("k");
        await _visitor.VideoAsync("video.ended");
        await Expect(Page.Locator("media-mute-button")).ToHaveAccessibleNameAsync("mute");
        await Expect(Page.Locator(".up-next a:focus")).ToHaveTextAsync("Play now");
        Assert.Empty(await Axe.FindingsAsync(Page));
    }
}
