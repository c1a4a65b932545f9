using Lifecycle.Contracts.Media;
using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Originals leave the platform with an extension that opens them.</summary>
public sealed class ExportedNameTests(Studio studio) : IClassFixture<Studio>
{
    public static TheoryData<string> Formats => [.. "ts m2ts mkv webm mp4 mov m4a gif flv avi mpg wmv wav aiff w64 flac caf".Split(' ')];

    [Theory]
    [MemberData(nameof(Formats))]
    public async Task A_file_s_first_bytes_give_its_extension(string extension)
    {
        var file = await File.ReadAllBytesAsync(await ClipAsync(extension), Ct);

        Assert.Equal($".{extension}", MediaSignatures.ExtensionOf(file.AsSpan(0, Math.Min(file.Length, MediaSignatures.HeadBytes))));
        Assert.True(MediaNames.IsMedia($"a.{extension}"));
        Assert.Null(MediaSignatures.ExtensionOf(file.AsSpan(0, 2)));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_folder_s_GIF_and_older_recordings_are_exported_with_their_extensions()
    {
        var (library, export) = (Sources.NewFolder("library"), Sources.NewFolder("export"));
        File.Copy(await ClipAsync("gif"), $"{library}/Cell.GIF");
        await RunAsync("upload", library);
        var recording = await RecordAsync("Release 2.0", "ts");
        await RecordAsync("Sunday", "mkv");
        var earlier = $"{export}/Old title [{recording.ToString("N")[^12..]}]";
        File.Copy(await ClipAsync("ts"), $"{earlier}.bin");
        await File.WriteAllTextAsync($"{earlier}.bin.json", "{}", Ct);

        Assert.Contains("1 skipped", await RunAsync("export", export), StringComparison.Ordinal);

        var endings = Directory.GetFiles(export, "*]*").Select(path => path.Split(']')[1]).Order(StringComparer.Ordinal);
        Assert.Equal([".gif", ".gif.json", ".mkv", ".mkv.json", ".ts", ".ts.json"], endings);
        Assert.Equal(await File.ReadAllBytesAsync(await ClipAsync("ts"), Ct), await File.ReadAllBytesAsync($"{earlier}.ts", Ct));
        Assert.Contains("3 skipped", await RunAsync("upload", export), StringComparison.Ordinal);
        using var download = await studio.Owner.GetAsync($"/api/v1/videos/{recording}/source", Ct);
        Assert.Equal("Release 2.0.ts", download.Content.Headers.ContentDisposition?.FileNameStar);
    }

    private static Task<string> ClipAsync(string extension) =>
        Sources.MakeAsync(
            "format",
            extension,
            [
                .. Sources.Inputs(Sources.Picture("25", 0.2, size: "64x48"), Sources.Sine(0.2)),
                extension is "m4a" or "flac" or "aiff" ? "-vn" : "-sn",
            ]
        );

    /// <summary>Releases before 1.0.0 have named a recording's file after its title alone.</summary>
    private async Task<Guid> RecordAsync(string title, string extension) =>
        await Studio.SendFormAsync(studio.Owner, await File.ReadAllBytesAsync(await ClipAsync(extension), Ct), title);

    private async Task<string> RunAsync(params string[] arguments)
    {
        await using var tool = studio.StartTool(arguments);
        await tool.ExitedAsync().WaitAsync(Timely.Within(60), Ct);
        Assert.True(tool.ExitCode == 0, tool.Output);
        return tool.Output;
    }
}
