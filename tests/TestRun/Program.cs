// Runs the test assemblies for ./test and sums up their results. The last line is "N passed, N failed".
using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.InteropServices;
using Aspire.Hosting;
using Testing;
using TestRun;
using VideoPlatform.AppHost.Servers;

const string Help = """
    ./test [--thorough | --full | --browser | --soak | --containers | --stores | --cluster | --faults | --release]
           [--ffmpeg VERSION] [--seed N] [--coverage] [NAME ...]

      NAME       runs the tests whose class or method contains it: ./test Uploads TusLock.
                 Includes long ones. Those of --browser and --soak also need their option
      --thorough runs what CI runs: the whole platform, the slower tests, the commands in the documents, samples with ffmpeg 5.1 and 7.1,
                 and playback in Chromium, Firefox and WebKit
      --full     runs the long tests too; one to two hours
      --browser  runs only the web client and other players, in these browsers; over an hour
      --soak     runs only what takes longest: random sources, half a day of broadcast, an upgrade, a move; about two hours
      --containers  builds the images and runs the procedures of docs/administering/deploy.md with Podman; about an hour
      --stores   runs the store tests on MinIO, Ceph, SeaweedFS and under providers' limits; PgBouncer; a failover
      --cluster  builds the images and runs the procedures of docs/administering/kubernetes.md on two nodes; needs root; about half an hour
      --faults   runs clients in the same cluster while pods, nodes and stores fail; about an hour
      --release  runs every lane on this commit, skips those that have passed on it, and ends with a table of them
      --ffmpeg VERSION  runs the media and live tests, or the named ones, with ffmpeg 5.1 or 7.1; needs micromamba
      --seed N   runs the classes in the order of an earlier run, which printed its seed at the start
      --coverage measures which lines and branches of each project the tests execute: coverage.md

    Results, logs of the platform's processes and xUnit's XML are in artifacts/test-results.
    """;

var isCI = Environment.GetEnvironmentVariable("CI") == "true";
var lane = Lane.Usual;
var seed = Random.Shared.Next(1, 1_000_000);
List<string> names = [];
string? ffmpeg = null;
static string? FfmpegOf(string version) => PinnedPrograms.PrefixOf(Repository.Root, $"ffmpeg-{version}");
for (var i = 0; i < args.Length; i++)
{
    switch (args[i])
    {
        case "--help":
            Console.WriteLine(Help);
            return 0;
        case "--thorough" or "--full" or "--browser" or "--soak" or "--containers" or "--stores" or "--cluster" or "--faults":
            lane = Enum.Parse<Lane>(args[i][2..], ignoreCase: true);
            break;
        case "--seed" when i + 1 < args.Length && int.TryParse(args[i + 1], CultureInfo.InvariantCulture, out var given):
            (seed, i) = (given, i + 1);
            break;
        case "--ffmpeg" when i + 1 < args.Length && FfmpegOf(args[i + 1]) is { } installed:
            (ffmpeg, i) = (installed, i + 1);
            break;
        case "--coverage":
            break; // scripts/coverage has started this process
        case ['-', ..]:
            await Console.Error.WriteLineAsync($"Unknown option {args[i]}.\n{Help}");
            return 2;
        default:
            names.Add(args[i]);
            break;
    }
}

var results = Directory
    .CreateDirectory(Path.Combine(Environment.GetEnvironmentVariable("ArtifactsPath") ?? Repository.PathOf("artifacts"), "test-results"))
    .FullName;
Console.WriteLine($"Seed {seed}. Results: {results}");
foreach (var leftOut in LeftOut.Of(lane))
{
    Console.WriteLine(leftOut.Message);
}

// Ctrl-C reaches the running assemblies too. No further assembly is started.
using CancellationTokenSource stop = new();
void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}

using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);

var isShort = lane is Lane.Usual or Lane.Thorough && names.Count == 0 && ffmpeg is null;

// Three assemblies at a time keep two cores busy. Many long tests broadcast or play in real time, and fail beside two other assemblies.
// A deployment under load needs both cores. Some soak tests keep them busy on purpose, which would starve a recording in real time.
var atATime =
    isShort ? 3
    : lane is Lane.Containers or Lane.Soak ? 1
    : 2;

// Long ones and those that mostly wait come early, so that both cores are busy to the end, also while the servers stop. Budgets are seconds
// on two cores, a third above the slowest of three runs of .ci/run (ADR 92).
TestAssembly[] assemblies =
[
    new("EndToEnd.Tests", 625, SharesServers: false),
    new("Worker.Tests", 355),
    new("Lifecycle.Tests", 740),
    new("Media.Tests", 450, SharesServers: false),
    new("AppHost.Tests", 220, SharesServers: false),
    new("Live.Tests", 155),
    new("Storage.Tests", 120, Computes: true),
    new("Streaming.Tests", 110),
    new("Backup.Tests", 220),
    new("Web.Tests", 60, SharesServers: false),
    new("Captions.Tests", 60, SharesServers: false),
];
var encoding = Array.FindAll(assemblies, assembly => assembly.Name is "Media.Tests" or "Worker.Tests");
if (ffmpeg is not null)
{
    assemblies = [.. (names.Count > 0 ? assemblies : encoding).Select(assembly => assembly with { Ffmpeg = ffmpeg })];
}
else if (lane == Lane.Thorough && names.Count == 0)
{
    var sampled = Array.FindAll(assemblies, assembly => encoding.Contains(assembly) || assembly.Name is "Backup.Tests");
    foreach (var version in (string[])["5.1", "7.1"]) // the oldest, and that of the images
    {
        if (FfmpegOf(version) is { } other)
        {
            assemblies =
            [
                .. assemblies,
                .. sampled.Select(assembly => assembly with { Ffmpeg = other, SampleOf = version, BudgetSeconds = 75 }),
            ];
        }
        else
        {
            Console.WriteLine($"Not tested: the sample with ffmpeg {version}, which needs micromamba.");
        }
    }
}

ConcurrentQueue<TestAssembly> waiting = new(
    assemblies.Where(assembly =>
        lane switch
        {
            Lane.Usual when names.Count == 0 => assembly.Name is not "EndToEnd.Tests",
            Lane.Browser => assembly.Name is "EndToEnd.Tests",
            Lane.Containers => assembly.Name is "AppHost.Tests" or "Lifecycle.Tests",
            Lane.Stores => assembly.Name is "Backup.Tests",
            Lane.Cluster or Lane.Faults => assembly.Name is "AppHost.Tests",
            _ => true,
        }
    )
);
ConcurrentQueue<AssemblyRun> runs = [];
await using (Servers servers = new() { AsContainers = lane == Lane.Containers, KeepsObjectsInMemory = isShort })
{
    var sharing = waiting.Count(assembly => assembly.SharesServers);
    try
    {
        await (sharing > 0 ? servers.InitializeAsync() : ValueTask.CompletedTask);
    }
    catch (Exception exception) when (exception.GetBaseException() is DistributedApplicationException || exception is TimeoutException)
    {
        await servers.DisposeAsync();
        Console.WriteLine($"\n{exception.Message}\n\n0 passed, 1 failed");
        return 1;
    }

    async Task RunAsync(TestAssembly assembly, IEnumerable<(string, string)> environment)
    {
        AssemblyRun run = new(assembly, lane, isShort, results);
        await run.RunAsync(seed, names, environment, stop.Token);
        runs.Enqueue(run);
        Console.WriteLine(run.Line);
    }

    async Task RunInBackgroundAsync()
    {
        if (lane == Lane.Full && names.Count == 0)
        {
            // It uses no server, but would start its own without their addresses.
            await RunAsync(new("Storage.Tests", 180) { InBackground = true }, servers.Variables);
        }
    }

    async Task RunWaitingAsync()
    {
        while (!stop.IsCancellationRequested && waiting.TryDequeue(out var assembly))
        {
            await RunAsync(assembly, assembly.SharesServers ? servers.Variables : []);
            if (assembly.SharesServers && Interlocked.Decrement(ref sharing) == 0)
            {
                await servers.DisposeAsync(); // takes seconds, in which the other assemblies go on
            }
        }
    }

    await Task.WhenAll([RunInBackgroundAsync(), .. Enumerable.Range(0, atATime).Select(_ => RunWaitingAsync())]);
    if (lane == Lane.Full && names.Count == 0 && ffmpeg is null && !stop.IsCancellationRequested)
    {
        await RunAsync(new("AppHost.Tests", 18, SharesServers: false) { IsAlone = true }, []);
    }
}

Console.WriteLine("\nThe slowest tests, seconds:");
foreach (var test in runs.SelectMany(run => run.Tests).OrderByDescending(test => test.Seconds).Take(20))
{
    Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{test.Seconds, 7:0.0}  {test.Name}"));
}

// A fixture that cannot start fails all of its tests with the same text.
foreach (var failed in runs.SelectMany(run => run.Tests).Where(test => test.Failure is not null).GroupBy(test => test.Failure))
{
    var others = failed.Count() > 1 ? $", and {failed.Count() - 1} more in the same way" : "";
    Console.WriteLine($"\nFAILED {failed.First().Name}{others}\n{failed.Key}");
}

if (stop.IsCancellationRequested)
{
    Console.WriteLine("\nStopped before the end.");
    return 130;
}

var allowed = TimeBudgets.Allowed(runs.Select(run => run.ShareOfBudget));
if (allowed > 1)
{
    Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"\nThe machine seems slow, so the budgets count {allowed:0.0} times."));
}

var overBudget = runs.Where(run => run.ShareOfBudget > allowed).ToList();
foreach (var slow in overBudget)
{
    Console.WriteLine(
        $"\nOver its budget: {slow.Line}\nSpeed up its slowest tests, or mark them as long ([Trait(\"Category\", \"Long\")])."
    );
}

var passed = runs.Sum(run => run.Passed);
var broken = Math.Max(runs.Sum(run => run.Broken), passed == 0 ? 1 : 0) + (isCI ? overBudget.Count : 0); // a run without tests fails
if (broken > 0)
{
    Console.WriteLine($"\nLogs: {results}. To repeat this order, add --seed {seed}");
}

Console.WriteLine($"\n{passed} passed, {broken} failed");
return broken == 0 ? 0 : 1;
