using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using OpenQA.Selenium;
using OpenQA.Selenium.Interactions;

namespace EndToEnd.Tests.Browser.Engines;

/// <summary>A viewer without an account, in any engine. Its scripts can use <c>player</c> and <c>video</c>.</summary>
internal sealed class Watcher : IAsyncDisposable
{
    private const string Prelude = """
        const [player, video] = ['media-controller', 'hls-video'].map(name => document.querySelector(name));
        const secondsOf = ranges => Array.from(ranges, (_, i) => ranges.end(i) - ranges.start(i)).reduce((sum, each) => sum + each, 0);
        const captions = () => [...video.textTracks].find(track => track.mode === 'showing');
        const isShown = selector => document.querySelector(selector)?.checkVisibility() === true;
        """;

    private readonly EngineDriver _driver = new();
    private WebApplication? _site;

    public WebDriver Browser => _driver.Session;

    public static async Task<Watcher> OpenAsync(Engine engine)
    {
        Watcher watcher = new();
        try
        {
            await watcher._driver.StartAsync(engine);
            return watcher;
        }
        catch
        {
            await watcher.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _driver.DisposeAsync();
        await (_site?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    public Task GoAsync(Platform platform, string path) => Browser.Navigate().GoToUrlAsync(new Uri(platform.Http.BaseAddress!, path));

    /// <summary>Opens a page of another site.</summary>
    public async Task VisitAsync(Platform platform, string html)
    {
        await (_site?.DisposeAsync() ?? ValueTask.CompletedTask);
        _site = LocalServer.Create();
        _site.MapGet("/", () => Results.Content($"<!doctype html><meta charset=utf-8>{html}", "text/html"));
        await _site.StartAsync(Ct);
        var otherHost = platform.Http.BaseAddress!.Host == "localhost" ? "127.0.0.1" : "localhost";
        await Browser.Navigate().GoToUrlAsync(new UriBuilder(_site.Urls.First()) { Host = otherHost }.Uri);
    }

    public void EnterFrame(int index = 0) => Browser.SwitchTo().DefaultContent().SwitchTo().Frame(index);

    public T Evaluate<T>(string expression) =>
        JsonSerializer.Deserialize<T>((string)Browser.ExecuteScript($"{Prelude} return JSON.stringify(({expression}) ?? null);")!)!;

    public void Run(string statements) => Browser.ExecuteScript($"{Prelude} {statements}");

    /// <summary>Waits until a condition is true. A timeout reports the state of the video.</summary>
    public Task UntilAsync(string condition, double seconds = 40) =>
        Poll.UntilAsync(
            () =>
                Evaluate<string>(
                    $$"""
                    (() => {
                      try { if ({{condition}}) return ''; } catch {}
                      {{VideoState.Script}}
                    })()
                    """
                ),
            state => state.Length == 0,
            Timely.Within(seconds),
            condition
        );

    public async Task PlayAsync()
    {
        await UntilAsync("video.readyState > 0");
        Click(".first-play");
        await UntilAsync("!video.paused && secondsOf(video.played) > 0.3");
    }

    /// <summary>Clicks one of the player's controls, which show only while the pointer moves over it.</summary>
    /// <param name="share">How far from its left edge, as a share of its width.</param>
    public void Click(string selector, double share = 0.5) => Click(Browser.FindElement(By.CssSelector(selector)), share);

    /// <summary>Chooses an item in a submenu of the settings, and closes them.</summary>
    public async Task ChooseAsync(string menu, string item)
    {
        await OpenMenuAsync(menu);
        var found = $"[...document.querySelector('{menu}').shadowRoot.querySelectorAll('media-chrome-menu-item')]";
        Click((IWebElement)Browser.ExecuteScript($"return {found}.find(each => each.textContent.trim().startsWith('{item}'))")!);
        await SettledAsync();
        if (!Evaluate<bool>("document.querySelector('media-settings-menu').hidden"))
        {
            Click("media-settings-menu-button");
            await SettledAsync();
        }
    }

    public async Task OpenMenuAsync(string menu)
    {
        Click("media-settings-menu-button");
        await SettledAsync();
        Click($"media-settings-menu-item:has({menu})");
        await UntilAsync($"!document.querySelector('{menu}').hidden");
        await SettledAsync();
    }

    /// <summary>Returns a screenshot, and keeps it with the run's results.</summary>
    public async Task<string> ShootAsync(string name)
    {
        var folder = Environment.GetEnvironmentVariable(Repository.ResultsVariable) ?? Testing.Media.Sources.NewFolder("screenshots");
        var path = Path.Combine(folder, $"{name}.png");
        await File.WriteAllBytesAsync(path, Browser.GetScreenshot().AsByteArray, Ct);
        return path;
    }

    /// <summary>Waits for the menus' transitions.</summary>
    public Task SettledAsync() =>
        UntilAsync(
            "[document, ...[...document.querySelectorAll('media-settings-menu, [slot=submenu]')].map(menu => menu.shadowRoot)]"
                + ".every(root => root.getAnimations().length === 0)"
        );

    private void Click(IWebElement control, double share = 0.5) =>
        new Actions(Browser)
            .MoveToElement(control, 2, 2)
            .MoveToElement(control, (int)((share - 0.5) * control.Size.Width), 0)
            .Click()
            .Perform();
}
