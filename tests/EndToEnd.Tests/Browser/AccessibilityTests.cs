using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>Every page on a wide light screen and on a narrow dark one.</summary>
[Trait("Category", "Browser")]
public sealed class AccessibilityTests(Platform platform)
{
    private static readonly (int Width, int Height, ColorScheme Theme)[] _screens =
    [
        (1280, 800, ColorScheme.Light),
        (360, 740, ColorScheme.Dark),
    ];

    [Fact]
    public async Task Axe_finds_nothing_serious_and_no_page_is_wider_than_its_window()
    {
        List<string> findings = [];
        await EveryPage.VisitAsync(platform, CheckAsync);
        Assert.True(findings.Count == 0, string.Join('\n', findings));

        async Task CheckAsync(IPage page, string path)
        {
            await page.GotoAsync(path);
            foreach (var (width, height, theme) in _screens)
            {
                await page.SetViewportSizeAsync(width, height);
                await page.EmulateMediaAsync(new() { ColorScheme = theme, ReducedMotion = ReducedMotion.Reduce });
                findings.AddRange((await Axe.FindingsAsync(page)).Select(found => $"{path} {width} {theme}: {found}"));
            }
        }
    }
}
