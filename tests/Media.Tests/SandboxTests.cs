using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using VideoPlatform.Media.Ffmpeg;

namespace Media.Tests;

/// <summary>Runs a shell in place of ffmpeg, which tries what an attacker who has taken over ffmpeg could do.</summary>
public sealed class SandboxTests : IDisposable
{
    private readonly string _scratch = Directory.CreateTempSubdirectory("sandbox-").FullName;

    public SandboxTests() => File.SetUnixFileMode(_scratch, (UnixFileMode)0b111_001_001);

    public void Dispose() => Directory.Delete(_scratch, recursive: true);

    [Fact]
    public async Task It_reads_its_source_writes_its_folder_and_reaches_nothing_else()
    {
        var source = await NewFileAsync("source");
        var others = await NewFileAsync("source-of-another-task");
        var othersFolder = FfmpegRunner.CreateWorkDir(_scratch);
        using TcpListener database = new(IPAddress.Loopback, 0);
        database.Start();
        var port = ((IPEndPoint)database.LocalEndpoint).Port;
        using var service = Process.Start("sleep", ["60"]);
        Assert.Equal(
            [
                "source: yes",
                "own folder: yes",
                "another's source: no",
                "another's folder: no",
                "list of folders: no",
                "write to another's folder: no",
                "database: no",
                "a service's process: no",
                "its environment: no",
                "secrets: no",
            ],
            await TryAsync(
                source,
                ("source", $"cat '{source}'"),
                ("own folder", "echo mine > mine && cat mine"),
                ("another's source", $"cat '{others}'"),
                ("another's folder", $"ls '{othersFolder}'"),
                ("list of folders", $"ls '{_scratch}'"),
                ("write to another's folder", $"echo mine > '{othersFolder}'/mine"),
                ("database", $"exec 3<>/dev/tcp/127.0.0.1/{port}"),
                ("a service's process", $"kill -0 {service.Id}"),
                ("its environment", $"cat /proc/{Environment.ProcessId}/environ"),
                ("secrets", $"cat '{typeof(SandboxTests).Assembly.Location}'")
            )
        );
        service.Kill();
        await service.WaitForExitAsync(Ct);
    }

    [Fact]
    public async Task It_has_no_rights_no_secrets_and_is_the_first_to_end_where_memory_is_short()
    {
        Environment.SetEnvironmentVariable("MEDIA_TESTS_SECRET", "hidden");
        var workDir = FfmpegRunner.CreateWorkDir(_scratch);
        List<string> status = [];
        List<string> said = [];
        await RunAsync(workDir, null, "echo $$; env; until [ -e go ]; do sleep 0.05; done", line =>
        {
            said.Add(line);
            if (said.Count == 1)
            {
                status.AddRange(File.ReadAllLines($"/proc/{line}/status"));
                status.Add($"oom {File.ReadAllText($"/proc/{line}/oom_score_adj").Trim()}");
                File.WriteAllText(Path.Combine(workDir, "go"), "");
            }
        });
        Assert.DoesNotContain(said, line => line.Contains("hidden", StringComparison.Ordinal));
        Assert.Contains("NoNewPrivs:\t1", status);
        Assert.Contains("CapEff:\t0000000000000000", status);
        Assert.Contains("oom 1000", status);
        // Without root there are no privileges to drop, and ffmpeg runs as the caller.
        Assert.Equal(Environment.IsPrivilegedProcess, status.Contains("Uid:\t65534\t65534\t65534\t65534"));
    }

    /// <summary>Runs the two tests above again, in a test process of an ordinary user.</summary>
    [Fact]
    public async Task An_ordinary_user_has_the_same_sandbox()
    {
        var home = Directory.CreateDirectory(Path.Combine(_scratch, "home")).FullName;
        File.SetUnixFileMode(home, (UnixFileMode)0b111_111_111);
        ProcessStartInfo start = new(
            "setpriv",
            [
                .. Environment.IsPrivilegedProcess ? "--reuid 54321 --regid 54321 --clear-groups".Split(' ') : [],
                await ReachableAsync(
                    Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory()),
                    "dotnet",
                    "host",
                    "shared"
                ),
                "exec",
                await ReachableAsync(Repository.ProgramOf("Media.Tests"), "."),
                "-noColor",
                "-noLogo",
                "-method",
                $"{typeof(SandboxTests).FullName}.It_*",
            ]
        )
        {
            RedirectStandardOutput = true,
            WorkingDirectory = home,
            Environment =
            {
                ["HOME"] = home,
                ["TMPDIR"] = home,
                ["VIDEOPLATFORM_ROOT"] = home,
            },
        };
        using var tests = Process.Start(start)!;
        var output = await tests.StandardOutput.ReadToEndAsync(Ct);
        await tests.WaitForExitAsync(Ct);
        Assert.True(tests.ExitCode == 0 && output.Contains("Total: 2,", StringComparison.Ordinal), output);
    }

    /// <summary>Returns a program, or a copy with parts of its folder if other users cannot reach it, as in root's home.</summary>
    private async Task<string> ReachableAsync(string program, params string[] parts)
    {
        if (SandboxFiles.IsReadable(program))
        {
            return program;
        }
        var name = Path.GetFileName(program);
        var copy = Directory.CreateDirectory(Path.Combine(_scratch, name)).FullName;
        await Tool.CheckedAsync("cp", ["-rL", .. parts.Select(part => Path.Combine(Path.GetDirectoryName(program)!, part)), copy]);
        await Tool.CheckedAsync("chmod", "-R", "a+rX", copy);
        return Path.Combine(copy, name);
    }

    private async Task<string> NewFileAsync(string name)
    {
        var path = Path.Combine(_scratch, name);
        await File.WriteAllTextAsync(path, name);
        SandboxFiles.LetRead(path);
        return path;
    }

    private async Task<IReadOnlyList<string>> TryAsync(string source, params (string What, string Command)[] tries)
    {
        List<string> said = [];
        var script = string.Join(
            '\n',
            tries.Select(each => $"if ({each.Command}) > /dev/null 2>&1; then echo \"{each.What}: yes\"; else echo \"{each.What}: no\"; fi")
        );
        await RunAsync(FfmpegRunner.CreateWorkDir(_scratch), source, script, said.Add);
        return said;
    }

    private static Task<string> RunAsync(string workDir, string? source, string script, Action<string> onLine) =>
        Pipeline.Ffmpeg.RunAsync(
            new FfmpegCommand
            {
                Tool = "bash",
                Arguments = ["-c", script],
                WorkDir = workDir,
                SourcePath = source,
                StallTimeout = TimeSpan.FromSeconds(20),
                TotalTimeout = TimeSpan.FromSeconds(20),
                OnLine = line =>
                {
                    onLine(line);
                    return true;
                },
            },
            CancellationToken.None
        );
}
