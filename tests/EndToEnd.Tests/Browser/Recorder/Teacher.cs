using System.Diagnostics;
using System.Globalization;
using EndToEnd.Tests.Browser.Engines;
using OpenQA.Selenium;
using OpenQA.Selenium.Chrome;
using OpenQA.Selenium.Firefox;

namespace EndToEnd.Tests.Browser.Recorder;

/// <summary>A browser with a window in the <see cref="Classroom"/>, a profile that outlives it, and a network that can be cut.</summary>
internal sealed class Teacher(Platform platform, Classroom classroom, Engine engine) : IAsyncDisposable
{
    /// <summary>The bytes of recordings in the browser's storage.</summary>
    private const string CountStoredBytes = """
        const done = arguments[0], opening = indexedDB.open('recordings');
        opening.onsuccess = () => {
          opening.result.transaction('slices').objectStore('slices').getAll().onsuccess = ({ target }) => {
            opening.result.close();
            done(target.result.reduce((sum, slice) => sum + slice.bytes.byteLength, 0));
          };
        };
        """;

    private readonly DirectoryInfo _profile = Directory.CreateTempSubdirectory("videoplatform-profile-");
    private readonly Stopwatch _recorded = new();
    private EngineDriver? _driver;
    private string? _recorderTab;

    public static IEnumerable<TheoryDataRow<Engine>> Engines => EngineDriver.All.Where(row => row.Data != Engine.WebKit);

    public TcpProxy Network { get; } = new("127.0.0.1", platform.Http.BaseAddress!.Port);

    /// <summary>Chromium has a fake camera only with a fake microphone, whose beeps are not the classroom's.</summary>
    public bool NeedsCamera { get; init; }

    /// <summary>Replaces the page's choice, which is low for so small a screen.</summary>
    public int? BitsPerSecond { get; init; }

    /// <summary>For how long the page has recorded, by the test's clock.</summary>
    public double Seconds => _recorded.Elapsed.TotalSeconds;

    public WebDriver Browser => _driver!.Session;

    public long StoredBytes => Convert.ToInt64(Browser.ExecuteAsyncScript(CountStoredBytes), CultureInfo.InvariantCulture);

    /// <summary>The private memory of all the browser's processes.</summary>
    public long MemoryBytes => ProcessesOf(_driver!.Pid).Sum(MemoryOf);

    public async Task StartAsync()
    {
        _driver = new();
        foreach (var (name, value) in classroom.Variables)
        {
            _driver.Variables[name] = value;
        }

        await _driver.StartAsync(engine, engine == Engine.Chromium ? Chromium() : Firefox());
        // Beside the numbered frames. Neither window covers the other, because a covered page counts as hidden.
        Browser.Manage().Window.Position = engine == Engine.Chromium ? new(330, 160) : new(480, 0);
        await OpenAsync("/sign-in");
    }

    public Task OpenAsync(string path) => Browser.Navigate().GoToUrlAsync($"http://127.0.0.1:{Network.Port}{path}");

    public void SignIn(string token) => Browser.Manage().Cookies.AddCookie(new("videoplatform-session", token, "/"));

    /// <summary>Starts the browser if necessary, and returns when the countdown has ended.</summary>
    public async Task RecordAsync(Account account, string source = "screen")
    {
        await (_driver is null ? StartAsync() : Task.CompletedTask);
        SignIn(account.Token);
        await OpenAsync("/record");
        if (BitsPerSecond is { } rate)
        {
            const string Script = """
                const videoBitsPerSecond = arguments[0];
                window.MediaRecorder = class extends MediaRecorder {
                  constructor(stream, options) { super(stream, { ...options, videoBitsPerSecond }); }
                };
                """;
            Browser.ExecuteScript(Script, rate);
        }

        await ClickAsync($"[name=source][value={source}]");
        await ClickAsync("[data-do=preview]");
        await ClickAsync("[data-do=start]");
        await RealTime.GrantAsync(ProcessesOf(_driver!.Pid), "AudioIP~allback|GraphRunner|threaded-ml");
        await ShowsAsync("[data-phase=recording]");
        _recorded.Start();
    }

    /// <summary>Lets the recording go on. Only time makes it longer.</summary>
    public static Task TalkAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), TimeProvider.System, Ct);

    /// <returns>The pause's length in seconds.</returns>
    public async Task<double> PauseAsync(double seconds)
    {
        Press("pause");
        _recorded.Stop();
        var pausedAt = Stopwatch.GetTimestamp();
        await TalkAsync(seconds);
        Press("resume");
        _recorded.Start();
        return Stopwatch.GetElapsedTime(pausedAt).TotalSeconds;
    }

    /// <summary>Freezes the browser a few times, as a busy computer does.</summary>
    public async Task StallAsync(double seconds = 0.15)
    {
        var processes = ProcessesOf(_driver!.Pid);
        for (var stall = 0; stall < 3; stall++)
        {
            await Signals.SendAsync("STOP", processes);
            await TalkAsync(seconds);
            await Signals.SendAsync("CONT", processes);
            await TalkAsync(0.3);
        }
    }

    public void HideTab()
    {
        _recorderTab = Browser.CurrentWindowHandle;
        Browser.ExecuteScript("document.onvisibilitychange = () => (window.changes ??= []).push(performance.now());");
        Browser.SwitchTo().NewWindow(WindowType.Tab);
    }

    /// <returns>For how many seconds the page knew itself to be hidden.</returns>
    public async Task<double> ShowTabAsync()
    {
        Browser.SwitchTo().Window(_recorderTab!);
        const string Script = "return window.changes?.length === 2 ? (changes[1] - changes[0]) / 1000 : 0";
        return await Poll.UntilAsync(
            () => Convert.ToDouble(Browser.ExecuteScript(Script), CultureInfo.InvariantCulture),
            seconds => seconds > 0,
            Timely.Within(5),
            "the tab's return"
        );
    }

    /// <returns>The video that the page then shows.</returns>
    public async Task<Guid> StopAsync()
    {
        Press("stop");
        _recorded.Stop();
        var address = await Poll.UntilAsync(() => Browser.Url, url => url.Contains("?video="), Timely.Within(90), "the saved recording");
        return Guid.Parse(address.Split("?video=")[1]);
    }

    public async Task KillAsync()
    {
        _recorded.Stop();
        await _driver!.KillAsync();
        _driver = null;
    }

    public async Task ClickAsync(string selector)
    {
        await ShowsAsync(selector);
        Browser.FindElements(By.CssSelector(selector)).First(each => each.Displayed).Click();
    }

    public Task ShowsAsync(string selector, string text = "") =>
        Poll.UntilAsync(
            () =>
                $"{Browser.ExecuteScript("return [...document.querySelectorAll(arguments[0])].some(each => each.checkVisibility() "
                    + "&& each.textContent.includes(arguments[1])) ? 'shown' : document.body?.innerText", selector, text)}",
            page => page == "shown",
            Timely.Within(30),
            $"{selector} {text}"
        );

    public async ValueTask DisposeAsync()
    {
        await (_driver is null ? Task.CompletedTask : KillAsync());
        await Network.DisposeAsync();
        _profile.Delete(recursive: true);
    }

    private static long MemoryOf(int pid)
    {
        try
        {
            var own = File.ReadLines($"/proc/{pid}/status").FirstOrDefault(line => line.StartsWith("RssAnon:", StringComparison.Ordinal));
            return 1024 * long.Parse(own?["RssAnon:".Length..^"kB".Length] ?? "0", CultureInfo.InvariantCulture);
        }
        catch (IOException) when (!Directory.Exists($"/proc/{pid}"))
        {
            return 0;
        }
    }

    /// <summary>Returns a process and its descendants.</summary>
    private static List<int> ProcessesOf(int pid)
    {
        try
        {
            var children = Directory
                .GetDirectories($"/proc/{pid}/task")
                .SelectMany(thread => File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries));
            return [pid, .. children.SelectMany(child => ProcessesOf(int.Parse(child, CultureInfo.InvariantCulture)))];
        }
        catch (IOException)
        {
            return Directory.Exists($"/proc/{pid}") ? ProcessesOf(pid) : []; // a thread has ended meanwhile, or the process
        }
    }

    /// <summary>Clicks without WebDriver's checks, which take long enough to blur the moment.</summary>
    private void Press(string action) => Browser.ExecuteScript($"document.querySelector('[data-do={action}]').click()");

    private ChromeOptions Chromium()
    {
        ChromeOptions options = new() { BinaryLocation = EngineDriver.Find("chromium") };
        options.AddArguments($"--user-data-dir={_profile.FullName}", "--window-size=900,700", "--disable-gpu", "--no-first-run");
        options.AddArguments("--disable-background-networking", "--disable-component-update", "--disable-sync");
        options.AddArguments("--auto-accept-camera-and-microphone-capture", "--auto-select-screen-capture-source");
        options.AddArguments([
            .. NeedsCamera ? ["--use-fake-device-for-media-stream"] : Array.Empty<string>(),
            .. Environment.IsPrivilegedProcess ? ["--no-sandbox"] : Array.Empty<string>(),
        ]);
        // The driver would treat a hidden tab like a visible one.
        options.AddExcludedArguments("disable-background-timer-throttling", "disable-backgrounding-occluded-windows");
        return options;
    }

    private FirefoxOptions Firefox()
    {
        FirefoxOptions options = new() { BinaryLocation = EngineDriver.Find("firefox-esr") };
        options.AddArguments("--profile", _profile.FullName, "--width=900", "--height=700");
        options.SetPreference("media.navigator.permission.disabled", true);
        options.SetPreference("media.navigator.streams.fake", true);
        options.SetPreference("media.audio_loopback_dev", "Microphone"); // instead of the fake one
        options.SetPreference("privacy.webrtc.hideGlobalIndicator", true);
        return options;
    }
}
