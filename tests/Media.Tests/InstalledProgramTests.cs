using Microsoft.Extensions.Logging.Abstractions;
using VideoPlatform.Media.Ffmpeg;

namespace Media.Tests;

/// <summary>Installs a shell as ffmpeg in a closed home, and checks what it can read there.</summary>
public sealed class InstalledProgramTests : IDisposable
{
    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("a home ");

    public void Dispose() => _home.Delete(recursive: true);

    [Fact]
    public async Task A_program_in_the_bin_folder_of_a_home_reads_nothing_else_there()
    {
        await Tool.CheckedAsync("cp", "/bin/sh", PathOf("bin/ffmpeg"));
        Assert.Empty(await ReadableAsync("secret", "bin/secret", "lib/secret"));
    }

    [Fact]
    public async Task A_linked_script_reads_its_own_installation()
    {
        await File.WriteAllTextAsync(PathOf("script"), "#!/bin/sh\nexec /bin/sh \"$@\"\n", Ct);
        await Tool.CheckedAsync("install", PathOf("script"), PathOf("version 9/bin/ffmpeg"));
        Directory.CreateSymbolicLink(PathOf("current"), "version 9");
        File.CreateSymbolicLink(PathOf("bin/ffmpeg"), "../current/bin/ffmpeg");
        Assert.Equal(["version 9/lib/codec"], await ReadableAsync("secret", "bin/secret", "version 9/secret", "version 9/lib/codec"));
    }

    private string PathOf(string name)
    {
        FileInfo file = new(Path.Combine(_home.FullName, name));
        file.Directory!.Create();
        return file.FullName;
    }

    private async Task<List<string>> ReadableAsync(params string[] names)
    {
        await Task.WhenAll(names.Select(name => File.WriteAllTextAsync(PathOf(name), $"{name}\n", Ct)));
        using FfmpegRunner runner = new(TimeProvider.System, new(PathOf("bin/ffmpeg"), "ffprobe"), NullLogger<FfmpegRunner>.Instance);
        List<string> read = [];
        await runner.RunAsync(
            new FfmpegCommand
            {
                Tool = "ffmpeg",
                Arguments = ["-c", "cat \"$@\" || true", "sh", .. names.Select(PathOf)],
                WorkDir = FfmpegRunner.CreateWorkDir(_home.FullName),
                StallTimeout = TimeSpan.FromSeconds(20),
                TotalTimeout = TimeSpan.FromSeconds(20),
                OnLine = line =>
                {
                    read.Add(line);
                    return true;
                },
            },
            Ct
        );
        return read;
    }
}
