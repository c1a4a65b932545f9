using Microsoft.Playwright;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

/// <summary>An owner optimises an HDR video, and Chromium plays it.</summary>
[Trait("Category", "Browser")]
public sealed class OptimizedPlaybackTests(Platform platform)
{
    private const string WithoutAv1 = """
        const supports = MediaSource.isTypeSupported;
        MediaSource.isTypeSupported = type => !type.includes('av01') && supports(type);
        """;

    private const string WithHdrDisplay = """
        const match = matchMedia;
        window.matchMedia = query => match(query.includes('dynamic-range') ? 'all' : query);
        """;

    [Fact]
    public async Task It_plays_and_switches_in_both_codecs_and_also_without_AV1()
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await ClipAsync());
        await platform.EndsAsync(video, "READY");
        await using var visitor = await Visitor.OpenAsync(platform, account);
        var page = visitor.Page;
        await page.GotoAsync($"/videos/{video}?tab=renditions");
        await page.GetByLabel("Loudness").SelectOptionAsync("true");
        await visitor.PressAsync("Optimise");
        await Assertions.Expect(page.Locator("[data-optimization] progress")).ToBeVisibleAsync();
        var panel = page.Locator("[data-optimization=optimized]");
        await panel.WaitForAsync(new() { Timeout = 4 * Visitor.WithinMilliseconds });
        await Assertions.Expect(panel).ToContainTextAsync("360p AV1 HDR (HLG)");
        await Assertions.Expect(panel).ToContainTextAsync("-23.0 LUFS");
        Assert.Empty(await Axe.FindingsAsync(page));

        await WatchAsync("-av1");
        await visitor.PressAsync(page.Locator("media-settings-menu-button"));
        var choices = page.Locator("media-rendition-menu media-chrome-menu-item");
        foreach (var label in (string[])["240p AV1", "360p AV1", "240p H.264", "360p H.264", "240p HDR"])
        {
            await page.Locator("media-settings-menu-item").First.ClickAsync();
            await choices.Filter(new() { HasText = label }).First.ClickAsync();
            await PlaysAsync(label.Replace(" H.264", "", StringComparison.Ordinal).Replace(' ', '-').ToLowerInvariant());
        }

        await page.AddInitScriptAsync(WithHdrDisplay);
        await WatchAsync("-hdr");
        await page.AddInitScriptAsync(WithoutAv1);
        await WatchAsync("0p");
        await Assertions.Expect(choices).ToHaveCountAsync(3);
        Assert.Empty(visitor.Errors);

        async Task WatchAsync(string ending)
        {
            await page.GotoAsync($"/watch/{video}");
            await visitor.PlayAsync();
            await PlaysAsync(ending);
        }

        // A choice applies to later segments, so this loads the current one again.
        async Task PlaysAsync(string ending)
        {
            const string Level = "video.api.levels[video.api.currentLevel]";
            const string Frames = "video.getVideoPlaybackQuality().totalVideoFrames";
            var player = page.Locator("hls-video");
            await player.EvaluateAsync("video => { video.loop = true; video.api.currentLevel = video.api.manualLevel; video.play(); }");
            await visitor.VideoAsync($"{Level}?.uri.endsWith('{ending}') && video.videoHeight === {Level}.height");
            await visitor.VideoAsync($"!video.error && {Frames} > {await player.EvaluateAsync<int>($"video => {Frames}") + 5}");
        }
    }

    private static Task<string> ClipAsync() =>
        Sources.ClipAsync(
            "optimized-hdr",
            "mkv",
            "mandelbrot=s=360x360:r=4:maxiter=64,trim=duration=9,gblur=sigma=3,format=yuv420p10le,"
                + "setparams=color_trc=arib-std-b67:color_primaries=bt2020:colorspace=bt2020nc",
            Sources.Sine(9, ",volume=0.3"),
            "-c:v ffv1 -color_trc arib-std-b67 -color_primaries bt2020 -colorspace bt2020nc -c:a flac"
        );
}
