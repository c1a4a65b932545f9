using AppHost.Tests.Deployments;

namespace AppHost.Tests.Releases;

/// <summary>The second promise of docs/integrating/compatibility.md: what a release has stored opens whole.</summary>
[Trait("Category", "Soak")]
public sealed class StoredDataTests : IAsyncLifetime
{
    private static readonly (string, string) _noRepairs = ("Encoding__RepairSpareBytes", "0");

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("videoplatform-release-");
    private readonly StoredSchool _school = new();
    private PausedWork _paused = null!;

    public StoredDataTests() => File.SetUnixFileMode(_root.FullName, (UnixFileMode)0b111_001_001); // for the servers' accounts

    private static string[] CurrentTool => ["dotnet", Repository.ProgramOf("VideoPlatform.Backup")];

    private string OldState => Path.Combine(_root.FullName, "old");

    private string Backups => Path.Combine(_root.FullName, "backups");

    public async ValueTask InitializeAsync() => _paused = await PausedWork.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _paused.DisposeAsync();
        await _school.DisposeAsync();
        _root.Delete(recursive: true);
    }

    [Theory]
    [MemberData(nameof(SurfaceTests.Commits), MemberType = typeof(SurfaceTests))]
    public async Task The_state_folder_and_the_backup_of_a_release_play_the_same_bytes(string commit)
    {
        var data = await WriteAsync(commit);
        var isNumbered = ReleaseRecords.IsNumbered(commit);

        await using (var upgraded = Start(AppHostProcess.Program, OldState, [], isNumbered ? [] : [_noRepairs]))
        {
            var opened = await upgraded.HealthyAsync();
            await data.CheckAsync(opened);
            await (isNumbered ? _school.CheckAsync(new(opened["gateway"]), isRestored: false) : Task.CompletedTask);
            ReleaseRecords.AssertKept(commit, ReleaseRecords.EndpointsFile, ShapesOf(upgraded));
            Assert.Contains(ShapesOf(upgraded), key => key.Subject == "dashboard");
            await RunAsync(CurrentTool, upgraded, OldState, "verify", "--content");
            if (!Directory.Exists(Backups))
            {
                await RunAsync(CurrentTool, upgraded, OldState, "backup", Backups); // the release has no backup tool
            }
        }

        // The steps of docs/administering/backup.md. The new folder gets this version's servers.
        var state = _root.CreateSubdirectory("new").FullName;
        await Scripts.RunAsync(OldState, "cp", ["-r", "secrets", state]);
        await using var moved = Start(AppHostProcess.Program, state, []);
        var endpoints = await moved.HealthyAsync();
        await RunAsync(CurrentTool, moved, state, "verify", Backups);
        await RunAsync(CurrentTool, moved, state, "restore", Backups);
        await data.CheckAsync(endpoints, repairs: !isNumbered);
        Uri gateway = new(endpoints["gateway"]);
        await (isNumbered ? _school.CheckAsync(gateway, isRestored: true) : data.Timing.CheckRepairedAsync(gateway));
        await data.OptimizeAsync(endpoints);
        await RunAsync(CurrentTool, moved, state, "verify", "--content");
    }

    [Fact]
    public async Task A_state_folder_of_3dc216e_opens_after_09ba5978_has_hung_on_it()
    {
        var data = await WriteAsync("3dc216e");
        using (var next = await PreviousVersion.BuildAsync("09ba5978"))
        {
            await using var hung = Start(next.AppHost, OldState, [], next.Programs);
            string[] written =
            [
                "secrets/account-secret",
                "data/minio/mon.port",
                "data/postgres/pgdata/postmaster.pid",
                "data/messaging/pid",
            ];
            await Poll.UntilAsync(() => written.All(file => File.Exists(Path.Combine(OldState, file))), Smoke.Within, "its servers");
        }

        await using var upgraded = Start(AppHostProcess.Program, OldState, [], _noRepairs);

        await data.CheckAsync(await upgraded.HealthyAsync());
    }

    /// <summary>Starts a release, uses it, backs it up with its own tool, and stops it.</summary>
    private async Task<StoredData> WriteAsync(string commit)
    {
        using var release = await PreviousVersion.BuildAsync(commit);
        var isNumbered = ReleaseRecords.IsNumbered(commit);
        Directory.CreateDirectory(OldState);
        // 3dc216e takes free ports only with --ephemeral, which deletes the state folder: here, only a link. It lists workers from two on.
        await using var platform = release.HasLocalEngine
            ? Start(
                release.AppHost,
                Directory.CreateSymbolicLink($"{OldState}-link", OldState).FullName,
                ["--ephemeral", "--Replicas:processing-worker=2"],
                release.Programs
            )
            : Start(release.AppHost, OldState, [], [.. release.Programs, .. isNumbered ? StoredSchool.AdminSettings : []]);
        var endpoints = await platform.HealthyAsync();
        ReleaseRecords.Check(commit, ReleaseRecords.EndpointsFile, ShapesOf(platform));
        var data = await StoredData.WriteAsync(endpoints, commit, _paused);
        await (isNumbered ? _school.WriteAsync(new(endpoints["gateway"]), owner => StoredData.UploadAsync(owner)) : Task.CompletedTask);
        if (release.BackupTool is { } tool)
        {
            await RunAsync([$"{release.DotnetRoot}/dotnet", tool], platform, OldState, "backup", Backups);
        }

        return data;
    }

    private AppHostProcess Start(string program, string state, string[] arguments, params (string Name, string Value)[] environment) =>
        new(
            program,
            [
                "--state",
                state,
                "--DcpPublisher:RandomizePorts=true",
                "--Replicas:upload-api=1",
                "--Replicas:streaming-api=1",
                "--Replicas:processing-worker=1",
                "--Replicas:storage-node=3",
                .. arguments,
            ],
            [
                .. AppHostProcess.FreeDashboardPorts(),
                ("DOTNET_ENVIRONMENT", "Development"), // as ./run sets it
                ("GATEWAY_CACHE", "off"), // every byte comes from the stores
                ("Worker__LivePixelsPerSecond", "20000000"), // set, because measuring it would take a slot's time
                ("ratelimit__requestsPerSecond", "10000"),
                ("ratelimit__burst", "10000"),
                ("webhooks__allowPrivateTargets", "true"), // the learning platform
                _paused.Setting,
                .. environment,
            ]
        );

    private static IEnumerable<Promise> ShapesOf(AppHostProcess platform) => EndpointShapes.Of(File.ReadAllText(platform.EndpointsFile));

    private static Task<string> RunAsync(string[] tool, AppHostProcess platform, string state, params string[] arguments) =>
        Scripts.RunAsync(
            state,
            tool[0],
            [.. tool[1..], .. arguments, "--state", state, "--endpoints", platform.EndpointsFile],
            Smoke.Within
        );
}
