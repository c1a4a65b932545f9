using System.Globalization;
using Processing.Worker.Live;

namespace Worker.Tests.Live;

/// <summary>Runs the product's worker as a separate process that can be killed and stopped.</summary>
internal sealed class WorkerProcess : IAsyncDisposable
{
    private readonly ProductProcess _process;
    private readonly string _scratch = Directory.CreateTempSubdirectory("live-worker-").FullName;

    private WorkerProcess(TestStore store, IEnumerable<(string Name, string Value)> settings)
    {
        File.SetUnixFileMode(_scratch, (UnixFileMode)0b111_101_101);
        Faults = Directory.CreateDirectory(Path.Combine(_scratch, "faults")).FullName;
        (string Name, string Value)[] usual =
        [
            .. store.SettingsOf("processing_worker"),
            ("ASPNETCORE_URLS", "http://127.0.0.1:0"),
            ("DOTNET_ENVIRONMENT", "Development"),
            ("ASPNETCORE_ENVIRONMENT", "Development"),
            ("Worker:ScratchPath", _scratch),
            ("Worker:Slots", "1"),
            ("ChunkStore:MetadataUrl", "http://127.0.0.1:0"), // the default is that of a platform on this machine
            ("Worker:LivePixelsPerSecond", "40000000"),
            ("Worker:LivePreset", "ultrafast"),
            ("Worker:BusyLiveLeaseSeconds", "5"), // other tests must not delay a takeover
            ("Streams:ResumeWithinSeconds", "8"),
            ("FaultPoints:Directory", Faults),
        ];
        _process = new(
            typeof(LiveServices).Assembly.Location,
            [],
            usual.Concat(settings).Select(setting => (setting.Name.Replace(":", "__", StringComparison.Ordinal), setting.Value))
        );
    }

    /// <summary>The folder in which a file with a fault point's name arms it.</summary>
    public string Faults { get; }

    public int Pid => _process.Id;

    public string Output => _process.Output;

    public int PeakMebibytes => _process.PeakMebibytes;

    /// <summary>Returns its encoders' process ids, at any depth below the sandbox.</summary>
    public IReadOnlyList<int> Encoders()
    {
        var parents = Directory
            .EnumerateDirectories("/proc")
            .Select(Path.GetFileName)
            .Where(name => int.TryParse(name, CultureInfo.InvariantCulture, out _))
            .Select(name => (Pid: int.Parse(name!, CultureInfo.InvariantCulture), Stat: Read(name!, "stat")))
            .Where(each => each.Stat.Length > 0)
            .ToDictionary(
                each => each.Pid,
                each => int.Parse(each.Stat[(each.Stat.LastIndexOf(')') + 2)..].Split(' ')[1], CultureInfo.InvariantCulture)
            );
        return
        [
            .. parents.Keys.Where(pid =>
                IsBelow(pid)
                && Read($"{pid}", "cmdline").Split('\0') is [var program, .. var rest]
                && program.EndsWith("ffmpeg", StringComparison.Ordinal)
                && rest.Contains("pipe:0")
            ),
        ];

        bool IsBelow(int pid) => pid == Pid || (parents.TryGetValue(pid, out var parent) && IsBelow(parent));
    }

    /// <returns>The file's content, or an empty string if the process has ended.</returns>
    private static string Read(string pid, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{pid}/{file}");
        }
        catch (IOException)
        {
            return "";
        }
    }

    /// <summary>Replaces the worker's scratch folder with a file, so that every new run fails.</summary>
    public void BreakScratch()
    {
        var folder = Assert.Single(Directory.EnumerateDirectories(_scratch, "videoplatform-worker-*"));
        Directory.Delete(folder, recursive: true);
        File.WriteAllText(folder, "");
    }

    public static WorkerProcess Start(TestStore store, params (string Name, string Value)[] settings) => new(store, settings);

    public Task ExitedAsync() => _process.ExitedAsync();

    public Task KillAsync() => _process.KillAsync();

    public async ValueTask DisposeAsync()
    {
        if (Environment.GetEnvironmentVariable(Repository.ResultsVariable) is { } results)
        {
            var folder = Directory.CreateDirectory(Path.Combine(results, "workers")).FullName;
            await File.WriteAllTextAsync(Path.Combine(folder, $"{TestContext.Current.TestMethod?.MethodName}-{Pid}.log"), Output);
        }

        await _process.DisposeAsync();
        Directory.Delete(_scratch, recursive: true);
    }
}
