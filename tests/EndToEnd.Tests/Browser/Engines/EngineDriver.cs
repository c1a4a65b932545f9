using System.Diagnostics;
using System.Net;
using OpenQA.Selenium;
using OpenQA.Selenium.Chrome;
using OpenQA.Selenium.Firefox;
using OpenQA.Selenium.Remote;
using VideoPlatform.Portability;

namespace EndToEnd.Tests.Browser.Engines;

public enum Engine
{
    Chromium,
    Firefox,

    /// <summary>WebKitGTK. It shares MediaSource with Safari, but parses and decodes with GStreamer.</summary>
    WebKit,
}

/// <summary>One of the distribution's browsers with its WebDriver server. Playwright can drive only its Chromium.</summary>
internal sealed class EngineDriver : IAsyncDisposable
{
    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("videoplatform-browser-");
    private readonly Stack<Process> _processes = [];
    private RemoteWebDriver? _session;

    public static IEnumerable<TheoryDataRow<Engine>> All =>
        Enum.GetValues<Engine>().Select(engine => new TheoryDataRow<Engine>(engine).WithTrait("Category", $"{engine}"));

    public RemoteWebDriver Session => _session ?? throw new InvalidOperationException("The browser is not started.");

    /// <summary>Variables of the browser's environment, beyond the usual ones.</summary>
    public Dictionary<string, string> Variables { get; } = new(StringComparer.Ordinal);

    /// <summary>The driver's process, whose descendants are the browser's.</summary>
    public int Pid => _processes.Peek().Id;

    /// <param name="options">Replaces those of a headless browser.</param>
    public async Task StartAsync(Engine engine, DriverOptions? options = null)
    {
        var port = FreePorts.Tcp();
        var display = engine == Engine.WebKit ? await StartDisplayAsync() : null;
        _ = engine switch
        {
            Engine.Chromium => Start("chromedriver", [$"--port={port}"]),
            Engine.Firefox => Start("geckodriver", [$"--port={port}", "--websocket-port=0"]),
            _ => Start("dbus-run-session", [Find("WebKitWebDriver"), $"--port={port}", "--host=127.0.0.1"], display),
        };
        Uri address = new($"http://127.0.0.1:{port}");
        using var http = LocalClient.Create(address);
        await Poll.UntilAsync(IsListeningAsync, Timely.Within(30), $"the driver of {engine}");
        _session = new(address, (options ?? OptionsOf(engine)).ToCapabilities(), Timely.Within(30));
        _session.Manage().Timeouts().AsynchronousJavaScript = Timely.Within(60);

        async Task<bool> IsListeningAsync()
        {
            try
            {
                using var status = await http.GetAsync("/status", Ct);
                return status.StatusCode == HttpStatusCode.OK;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        }
    }

    /// <summary>Kills the browser, which gets no chance to store anything.</summary>
    public ValueTask KillAsync()
    {
        _session = null;
        return DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _session?.Dispose();
        while (_processes.TryPop(out var process))
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync().WaitAsync(Timely.Within(5)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            process.Dispose();
        }

        await Poll.UntilAsync(TryDeleteHome, Timely.Within(10), "the browser's folder");
    }

    /// <summary>A browser's helper processes can still write for a moment.</summary>
    private bool TryDeleteHome()
    {
        try
        {
            _home.Delete(recursive: true);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private static DriverOptions OptionsOf(Engine engine)
    {
        switch (engine)
        {
            case Engine.Chromium:
                ChromeOptions chromium = new() { BinaryLocation = Find("chromium") };
                chromium.AddArguments("--headless", "--window-size=1280,900", "--no-first-run", "--disable-background-networking");
                chromium.AddArguments([
                    "--disable-component-update",
                    "--disable-sync",
                    .. Environment.IsPrivilegedProcess ? ["--no-sandbox"] : Array.Empty<string>(),
                ]);
                return chromium;
            case Engine.Firefox:
                FirefoxOptions firefox = new() { BinaryLocation = Find("firefox-esr") };
                firefox.AddArguments("--headless", "--width=1280", "--height=900");
                return firefox;
            default:
                return new WebKitOptions();
        }
    }

    public static string Find(string program) =>
        Executables.FindAll(program).FirstOrDefault()
        ?? throw new InvalidOperationException($"{program} is not on the PATH. Run: scripts/setup --tests --browser");

    /// <summary>WebKit has no headless mode. The X server prints the number of the free display that it has taken.</summary>
    private async Task<string> StartDisplayAsync() =>
        $":{await Start("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1280x900x24"]).WaitAsync(Timely.Within(30), Ct)}";

    /// <returns>The first line that the program prints.</returns>
    private Task<string?> Start(string program, string[] arguments, string? display = null)
    {
        ProcessStartInfo start = new(Find(program), arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["HOME"] = _home.FullName,
                ["TMPDIR"] = _home.FullName,
                ["DISPLAY"] = display,
                ["LIBGL_ALWAYS_SOFTWARE"] = "1",
                ["LC_ALL"] = "C", // English
                ["PATH"] = "/usr/bin:/bin", // without the pinned GStreamer and its D-Bus
            },
        };
        foreach (var (name, value) in Variables)
        {
            start.Environment[name] = value;
        }

        var process = Process.Start(start)!;
        _processes.Push(process);
        TaskCompletionSource<string?> first = new(TaskCreationOptions.RunContinuationsAsynchronously);
        process.OutputDataReceived += (_, line) => first.TrySetResult(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return first.Task;
    }

    private sealed class WebKitOptions : DriverOptions
    {
        public override ICapabilities ToCapabilities()
        {
            var browser = Directory
                .EnumerateDirectories("/usr/lib", "*-linux-gnu")
                .SelectMany(folder => Directory.EnumerateDirectories(folder, "webkit2gtk-4.*"))
                .Select(folder => Path.Combine(folder, "MiniBrowser"))
                .First(File.Exists);
            var capabilities = GenerateDesiredCapabilities(isSpecificationCompliant: true);
            string[] arguments = ["--automation"];
            capabilities.SetCapability(
                "webkitgtk:browserOptions",
                new Dictionary<string, object>(StringComparer.Ordinal) { ["binary"] = browser, ["args"] = arguments }
            );
            return capabilities.AsReadOnly();
        }
    }
}
