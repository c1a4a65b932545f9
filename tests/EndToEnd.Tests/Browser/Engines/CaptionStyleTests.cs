using OpenQA.Selenium;
using OpenQA.Selenium.Interactions;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

[Trait("Category", "Browser")]
public sealed class CaptionStyleTests(Platform platform)
{
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Caption_size_and_colours_are_set_by_keyboard_and_remembered(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await using var watcher = await Watcher.OpenAsync(engine);
        await ShowCaptionAsync("c");
        Press("s");
        await watcher.UntilAsync("document.activeElement.dataset.style === 'size'");
        Press($"v{Keys.Tab}y{Keys.Tab}b{Keys.Tab}{Keys.Escape}"); // very large, yellow, blue
        await watcher.UntilAsync("!isShown('.caption-style')");
        await IsStyledAsync("chosen", true);

        await ShowCaptionAsync(Keys.Escape);
        await IsStyledAsync("remembered", true);

        watcher.Click("media-settings-menu-button");
        await watcher.SettledAsync();
        watcher.Run("document.querySelector('[data-caption-style]').focus()");
        Press(Keys.Enter);
        await watcher.UntilAsync("document.activeElement.dataset.style === 'size'");
        Press($"{Keys.Tab}{Keys.Tab}{Keys.Tab}{Keys.Enter}{Keys.Tab}{Keys.Enter}"); // the defaults, and close
        await watcher.UntilAsync("!isShown('.caption-style') && player.contains(document.activeElement)");
        await IsStyledAsync("default", false);

        void Press(string keys) => new Actions(watcher.Browser).SendKeys(keys).Perform();

        async Task ShowCaptionAsync(string key)
        {
            await watcher.GoAsync(platform, $"/embed/{video}");
            await watcher.PlayAsync();
            watcher.Run("video.pause(); video.currentTime = 0.5; document.querySelector('.embed').style = 'width: 800px; height: 450px'");
            Press(key);
            await watcher.UntilAsync("captions().activeCues.length && !video.seeking");
        }

        // At the normal size, the caption covers about 4,000 pixels.
        Task IsStyledAsync(string step, bool isStyled) =>
            Poll.UntilAsync(
                async () => await ColoursAsync(await watcher.ShootAsync($"caption-style-{engine}-{step}")),
                pixels => isStyled ? pixels is { Yellow: > 1000, Blue: > 7000 } : pixels is { Yellow: < 200, Blue: < 200 },
                Timely.Within(10),
                $"the {step} style"
            );
    }

    private static async Task<(int Yellow, int Blue)> ColoursAsync(string screenshot)
    {
        var raw = Path.Combine(Sources.NewFolder("pixels"), "rgb");
        await Tool.CheckedAsync("ffmpeg", ["-v", "error", "-i", screenshot, "-pix_fmt", "rgb24", "-f", "rawvideo", raw]);
        var pixels = (await File.ReadAllBytesAsync(raw, Ct)).Chunk(3);
        return (pixels.Count(pixel => pixel is [> 170, > 170, < 40]), pixels.Count(pixel => pixel is [< 20, < 20, > 120]));
    }
}
