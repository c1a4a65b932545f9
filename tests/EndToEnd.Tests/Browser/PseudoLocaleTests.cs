using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>The pseudo-locale's texts are longer than the English ones, and all their letters have accents.</summary>
[Trait("Category", "Browser")]
public sealed class PseudoLocaleTests(Platform platform)
{
    private const string Cookie = "videoplatform-language";

    /// <summary>Looks at controls and labels, because other elements show what the accounts of all tests have written.</summary>
    private const string Check = """
        () => {
            const controls = 'button, .button, label, legend, summary, thead th, dt, .chip, .tabs a, .top nav a';
            const names = /\S*\w[@.\/_]\w\S*|OBS Studio|ffmpeg|WebM|Opus/g;
            const isPlain = text => /(?<![\p{L}\d])[A-Za-z][a-z]{2,}(?![\p{L}\d])/u.test(text.replace(names, ''));
            const found = [];
            const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            while (texts.nextNode()) {
                const { data, parentElement: parent } = texts.currentNode;
                if (!data.trim() || !parent.closest(controls) || parent.closest('code, textarea, time, [translate=no]')) continue;
                const isTranslated = /[\u00c0-\u024f]/.test(data);
                if (!isTranslated && isPlain(data)) found.push(`untranslated: ${data.trim()}`);
                if (isTranslated && parent.checkVisibility({ visibilityProperty: true }) && isClipped(texts.currentNode))
                    found.push(`clipped: ${data.trim()}`);
            }
            for (const { ariaLabel } of document.querySelectorAll('media-controller, media-control-bar > [role=button]'))
                if (isPlain(ariaLabel ?? '') && !/[\u00c0-\u024f]/.test(ariaLabel)) found.push(`untranslated: ${ariaLabel}`);
            const excess = document.documentElement.scrollWidth - innerWidth;
            return [...new Set(found), ...(excess > 0 ? [`${excess} pixels wider than the window`] : [])];

            function isClipped(node) {
                const range = new Range();
                range.selectNode(node);
                const text = range.getBoundingClientRect();
                const around = [];
                for (let element = node.parentElement; element; element = element.parentElement) around.push(element);
                if (!text.width || around.some(element => element.offsetWidth === 1)) return false; // only for screen readers
                for (const element of around) {
                    const [box, { overflowX }] = [element.getBoundingClientRect(), getComputedStyle(element)];
                    if (overflowX === 'auto' || overflowX === 'scroll') return false;
                    const confines = box.width > 0 && (overflowX !== 'visible' || element.matches(controls));
                    if (confines && (text.left < box.left - 1 || text.right > box.right + 1)) return true;
                }
                return false;
            }
        }
        """;

    [Fact]
    public async Task No_label_is_untranslated_or_clipped_and_no_page_is_wider_than_its_window()
    {
        List<string> findings = [];
        await EveryPage.VisitAsync(platform, CheckAsync);
        Assert.True(findings.Count == 0, string.Join('\n', findings));

        async Task CheckAsync(IPage page, string path)
        {
            await page.Context.AddCookiesAsync([
                new()
                {
                    Name = Cookie,
                    Value = "en-XA",
                    Url = $"{platform.Http.BaseAddress}",
                },
            ]);
            await page.GotoAsync(path);
            foreach (var width in (int[])[1280, 375])
            {
                await page.SetViewportSizeAsync(width, 800);
                findings.AddRange((await page.EvaluateAsync<string[]>(Check)).Select(found => $"{path} {width}: {found}"));
            }

            await page.Context.ClearCookiesAsync(new() { Name = Cookie });
        }
    }

    [Fact]
    public async Task The_check_finds_a_plain_label_and_a_clipped_one()
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        await visitor.Page.SetContentAsync("<button>Save</button><button>Ýééš</button><button style='width:20px'>Çááñçééļ</button>");
        Assert.Equal(["untranslated: Save", "clipped: Çááñçééļ"], await visitor.Page.EvaluateAsync<string[]>(Check));
    }

    [Fact]
    public async Task Choosing_a_language_keeps_the_address_with_its_fragment()
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        await visitor.Page.GotoAsync("/sign-in?next=%2Fupload#kept");
        await visitor.PressAsync("Deutsch");
        await Expect(visitor.Page.Locator("html")).ToHaveAttributeAsync("lang", "de");
        Assert.EndsWith("/sign-in?next=%2Fupload#kept", visitor.Page.Url, StringComparison.Ordinal);
    }
}
