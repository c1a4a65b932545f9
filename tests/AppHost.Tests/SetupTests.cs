namespace AppHost.Tests;

/// <summary>Tests a copy of scripts/setup, with a PATH of basic tools and an installer that only records its calls.</summary>
public sealed class SetupTests : IDisposable
{
    private const string Machine = """
        mkdir bin home clone && cp -r "$0/scripts" clone
        for tool in bash dotnet dirname realpath grep sha256sum cut mkdir flock rm rmdir touch readlink ln tail; do
          ln -s "$(type -P $tool)" bin
        done
        ln -s "$(type -P true)" bin/sync
        installer() {
          printf '#!/usr/bin/env bash\necho "$*" >> ../calls; echo noise; mkdir -p "$7/bin"; %s\n' "$2" > bin/$1
          chmod +x bin/$1
        }
        setup() { env -i HOME="$PWD/home" PATH="$PWD/bin" clone/scripts/setup "$@" 2>&1; echo "exit $?"; }

        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("set up-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("micromamba")]
    [InlineData("mamba")]
    [InlineData("conda")]
    public async Task Each_pinned_list_is_installed_once_with_one_line_of_progress_and_only_into_the_cache(string installer)
    {
        var lines = await RunAsync(
            $"installer {installer} 'mkdir ~/.conda; echo \"$7\" > ~/.conda/environments.txt'; setup; setup; ls -A home"
        );

        Assert.StartsWith("Installing postgresql ", lines[0], StringComparison.Ordinal);
        Assert.StartsWith("Installing tesseract ", lines[1], StringComparison.Ordinal);
        Assert.Equal(["exit 0", "exit 0", ".cache"], lines[2..]);
        var calls = await File.ReadAllLinesAsync(Path.Combine(_folder.FullName, "calls"), Ct);
        Assert.Equal(2, calls.Length);
        var prefix = new DirectoryInfo(Path.Combine(_folder.FullName, "clone/artifacts/programs/platform")).LinkTarget;
        Assert.StartsWith(Path.Combine(_folder.FullName, "home/.cache/videoplatform/"), prefix, StringComparison.Ordinal);
        Assert.Contains($"--override-channels --channel conda-forge --prefix {prefix} postgresql=", calls[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_lane_gets_the_programs_without_which_tests_are_left_out()
    {
        var lines = await RunAsync("installer micromamba ''; setup --tests; ls clone/artifacts/programs");

        Assert.Contains("exit 0", lines);
        Assert.All(["geckodriver", "helm", "mediamtx"], list => Assert.Contains(list, lines));
    }

    [Theory]
    [InlineData("--thorough")]
    [InlineData("--full")]
    [InlineData("--containers")]
    public async Task Every_lane_that_tests_the_alerts_gets_promtool(string lane)
    {
        var lines = await RunAsync($"installer micromamba ''; setup --tests {lane}");

        Assert.Matches("needs:.* (promtool|prometheus)[ .]", lines[^2]);
    }

    [Fact]
    public async Task A_failed_installation_shows_its_last_lines_and_is_repeated_from_the_beginning()
    {
        var lines = await RunAsync(
            """
            installer micromamba 'touch "$7/half"; echo no space left; exit 1'; setup
            installer micromamba ''; setup; ls clone/artifacts/programs/platform/
            """
        );

        Assert.Contains("no space left", lines);
        Assert.Contains("exit 1", lines);
        Assert.Equal(["exit 0", "bin"], lines[^2..]);
    }

    [Fact]
    public async Task Without_any_installer_one_message_says_what_to_install()
    {
        var lines = await RunAsync("setup");

        Assert.Matches("needs: .*ffmpeg.* Put micromamba on PATH", lines[0]);
        Assert.Equal(["exit 1"], lines[1..]);
    }

    [Fact]
    public void Every_program_is_pinned_and_the_stores_can_open_existing_folders()
    {
        string[] pins =
        [
            .. Directory.GetFiles(Repository.PathOf("scripts/programs"), "*.txt").SelectMany(File.ReadLines).Where(line => line[0] != '#'),
        ];

        Assert.All(pins, pin => Assert.Matches(@"^[a-z0-9-]+=\d+(\.\d+)+(=gpl\*)?$", pin));
        // Other versions need a migration of the state folders that these have written.
        Assert.Contains(pins, pin => pin.StartsWith("postgresql=18.", StringComparison.Ordinal));
        Assert.Contains(pins, pin => pin.StartsWith("rabbitmq-server=4.2.", StringComparison.Ordinal));
    }

    private async Task<string[]> RunAsync(string script) =>
        (await Scripts.RunAsync(_folder.FullName, "bash", ["-c", Machine + script, Repository.Root])).TrimEnd().Split('\n');
}
