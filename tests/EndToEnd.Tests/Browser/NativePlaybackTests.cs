using EndToEnd.Tests.Browser.Engines;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>Tests Chromium without MediaSource. It then plays HLS itself, as older iPhones do.</summary>
[Trait("Category", "Browser")]
public sealed class NativePlaybackTests(Platform platform)
{
    private const string NoMediaSource = "delete window.MediaSource; delete window.ManagedMediaSource;";

    [Fact]
    public async Task A_private_video_plays_with_captions()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await Lectures.MakePrivateAsync(owner, video);
        await using var visitor = await Visitor.OpenAsync(platform, owner);
        await visitor.Page.AddInitScriptAsync(NoMediaSource);
        await visitor.Page.GotoAsync($"/watch/{video}");
        await visitor.PressAsync(visitor.Page.Locator("media-captions-button"));
        await visitor.PressAsync(visitor.Page.Locator(".first-play"));
        await visitor.Page.WaitForFunctionAsync(
            """
            () => {
              const { api, ended, textTracks } = document.querySelector('hls-video');
              return !api && ended && [...textTracks].find(track => track.mode === 'showing')?.cues[0]?.text === 'Good morning';
            }
            """
        );
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task Without_HLS_either_the_player_says_so()
    {
        var video = await Library.ReadyAsync(platform);
        await using var visitor = await Visitor.OpenAsync(platform);
        await visitor.Page.AddInitScriptAsync($"{NoMediaSource} HTMLMediaElement.prototype.canPlayType = () => '';");
        await visitor.Page.GotoAsync($"/embed/{video}");
        await Expect(visitor.Page.GetByText("This browser cannot play streamed video.")).ToBeVisibleAsync();
        await Expect(visitor.Page.GetByText("Open this video in a new tab"))
            .ToHaveAttributeAsync("href", $"{platform.Http.BaseAddress}watch/{video}");
    }
}
