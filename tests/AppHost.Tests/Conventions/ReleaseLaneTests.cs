namespace AppHost.Tests.Conventions;

/// <summary>Runs <c>./test --release</c> in a repository whose lanes only print a result.</summary>
public sealed class ReleaseLaneTests : IDisposable
{
    private const string Lanes = """
        #!/bin/bash
        echo "$1" >> artifacts/ran
        [[ -e artifacts/mended ]] || case $1 in
          --full) echo "7 passed, 1 failed"; exit 1 ;;
          --browser) echo "Not tested: Firefox, which needs micromamba." ;;
          --soak) echo "0 passed, 1 failed"; exit 1 ;;
          --stores) echo "Not tested: the installation on a new server, which needs cgroup v1." ;;
          --containers) kill -TERM $PPID; echo "0 passed, 1 failed"; exit 130 ;;
        esac
        echo "8 passed, 0 failed"
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("release lanes-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task It_continues_after_an_interruption_and_fails_until_every_lane_has_passed_on_the_commit()
    {
        const string Commit = "git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m lanes";
        await RunAsync("mkdir tests artifacts; cp \"$0\" tests; echo \"$1\" > test; chmod +x test; echo artifacts > .gitignore");
        await RunAsync($"git init -q; git add .; {Commit}");

        Assert.Equal(
            """
            --thorough passed 8 passed, 0 failed
            --full failed 7 passed, 1 failed
            --browser not run in part: 8 passed, 0 failed
            --ffmpeg 5.1 passed 8 passed, 0 failed
            --ffmpeg 7.1 passed 8 passed, 0 failed
            --soak failed 0 passed, 1 failed
            --stores not run in part: 8 passed, 0 failed
            --containers not run
            --cluster not run
            --faults not run

            3 passed, 7 failed
            """,
            await RunAsync("! tests/release > artifacts/out && tail -n 12 artifacts/out | tr -s ' ' | sed 's/ $//'")
        );
        const string Again = "rm artifacts/ran; tests/release > artifacts/out && xargs < artifacts/ran";
        Assert.Equal(
            "--full --browser --soak --stores --containers --cluster --faults",
            await RunAsync($"touch artifacts/mended; {Again}")
        );
        Assert.StartsWith("--thorough --full", await RunAsync($"{Commit}; {Again}"), StringComparison.Ordinal);
        Assert.Contains("Commit or stash", await RunAsync("touch new; ! tests/release"), StringComparison.Ordinal);
    }

    private async Task<string> RunAsync(string command) =>
        (
            await Scripts.RunAsync(
                _folder.FullName,
                "bash",
                ["-c", $"unset ArtifactsPath; {command}", Repository.PathOf("tests/release"), Lanes]
            )
        ).Trim();
}
