using AppHost.Tests.Releases;

namespace AppHost.Tests.Deployments;

/// <summary>
/// An earlier version of the platform, built from the repository's history. The build is kept for the next run in the temporary folder,
/// because the servers of old versions run under accounts that cannot enter a private home.
/// </summary>
internal sealed class PreviousVersion : IDisposable
{
    /// <summary>The ending under which a test keeps an executable that it replaces. The next test gets it back.</summary>
    public const string KeptEnding = ".previous";

    /// <summary>The environment variable with the commit or tag to upgrade from. The default is the last tag.</summary>
    private const string Variable = "UPGRADE_FROM";

    /// <summary>Release 1.0.0, for a clone without tags. No release before it can run beside this version.</summary>
    private const string FirstRolling = "c18646c0";

    private const string Backup = "VideoPlatform.Backup";

    private readonly string _folder;
    private readonly FileStream _lock;

    private PreviousVersion(string folder) =>
        (_folder, _lock) = (folder, new($"{folder}.lock", FileMode.Create, FileAccess.Write, FileShare.None));

    /// <summary>The folder of the .NET that builds and runs it.</summary>
    public string DotnetRoot => DotnetRootOf(File.ReadAllText($"{_folder}/global.json"));

    /// <summary>Its environment. Versions without pinned programs need the distribution's servers, and its ffmpeg 5.1.</summary>
    public (string Name, string Value)[] Programs =>
        [
            ("DOTNET_ROOT", DotnetRoot),
            (
                "PATH",
                string.Join(
                    ':',
                    Environment
                        .GetEnvironmentVariable("PATH")!
                        .Split(':')
                        .Where(bin => Directory.Exists($"{_folder}/scripts/programs") || !Directory.Exists($"{bin}/../conda-meta"))
                        .Prepend(DotnetRoot)
                )
            ),
        ];

    /// <summary>Whether the version has its own orchestrator instead of Aspire's, as 3dc216e does.</summary>
    public bool HasLocalEngine => Directory.Exists(Path.Combine(_folder, "LocalHosting"));

    /// <summary>Path of the AppHost's assembly.</summary>
    public string AppHost =>
        HasLocalEngine
            ? $"{_folder}/artifacts/bin/VideoPlatform.AppHost.local/release/VideoPlatform.AppHost.dll"
            : $"{ProgramOf("VideoPlatform.AppHost")}.dll";

    /// <summary>Path of the backup tool's assembly, or <see langword="null"/> if the version has none.</summary>
    public string? BackupTool => HasLocalEngine ? null : $"{ProgramOf(Backup)}.dll";

    /// <summary>Path of a project's executable, which the AppHost starts.</summary>
    public string ProgramOf(string project) => Path.Combine(_folder, "artifacts", "bin", project, "release", project);

    /// <summary>Builds the version to upgrade from.</summary>
    public static async Task<PreviousVersion> BuildAsync() => await BuildAsync(await NameAsync());

    /// <summary>Builds the images of the version to upgrade from, unless the engine has them. Returns their tag.</summary>
    public static async Task<string> BuildImagesAsync()
    {
        const string Build = """
            $ENGINE image inspect localhost/videoplatform/backup:$0 &> /dev/null && exit
            folder=$(mktemp -d)
            trap 'rm -rf "$folder"' EXIT
            git archive $0 | tar -x -C "$folder"
            export DOTNET_ROOT=$1 PATH=$1:$PATH
            cd "$folder"
            # The test cluster has no route to the packages.
            VERSION=$0 ${HOST_NETWORK:+nsenter --net=$HOST_NETWORK} sh -c 'scripts/setup && deploy/build'
            """;
        var commit = (await RunAsync(Repository.Root, "git", "rev-parse", "--short=8", $"{await NameAsync()}^{{commit}}")).Trim();
        var dotnet = DotnetRootOf(await RunAsync(Repository.Root, "git", "show", $"{commit}:global.json"));
        await Scripts.RunAsync(Repository.Root, "bash", ["-euo", "pipefail", "-c", Build, commit, dotnet], TimeSpan.FromMinutes(20));
        return commit;
    }

    /// <summary>Checks a commit or tag out and builds it, which takes a few minutes the first time.</summary>
    public static async Task<PreviousVersion> BuildAsync(string name)
    {
        var commit = (await RunAsync(Repository.Root, "git", "rev-parse", "--verify", $"{name}^{{commit}}")).Trim();
        var cache = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"videoplatform-versions-{Environment.UserName}")).FullName;
        var owner = (await RunAsync(cache, "stat", "--format=%U", cache)).Trim();
        Assert.True(owner == Environment.UserName, $"{cache} belongs to {owner}, so its programs are not run.");
        File.SetUnixFileMode(cache, (UnixFileMode)0b111_101_101);
        PreviousVersion version = new(Path.Combine(cache, commit));
        try
        {
            await version.PrepareAsync(commit);
            return version;
        }
        catch
        {
            version.Dispose();
            throw;
        }
    }

    public async Task<Checkout> CheckoutAsync() =>
        new(
            (await RunAsync(_folder, "git", "ls-files", "-z")).Split('\0', StringSplitOptions.RemoveEmptyEntries),
            file => File.ReadAllText(Path.Combine(_folder, file)),
            project => $"{ProgramOf(project)}.dll"
        );

    /// <summary>Builds those of the projects that this version has.</summary>
    public async Task BuildProjectsAsync(params string[] names)
    {
        // Compiling ahead of time only saves time at later starts.
        string[] options = ["-c", "Release", "-p:Precompiles=false", "-p:RunAnalyzers=false", "-p:AppHostEngine=local", "-nodeReuse:false"];
        foreach (var project in (await CheckoutAsync()).ProductFiles(".csproj"))
        {
            if (names.Contains(Path.GetFileNameWithoutExtension(project)))
            {
                await RunWithItsDotnetAsync(["dotnet", "build", project, .. options]);
            }
        }
    }

    public void Dispose() => _lock.Dispose();

    private static string DotnetRootOf(string globalJson) =>
        globalJson.Contains("\"10.", StringComparison.Ordinal) ? Repository.Dotnet10 : TestPrograms.DotnetRoot;

    private static async Task<string> NameAsync()
    {
        var tags = await RunAsync(Repository.Root, "git", "tag", "--merged", "HEAD^", "--sort=-v:refname", "--list", "v*");
        return Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } given ? given
            : tags.Split('\n')[0] is { Length: > 0 } tag ? tag
            : FirstRolling;
    }

    private async Task PrepareAsync(string commit)
    {
        var mark = $"{_folder}.built";
        if (!File.Exists(mark) || !File.Exists(AppHost))
        {
            await RunAsync(Repository.Root, "rm", "-rf", mark, _folder);
            await RunAsync(Repository.Root, "git", "clone", "--quiet", "--no-checkout", Repository.Root, _folder);
            await RunAsync(_folder, "git", "checkout", "--quiet", commit);
            await BuildProjectsAsync("VideoPlatform.AppHost", Backup);
            await File.WriteAllTextAsync(mark, "", Ct);
        }

        if (Directory.Exists($"{_folder}/scripts/programs"))
        {
            await RunWithItsDotnetAsync("scripts/setup"); // links the programs that it has pinned
        }

        foreach (var kept in Directory.GetFiles($"{_folder}/artifacts/bin", $"*{KeptEnding}", SearchOption.AllDirectories))
        {
            File.Move(kept, kept[..^KeptEnding.Length], overwrite: true);
        }
    }

    private Task<string> RunWithItsDotnetAsync(params IEnumerable<string> command) =>
        RunAsync(_folder, [$"DOTNET_ROOT={DotnetRoot}", $"PATH={DotnetRoot}:{Environment.GetEnvironmentVariable("PATH")}", .. command]);

    /// <summary>Without the folder for artifacts that ./test has set.</summary>
    private static Task<string> RunAsync(string folder, params IEnumerable<string> command) =>
        Scripts.RunAsync(folder, "env", ["-u", "ArtifactsPath", .. command]);
}
