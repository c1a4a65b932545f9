namespace AppHost.Tests;

/// <summary>Tests who may use and delete a state folder, without starting a platform.</summary>
public sealed class StateFolderTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("state-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_folder_that_another_platform_uses_is_refused()
    {
        await using var held = Lock(_folder);
        await using AppHostProcess second = new("--state", _folder.FullName, "--DcpPublisher:RandomizePorts=true");
        Assert.Equal(2, await second.ExitAsync());
        await Poll.UntilAsync(
            () => second.Output,
            output => output.Contains($"Another platform is using {_folder.FullName}", StringComparison.Ordinal),
            Timely.Within(5),
            "the reason"
        );
    }

    [Fact]
    public async Task An_ephemeral_run_deletes_its_own_folder_and_those_of_killed_runs()
    {
        var running = _folder.CreateSubdirectory("videoplatform-run-running");
        await using var held = Lock(running);
        await Lock(_folder.CreateSubdirectory("videoplatform-run-killed")).DisposeAsync();
        // Writing the manifest is the shortest run.
        await using AppHostProcess run = new(
            AppHostProcess.Program,
            ["--ephemeral", "--publisher", "manifest", "--output-path", Path.Combine(_folder.FullName, "manifest.json")],
            [("TMPDIR", _folder.FullName)]
        );
        Assert.Equal(0, await run.ExitAsync());
        Assert.Equal([running.Name], _folder.GetDirectories("videoplatform-run-*").Select(left => left.Name));
    }

    private static FileStream Lock(DirectoryInfo folder) =>
        new(Path.Combine(folder.FullName, "lock"), FileMode.Create, FileAccess.Write, FileShare.None);
}
