using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>@guidepup/virtual-screen-reader in an open page. The keys are the browser's own, not that package's simulated ones.</summary>
internal sealed class ScreenReader(IPage page)
{
    private const string Start = """
        async () => {
            window.guidepup = await import('/screen-reader.js');
            await guidepup.virtual.start({ container: document.body });
        }
        """;

    /// <summary>A reader neither enters shadow roots nor repeats a changed control, so a new one starts at the focus.</summary>
    private const string ReadFocus = """
        async () => {
            let container = document.activeElement;
            while (container.shadowRoot?.activeElement) container = container.shadowRoot.activeElement;
            const reader = new guidepup.Virtual();
            await reader.start({ container });
            const phrase = await reader.lastSpokenPhrase();
            await reader.stop();
            return phrase;
        }
        """;

    public static async Task<ScreenReader> StartAsync(IPage page)
    {
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser");
        await NodePackages.InstallAsync(folder);
        var script = Path.Combine(folder, "node_modules/@guidepup/virtual-screen-reader/lib/esm/index.browser.js");
        await page.RouteAsync("**/screen-reader.js", route => route.FulfillAsync(new() { Path = script, ContentType = "text/javascript" }));
        await page.EvaluateAsync(Start);
        return new(page);
    }

    /// <summary>The page's reader throws if a text is changed and then replaced, as a refresh of the page does with times.</summary>
    public Task StopAsync() => page.EvaluateAsync("() => guidepup.virtual.stop()");

    /// <summary>Presses a key, and waits until the focused element is read with this beginning and this end.</summary>
    public async Task PressAsync(string key, string beginning, string end = "")
    {
        await page.Keyboard.PressAsync(key);
        await Poll.UntilAsync(
            () => page.EvaluateAsync<string>(ReadFocus),
            phrase => phrase.StartsWith(beginning, StringComparison.Ordinal) && phrase.EndsWith(end, StringComparison.Ordinal),
            Timely.Within(10),
            $"\"{beginning} … {end}\" after {key}"
        );
    }

    /// <summary>Waits until the page's reader has said something by itself.</summary>
    public Task HasSaidAsync(string phrase) =>
        Poll.UntilAsync(
            () => page.EvaluateAsync<string>("async () => (await guidepup.virtual.spokenPhraseLog()).join(' | ')"),
            log => log.Contains(phrase, StringComparison.Ordinal),
            Timely.Within(10),
            phrase
        );
}
