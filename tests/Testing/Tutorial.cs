using System.Text.Json;
using System.Text.RegularExpressions;
using Testing.Media;
using Xunit;

namespace Testing;

/// <summary>Runs the tutorial's commands from upload to playback, from top to bottom in one shell.</summary>
public static partial class Tutorial
{
    /// <summary>Replaces ffplay: reads the beginning of a stream and exits.</summary>
    private const string Player = "ffplay() { ffprobe -v error -show_entries format=format_name \"${@: -1}\"; }\n";

    private static readonly TimeSpan _within = TimeSpan.FromMinutes(4);

    public static async Task WalkAsync(Uri gateway, Uri smartClient, Uri ingest)
    {
        var walk = await File.ReadAllTextAsync(Repository.PathOf("docs/integrating/tutorial.md"), Ct);
        var script = string.Concat(Shell().Matches(walk).Select(match => match.Groups["commands"].Value));
        foreach (
            var (written, address) in ((string, Uri)[])
                [("http://127.0.0.1:8080", gateway), ("http://127.0.0.1:8888", smartClient), ("rtmp://127.0.0.1:1935", ingest)]
        )
        {
            Assert.Contains(written, script, StringComparison.Ordinal);
            script = script.Replace(written, address.AbsoluteUri.TrimEnd('/'), StringComparison.Ordinal);
        }

        const string Size = "s=1280x720";
        Assert.Contains(Size, script, StringComparison.Ordinal);
        script = Amount.IsFull ? script : script.Replace(Size, "s=640x360", StringComparison.Ordinal); // a quarter of the encoders' work

        var folder = Sources.NewFolder("tutorial");
        var output = await Scripts.RunAsync(folder, "bash", ["-euo", "pipefail", "-c", Player + script], _within);
        var end = JsonElement.Parse(output[output.LastIndexOf('{')..]);
        Assert.True(Guid.TryParse(end.GetProperty("videoId").GetString(), out _), $"{end}");
        Assert.True(new FileInfo(Path.Combine(folder, "small.mp4")).Length > 10_000);
        Directory.Delete(folder, recursive: true);
    }

    [GeneratedRegex("```bash\n(?<commands>.*?)```", RegexOptions.ExplicitCapture | RegexOptions.Singleline, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Shell();
}
