using System.Diagnostics;
using System.Globalization;
using System.Xml.Linq;
using Testing;

namespace TestRun;

/// <summary>Which tests run.</summary>
internal enum Lane
{
    /// <summary>The quick tests, and a few of each slow kind.</summary>
    Usual,

    /// <summary>Adds more of the slow kinds: unusual sources, kills, documented commands, three browsers. CI runs these.</summary>
    Thorough,

    /// <summary>Includes the long tests.</summary>
    Full,

    /// <summary>Only the tests that need a browser: the web client and other players.</summary>
    Browser,

    /// <summary>Only the tests that take longest: searches for new faults, and runs that show slow growth.</summary>
    Soak,

    /// <summary>The tests that need Podman, and the lifecycle's tests with the images of the stores.</summary>
    Containers,

    /// <summary>Only the tests with other servers than the bundled ones.</summary>
    Stores,

    /// <summary>Only the tests of the chart in the cluster of scripts/cluster.</summary>
    Cluster,

    /// <summary>Only the fault run, in the same cluster.</summary>
    Faults,
}

/// <param name="Failure">Message and stack trace, or <see langword="null"/> if the test passed.</param>
internal sealed record TestResult(string Name, double Seconds, string? Failure);

/// <param name="BudgetSeconds">For a run without long tests. Others have twenty times as long.</param>
/// <param name="SharesServers">Whether it uses the run's Postgres, RabbitMQ and S3.</param>
/// <param name="Computes">Whether its own code runs long enough to need the optimizing JIT.</param>
internal sealed record TestAssembly(string Name, int BudgetSeconds, bool SharesServers = true, bool Computes = false)
{
    /// <summary>Selects only the tests that compute for minutes in a full run. They get the CPU time that the others leave.</summary>
    public bool InBackground { get; init; }

    /// <summary>Selects only the long tests that time a load. They need both cores, so a full run ends with them.</summary>
    public bool IsAlone { get; init; }

    /// <summary>The folder of an ffmpeg to use instead of the one on PATH.</summary>
    public string? Ffmpeg { get; init; }

    /// <summary>The version of that ffmpeg, if only a sample of the tests runs with it.</summary>
    public string? SampleOf { get; init; }

    public string Title =>
        InBackground ? "Background"
        : IsAlone ? "Alone"
        : SampleOf is not null ? Name.Replace("Tests", $"Ffmpeg{SampleOf}")
        : Name;
}

/// <summary>Runs one test assembly in its own process. Writes its output to NAME.log and its results to NAME.xml.</summary>
/// <param name="isShort">Whether no long test can be among those that run.</param>
internal sealed class AssemblyRun(TestAssembly assembly, Lane lane, bool isShort, string results)
{
    /// <summary>A hung test must not use up the time of a CI run.</summary>
    private static readonly TimeSpan _atMost = TimeSpan.FromMinutes(40);

    /// <summary>How long an assembly has after Ctrl-C to end itself and its processes.</summary>
    private static readonly TimeSpan _endsWithin = TimeSpan.FromSeconds(40);

    private static readonly string[] _withOwnLane = ["Browser", "Soak", "Containers", "Stores", "Cluster", "Faults"];

    private readonly TimeSpan _budget = TimeSpan.FromSeconds(isShort ? assembly.BudgetSeconds : 20 * assembly.BudgetSeconds);
    private TimeSpan _took;

    public IReadOnlyList<TestResult> Tests { get; private set; } = [];

    public int Passed => Tests.Count(test => test.Failure is null);

    /// <summary>Failed and skipped tests, and failures outside of tests.</summary>
    public int Broken => Tests.Count - Passed;

    public double ShareOfBudget => _took / _budget;

    public string Line =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{assembly.Title, -16} {Passed, 5} passed {Broken, 3} failed {_took.TotalSeconds, 6:0} s of {_budget.TotalSeconds:0}"
        );

    private string LogFile => Path.Combine(results, $"{assembly.Title}.log");

    public async Task RunAsync(int seed, IReadOnlyList<string> names, IEnumerable<(string, string)> environment, CancellationToken stop)
    {
        var xml = Path.Combine(results, $"{assembly.Title}.xml");
        var full = lane is Lane.Full or Lane.Soak;
        string[] selection =
        [
            .. names.SelectMany(each => (string[])["-method", $"*{each}*"]),
            .. lane switch
            {
                _ when assembly.InBackground => ["-trait", "Category=Background"],
                _ when assembly.IsAlone => ["-trait", "Category=Alone"],
                _ when assembly.SampleOf is not null => ["-trait", "Ffmpeg=Sample"],
                Lane.Containers when assembly.Name == "AppHost.Tests" => ["-trait", "Category=Containers"],
                Lane.Browser => ["-trait", "Category=Browser", "-trait", "Category=BrowserSmoke"],
                Lane.Soak or Lane.Stores or Lane.Cluster or Lane.Faults => ["-trait", $"Category={lane}"],
                _ when names.Count > 0 || assembly.Ffmpeg is not null => Without(_withOwnLane),
                Lane.Full => Without(["Background", "Alone", .. _withOwnLane]),
                Lane.Usual => Without(["Thorough", "Long", .. _withOwnLane]),
                _ => Without(["Long", .. _withOwnLane]),
            },
            .. lane is Lane.Thorough or Lane.Browser ? [] : Without("BrowserSmoke"),
            .. LeftOut.Of(lane).SelectMany(leftOut => Without(leftOut.Category)),
        ];
        string[] command = ["dotnet", "exec", Repository.ProgramOf(assembly.Name), "-noColor", "-noLogo", "-preEnumerateTheories"];
        ProcessStartInfo start = new("nice", ["-n", assembly.InBackground ? "19" : "0", .. command, "-result-xml", xml, .. selection])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (variable, value) in environment)
        {
            start.Environment[variable] = value;
        }

        if (assembly.Ffmpeg is { } ffmpeg)
        {
            start.Environment["PATH"] = $"{ffmpeg}/bin:{start.Environment["PATH"]}";
        }

        start.Environment[Repository.ResultsVariable] = results;
        start.Environment[RunOrder.SeedVariable] = $"{seed}";
        start.Environment[Amount.FullVariable] = full ? "1" : "0";
        // Avoids optimizations that only pay off after minutes. Child processes inherit it.
        start.Environment["DOTNET_TC_CallCountThreshold"] = "0x2000"; // calls before a method is recompiled
        if (isShort && !assembly.Computes)
        {
            // Together these save a seventh of the CPU time. The long tests, which also measure memory, run without them.
            start.Environment["DOTNET_TC_CallCountingDelayMs"] = "0x20000"; // no calls are counted while new methods keep coming
            start.Environment["DOTNET_gcConcurrent"] = "0";
            start.Environment["DOTNET_GCgen0size"] = "0x400000";
            start.Environment["GLIBC_TUNABLES"] = "glibc.malloc.hugetlb=1"; // fewer page faults
        }

        var begun = Stopwatch.GetTimestamp();
        using var process = Process.Start(start)!;
        await using (StreamWriter log = new(LogFile) { AutoFlush = true })
        {
            Lock writing = new();
            void Write(object sender, DataReceivedEventArgs e)
            {
                if (e.Data is { } line)
                {
                    lock (writing)
                    {
                        log.WriteLine(line);
                    }
                }
            }

            process.OutputDataReceived += Write;
            process.ErrorDataReceived += Write;
            process.BeginOutputReadLine();
            process.BeginErrorReadLine();
            using CancellationTokenSource within = new(isShort ? _atMost : 3 * _atMost);
            await using var stopped = stop.Register(() => within.CancelAfter(_endsWithin));
            try
            {
                await process.WaitForExitAsync(within.Token);
            }
            catch (OperationCanceledException)
            {
                process.Kill(entireProcessTree: true);
                await process.WaitForExitAsync(CancellationToken.None);
            }
        }

        _took = Stopwatch.GetElapsedTime(begun);
        Read(xml, process.ExitCode, chosen: names.Count > 0 || lane == Lane.Soak);
    }

    private static string[] Without(params string[] categories) =>
        [.. categories.SelectMany(category => (string[])["-trait-", $"Category={category}"])];

    /// <param name="chosen">Whether the run selects tests, so that an assembly can have none.</param>
    private void Read(string xml, int exitCode, bool chosen)
    {
        var document = File.Exists(xml) ? XDocument.Load(xml) : new XDocument();
        Tests =
        [
            .. document
                .Descendants("test")
                .Select(test => new TestResult((string)test.Attribute("name")!, (double?)test.Attribute("time") ?? 0, FailureOf(test))),
            // The cleanup of a fixture, or an exception on a thread of its own.
            .. document
                .Descendants("error")
                .Select(error => new TestResult(
                    $"{assembly.Name}: {error.Attribute("type")?.Value} {error.Attribute("name")?.Value}",
                    0,
                    FailureOf(error)
                )),
        ];
        if (Broken == 0 && (document.Root is null || exitCode != 0 || (Passed == 0 && !chosen)))
        {
            var end = string.Join('\n', File.ReadLines(LogFile).TakeLast(40));
            Tests = [.. Tests, new($"{assembly.Name}: exit code {exitCode} after {Passed} tests", 0, end)];
        }
    }

    private static string? FailureOf(XElement result) =>
        result.Element("failure") is { } failure ? $"{failure.Element("message")?.Value}\n{failure.Element("stack-trace")?.Value}"
        : result.Attribute("result")?.Value == "Pass" ? null
        : $"It did not run. {result.Element("reason")?.Value}";
}
