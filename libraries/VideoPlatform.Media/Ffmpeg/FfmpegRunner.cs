using System.Diagnostics;

namespace VideoPlatform.Media.Ffmpeg;

/// <summary>The programs to run, as names on the PATH or as paths.</summary>
public sealed record FfmpegPrograms(string Ffmpeg, string Ffprobe)
{
    /// <summary>A 2160p ladder needs 3 GiB of address space.</summary>
    private const long MinMemory = 4L << 30;

    /// <summary>The limit for each of several concurrent processes: together a quarter of this machine's or container's memory.</summary>
    public static long MemoryFor(int processes) => Math.Max(MinMemory, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 4 / processes);

    /// <summary>Address space limit of one process, in bytes. ffprobe gets at most <see cref="ProbeMemory"/>.</summary>
    public long MemoryBytes { get; init; } = MemoryFor(1);

    internal const long ProbeMemory = 2L << 30;

    public static FfmpegPrograms OnPath { get; } = new("ffmpeg", "ffprobe");

    internal string PathOf(string tool) =>
        tool switch
        {
            "ffmpeg" => Ffmpeg,
            "ffprobe" => Ffprobe,
            var other => other,
        };
}

/// <summary>
/// Runs ffmpeg and ffprobe in the sandbox that this machine allows. All tasks share one instance. If the service is root, ffmpeg runs as an
/// unprivileged user, who needs access to the source's folders: see <see cref="SandboxFiles"/>.
/// </summary>
public sealed partial class FfmpegRunner(TimeProvider time, FfmpegPrograms programs, ILogger<FfmpegRunner> logger) : IDisposable
{
    /// <summary>CPU time limit per second of wall time. Encoders use several threads.</summary>
    private const int CpuSecondsPerSecond = 16;

    private const long FileSizeSlackBytes = 4L << 30;

    /// <summary>Processes between pipes write no files.</summary>
    private const long PipeFileBytes = 1 << 20;

    private readonly ProcessStarter _starter = new();
    private readonly InstalledPrograms _installed = new(time);
    private readonly SemaphoreSlim _detecting = new(1, 1);
    private FfmpegSandbox? _sandbox;

    internal TimeProvider Time => time;

    /// <summary>The build in use, once it has been read.</summary>
    internal FfmpegBuild? Build { get; set; }

    /// <summary>The builds that follow the one in use on the PATH. There are none if its path is configured.</summary>
    internal IEnumerable<string> OtherBuilds => Executables.FindAll(programs.Ffmpeg).DistinctBy(Executables.RealPath).Skip(1);

    /// <summary>Detects the sandbox. Otherwise the first run does.</summary>
    public Task PrepareAsync(CancellationToken ct) => SandboxAsync(ct);

    /// <returns>The end of the process's standard error.</returns>
    /// <exception cref="MediaFailureException">The process failed, stalled or took too long.</exception>
    internal async Task<string> RunAsync(FfmpegCommand command, CancellationToken ct)
    {
        var launch = await LaunchOfAsync(command.Tool, command.SourcePath, ct);
        var sourceBytes = command.SourcePath is { } source ? new FileInfo(source).Length : 0;
        var wrapped = launch.Sandbox.Wrap(
            [launch.Program, .. command.Arguments],
            Math.Min(command.Tool == "ffprobe" ? FfmpegPrograms.ProbeMemory : command.MaxMemoryBytes, programs.MemoryBytes),
            (long)command.TotalTimeout.TotalSeconds * CpuSecondsPerSecond,
            (2 * sourceBytes) + FileSizeSlackBytes,
            launch.DropsUser,
            command.Niceness
        );
        using var process = await StartAsync(launch, StartInfo(wrapped, command.WorkDir), hasNetwork: false);
        return await new FfmpegProcess(process, command, time).RunAsync(ct);
    }

    /// <summary>Starts ffmpeg between pipes. Disposing the result ends the process.</summary>
    internal async Task<FfmpegPipe> StartAsync(FfmpegPipeCommand command, CancellationToken ct)
    {
        var launch = await LaunchOfAsync(command.Tool, command.SourcePath, ct);
        var wrapped = (command.HasNetwork ? launch.Sandbox with { Network = [] } : launch.Sandbox).Wrap(
            [launch.Program, .. command.Arguments],
            programs.MemoryBytes,
            (long)command.AtMost.TotalSeconds * CpuSecondsPerSecond,
            PipeFileBytes,
            launch.DropsUser,
            niceness: 0
        );
        return new FfmpegPipe(await StartAsync(launch, StartInfo(wrapped, command.WorkDir), command.HasNetwork), command, time);
    }

    private sealed record Launch(string Program, FfmpegSandbox Sandbox, IReadOnlyList<string> Readable, bool DropsUser);

    /// <summary>Chooses the fewest rights with which a tool reaches its own files and the source.</summary>
    private async Task<Launch> LaunchOfAsync(string tool, string? source, CancellationToken ct)
    {
        var sandbox = await SandboxAsync(ct);
        // By its full path: the wrappers would silently skip a program that they cannot reach, and run the next on the PATH.
        var found = Executables.Find(programs.PathOf(tool));
        List<string> files = source is null ? [] : [source];
        if (found is not null && (sandbox.ConfinesFiles || sandbox.Root))
        {
            files.AddRange([found, .. await _installed.FilesOfAsync(found, ct)]);
            if (InstalledPrograms.IsScript(found))
            {
                files.AddRange(await _installed.FilesOfAsync(tool, ct)); // a script usually calls the tool on the PATH
            }
        }

        var closed = sandbox.Root ? files.Find(file => !SandboxFiles.IsReadable(file)) : null;
        if (closed is not null && !sandbox.PassesFolders)
        {
            Log.NotReadable(logger, closed);
        }
        return new Launch(
            found ?? programs.PathOf(tool),
            closed is null ? sandbox with { PassesFolders = false } : sandbox,
            [.. files, .. sandbox.WrapperFiles],
            DropsUser: closed is null || sandbox.PassesFolders
        );
    }

    /// <summary>Starts a process that accesses only its work folder and source, and is killed first when memory runs out.</summary>
    private async Task<Process> StartAsync(Launch launch, ProcessStartInfo start, bool hasNetwork)
    {
        var process = await _starter.StartAsync(
            start,
            launch.Sandbox.ConfinesFiles ? new Confinement(launch.Readable, [start.WorkingDirectory], hasNetwork) : null
        );
        ProcessControl.MakeExpendable(process.Id);
        return process;
    }

    /// <summary>Creates a directory that the sandbox's user can write to.</summary>
    internal static string CreateWorkDir(string scratchDir)
    {
        var path = Path.Combine(Path.GetFullPath(scratchDir), $"work-{Guid.NewGuid():N}");
        SandboxFiles.CreateWorkFolder(path);
        return path;
    }

    public void Dispose()
    {
        _starter.Dispose();
        _detecting.Dispose();
    }

    private static ProcessStartInfo StartInfo(IReadOnlyList<string> command, string workDir)
    {
        var start = new ProcessStartInfo(command[0], command.Skip(1))
        {
            WorkingDirectory = workDir,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
            UseShellExecute = false,
        };
        // The environment contains secrets, so the child inherits only what it needs.
        start.Environment.Clear();
        foreach (var name in Executables.EssentialVariables)
        {
            start.Environment[name] = Environment.GetEnvironmentVariable(name);
        }
        start.Environment["LC_ALL"] = "C.UTF-8";
        // From 7.0, each output has two threads. glibc would reserve 64 MiB for each, which counts against the memory limit.
        start.Environment["MALLOC_ARENA_MAX"] = "2";
        start.Environment["SVT_LOG"] = "1"; // SVT-AV1 prints its own messages: errors only
        start.Environment["OMP_THREAD_LIMIT"] = "1"; // Tesseract has one slot
        return start;
    }

    private async Task<FfmpegSandbox> SandboxAsync(CancellationToken ct)
    {
        if (_sandbox is { } known)
        {
            return known;
        }
        await _detecting.WaitAsync(ct);
        try
        {
            if (_sandbox is null)
            {
                _sandbox = await FfmpegSandbox.DetectAsync(_starter, _installed, ct);
                Log.SandboxDetected(
                    logger,
                    _sandbox.Limits,
                    _sandbox.Network.Count > 0,
                    _sandbox.Privileges,
                    _sandbox.Root,
                    _sandbox.ConfinesFiles
                );
                if (!_sandbox.ConfinesFiles)
                {
                    Log.NotConfined(logger);
                }
            }
            return _sandbox;
        }
        finally
        {
            _detecting.Release();
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            1,
            LogLevel.Information,
            "ffmpeg sandbox: resource limits {Limits}, no network {Network}, parent-death signal {Privileges}, "
                + "separate user {OwnUser}, restricted file access {ConfinesFiles}"
        )]
        public static partial void SandboxDetected(
            ILogger logger,
            bool limits,
            bool network,
            bool privileges,
            bool ownUser,
            bool confinesFiles
        );

        [LoggerMessage(
            3,
            LogLevel.Warning,
            "Landlock is not available in this kernel or container: ffmpeg can read every file that its user can read, "
                + "including files of other tasks"
        )]
        public static partial void NotConfined(ILogger logger);

        [LoggerMessage(2, LogLevel.Warning, "{Path} is not readable by all users, so ffmpeg runs as root without capabilities")]
        public static partial void NotReadable(ILogger logger, string path);
    }
}
