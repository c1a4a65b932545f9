using Microsoft.Playwright;
using VideoPlatform.Portability;

namespace EndToEnd.Tests.Browser;

/// <summary>How a visitor works the pages. Each walk through them is made in both ways.</summary>
public enum Device
{
    /// <summary>In a wide, light window.</summary>
    Mouse,

    /// <summary>Without any click, in a narrow, dark window.</summary>
    Keyboard,
}

/// <summary>A page of the web client in Chromium, with or without an account.</summary>
internal sealed class Visitor : IAsyncDisposable
{
    /// <summary>For what needs a worker first.</summary>
    public const int WithinMilliseconds = 120_000;

    private const int MaxTabs = 200;

    private readonly IPlaywright _playwright;
    private readonly IBrowser _browser;
    private ICDPSession? _devTools;

    static Visitor() => Assertions.SetDefaultExpectTimeout((float)Timely.Within(10).TotalMilliseconds);

    private Visitor(IPlaywright playwright, IBrowser browser, IPage page)
    {
        (_playwright, _browser, Page) = (playwright, browser, page);
        page.PageError += (_, error) => Errors.Add(error);
        page.FileChooser += (_, _) => { }; // from the start, because the browser needs a moment until it reports file choosers
    }

    public IPage Page { get; }

    public Device Device { get; private init; }

    /// <summary>Exceptions of the pages' scripts.</summary>
    public List<string> Errors { get; } = [];

    /// <param name="account">Whose session the browser has, or <see langword="null"/> for none.</param>
    /// <param name="network">Leads to the gateway. Unlike the browser's offline mode, it can cut a request that has begun.</param>
    public static async Task<Visitor> OpenAsync(
        Platform platform,
        Account? account = null,
        Device device = Device.Mouse,
        TcpProxy? network = null,
        string? locale = null,
        string? timeZone = null
    )
    {
        var chromium = Executables.FindAll("chromium").FirstOrDefault()
            ?? throw new InvalidOperationException("Chromium is not on the PATH. Run: scripts/setup --tests --browser");
        var playwright = await Playwright.CreateAsync();
        var browser = await playwright.Chromium.LaunchAsync(
            new()
            {
                ExecutablePath = chromium,
                Args =
                [
                    "--autoplay-policy=no-user-gesture-required",
                    "--use-fake-device-for-media-stream",
                    "--use-fake-ui-for-media-stream",
                    "--allow-loopback-in-peer-connection",
                ],
            }
        );
        var address = network is null ? platform.Http.BaseAddress!.ToString() : $"http://127.0.0.1:{network.Port}";
        var context = await browser.NewContextAsync(
            new()
            {
                BaseURL = address,
                Locale = locale,
                TimezoneId = timeZone,
                ViewportSize = new() { Width = device == Device.Mouse ? 1280 : 390, Height = 800 },
                ColorScheme = device == Device.Mouse ? ColorScheme.Light : ColorScheme.Dark,
            }
        );
        if (account is not null)
        {
            await context.AddCookiesAsync([
                new()
                {
                    Name = "videoplatform-session",
                    Value = account.Token,
                    Url = address,
                },
            ]);
        }

        return new(playwright, browser, await context.NewPageAsync()) { Device = device };
    }

    public async ValueTask DisposeAsync()
    {
        await _browser.DisposeAsync();
        _playwright.Dispose();
    }

    /// <summary>Signs in as the admin, who is then on the system's page.</summary>
    public async Task SignInAsAdminAsync()
    {
        await Page.GotoAsync("/sign-in?next=/system");
        await SignAsync("Sign in", Platform.AdminEmail, Platform.AdminPassword);
        await Assertions.Expect(Page.GetByRole(AriaRole.Heading, new() { Name = "System" })).ToBeVisibleAsync();
    }

    /// <summary>Waits until a condition about the player's video element is true.</summary>
    public async Task VideoAsync(string condition)
    {
        const string Prelude = "const video = document.querySelector('hls-video');";
        try
        {
            await Page.WaitForFunctionAsync(
                $"() => {{ {Prelude} return video?.api && ({condition}); }}",
                null,
                new() { Timeout = WithinMilliseconds }
            );
        }
        catch (TimeoutException timeout)
        {
            var state = await Page.EvaluateAsync<string>($"() => {{ {Prelude} {VideoState.Script} }}");
            throw new TimeoutException($"Still false: {condition}. The video: {state}", timeout);
        }
    }

    /// <summary>Replaces the limits of the page's network. Rates are bytes a second, and -1 is no limit.</summary>
    public async Task LimitNetworkAsync(long upload = -1, long download = -1, int latencyMilliseconds = 0, bool isOffline = false)
    {
        _devTools ??= await Page.Context.NewCDPSessionAsync(Page);
        await _devTools.SendAsync("Network.enable");
        await _devTools.SendAsync(
            "Network.emulateNetworkConditions",
            new(StringComparer.Ordinal)
            {
                ["offline"] = isOffline,
                ["latency"] = latencyMilliseconds,
                ["uploadThroughput"] = upload,
                ["downloadThroughput"] = download,
            }
        );
    }

    /// <summary>Sends the form to sign in or up.</summary>
    public async Task SignAsync(string button, string email, string password)
    {
        await TypeAsync(Page.GetByLabel("Email"), email);
        await TypeAsync(Page.GetByLabel("Password"), password);
        await PressAsync(button);
    }

    public Task PressAsync(string button) => PressAsync(Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }));

    public Task FollowAsync(string link) => PressAsync(Page.GetByRole(AriaRole.Link, new() { Name = link, Exact = true }));

    /// <summary>Answers the open question with yes.</summary>
    public Task ConfirmAsync() => PressAsync(Page.Locator("#ask [value=yes]"));

    /// <summary>Clicks a control, or reaches it with Tab and presses Enter.</summary>
    public async Task PressAsync(ILocator control)
    {
        await ReachAsync(control);
        if (Device == Device.Keyboard)
        {
            await Page.Keyboard.PressAsync("Enter");
        }
    }

    /// <summary>Replaces the text of a field.</summary>
    public async Task TypeAsync(ILocator field, string text)
    {
        await ReachAsync(field);
        await Page.Keyboard.PressAsync("Control+a");
        await Page.Keyboard.TypeAsync(text);
    }

    public async Task ChooseFileAsync(string path)
    {
        await Page.ArrivesAsync(".*");
        var control = Page.Locator(Device == Device.Mouse ? "label.drop" : "input[type=file]");
        await (await Page.RunAndWaitForFileChooserAsync(() => PressAsync(control))).SetFilesAsync(path);
    }

    /// <summary>Saves a screenshot with the results, and returns what axe finds.</summary>
    public async Task<IEnumerable<string>> InspectAsync(string name)
    {
        await Page.EvaluateAsync("() => { document.querySelector('.toasts').replaceChildren(); scrollTo(0, 0); }");
        await Page.ScreenshotAsync(new() { Path = Repository.PathOf($"artifacts/test-results/{name}-{Device}.png"), FullPage = true });
        return (await Axe.FindingsAsync(Page)).Select(finding => $"{name}: {finding}");
    }

    /// <summary>Starts the player, and waits until it has played for a moment.</summary>
    public async Task PlayAsync()
    {
        await VideoAsync("video.readyState > 0");
        await PressAsync(Page.Locator(".first-play"));
        await VideoAsync("!video.paused && video.currentTime > 0.5");
    }

    /// <summary>Clicks a control, or presses Tab until it has the focus.</summary>
    public async Task ReachAsync(ILocator control)
    {
        await control.WaitForAsync(new() { Timeout = WithinMilliseconds });
        if (Device == Device.Mouse)
        {
            await control.ClickAsync();
            return;
        }

        for (var presses = 0; !await control.EvaluateAsync<bool>("control => control.matches(':focus')"); presses++)
        {
            Assert.True(presses < MaxTabs, $"The Tab key does not reach {control}.");
            await Page.Keyboard.PressAsync("Tab");
        }
    }
}
