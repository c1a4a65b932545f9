using System.Diagnostics;
using Xunit;

namespace Testing.Media;

/// <summary>Runs plain ffmpeg and ffprobe, so that checks do not depend on the engine's own runner.</summary>
public static class Tool
{
    /// <summary>ffmpeg 9 prints this for an MP4 track with a title, even if it has written the file itself.</summary>
    private const string TrackTitleNotice = "] UDTA parsing failed retrying raw";

    public static async Task<(string Output, string Messages)> RunAsync(string tool, params IEnumerable<string> arguments)
    {
        var start = new ProcessStartInfo(tool, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
        };
        using var process = Process.Start(start)!;
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(10), TimeProvider.System);
        var output = process.StandardOutput.ReadToEndAsync(limit.Token);
        var messages = process.StandardError.ReadToEndAsync(limit.Token);
        await process.WaitForExitAsync(limit.Token);
        var lines = (await messages).Split('\n').Where(line => !line.EndsWith(TrackTitleNotice, StringComparison.Ordinal));
        return (await output, string.Join('\n', lines).Trim());
    }

    public static async Task<string> CheckedAsync(string tool, params IEnumerable<string> arguments)
    {
        var list = arguments.ToList();
        var (output, messages) = await RunAsync(tool, list);
        Assert.True(messages.Length == 0, $"{tool} {string.Join(' ', list)}\n{messages}");
        return output;
    }

    public static async Task<bool> HasSrtAsync(string ffmpeg = "ffmpeg") =>
        (await RunAsync(ffmpeg, "-protocols")).Output.Split().Contains("srt");

    /// <summary>Finds an ffmpeg with SRT, which the pinned one lacks.</summary>
    public static async Task<string> WithSrtAsync() =>
        await VideoPlatform
            .Portability.Executables.FindAll("ffmpeg")
            .ToAsyncEnumerable()
            .FirstOrDefaultAsync(async (ffmpeg, _) => await HasSrtAsync(ffmpeg))
        ?? throw new InvalidOperationException("No ffmpeg on the PATH has SRT. Run: scripts/setup --tests --full");

    /// <summary>Returns ffprobe's rows.</summary>
    /// <param name="input">Options and <c>-i</c> with the address.</param>
    public static async Task<List<string>> ProbeAsync(IEnumerable<string> input, string stream, string entries)
    {
        var (output, _) = await RunAsync(
            "ffprobe",
            ["-v", "error", .. input, "-select_streams", stream, "-show_entries", entries, "-of", "csv=p=0"]
        );
        return [.. output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.TrimEnd(','))];
    }

    public static Task<List<string>> ProbeAsync(string path, string stream, string entries) => ProbeAsync(["-i", path], stream, entries);
}
