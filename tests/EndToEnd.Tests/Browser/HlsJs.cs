using System.Diagnostics;
using System.Text.Json;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

/// <summary>The browser's report about a video.</summary>
/// <param name="Ended">True if playback reached the end.</param>
/// <param name="Started">Where playback began, in seconds.</param>
/// <param name="Heard">Where the first sound was decoded, or <see langword="null"/> if there was none.</param>
/// <param name="Stalls">How often playback stopped for lack of data.</param>
internal sealed record Watched(
    bool Ended,
    double Seconds,
    double Duration,
    double? Started,
    double? Heard,
    int Stalls,
    int Frames,
    IReadOnlyList<string> Errors
);

/// <summary>
/// Tests hls.js in Chromium. Players are stricter than decoders, above all where picture and sound do not begin or end together.
/// </summary>
public sealed class HlsJs(Platform platform)
{
    private const string Encode = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac";

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(90);

    /// <param name="late">Seconds by which the picture begins after the sound.</param>
    /// <param name="picture">The picture's duration in seconds. 0.04 is a single frame.</param>
    /// <param name="sound">The sound's duration in seconds.</param>
    [Theory]
    [Trait("Category", "Browser")]
    [InlineData(0, 12, 12)]
    [InlineData(3, 8, 11)]
    [InlineData(0, 0.04, 40)]
    [InlineData(25, 5, 30)]
    [InlineData(0, 12, 4)]
    public async Task It_plays_to_the_end_with_sound_from_the_beginning(int late, double picture, int sound)
    {
        var source = await Sources.MakeAsync(
            FormattableString.Invariant($"browser-{late}-{picture}-{sound}"),
            "mkv",
            [
                .. Sources.Inputs(Sources.Sine(sound)),
                "-itsoffset",
                $"{late}",
                .. Sources.Inputs(Sources.Picture("25", picture, size: "640x360")),
                .. Encode.Split(' '),
            ]
        );
        var video = await platform.Http.UploadAsync(source);
        await platform.EndsAsync(video, "READY");
        var watched = await WatchAsync(platform.ManifestOf(video));
        Assert.True(
            watched is { Ended: true, Stalls: 0, Errors.Count: 0, Started: < 0.5, Heard: < 0.5 },
            $"{watched} {string.Join(' ', watched.Errors)}"
        );
        Assert.Equal(Math.Max(late + picture, sound), watched.Duration, 0.3);
    }

    private static async Task<Watched> WatchAsync(Uri manifest)
    {
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser");
        await NodePackages.InstallAsync(folder);
        var profile = Directory.CreateTempSubdirectory("videoplatform-browser-");
        string[] arguments =
        [
            "--headless=new",
            "--no-sandbox",
            "--no-first-run",
            "--autoplay-policy=no-user-gesture-required",
            "--allow-file-access-from-files",
            "--enable-logging=stderr",
            $"--user-data-dir={profile.FullName}",
            $"file://{folder}/player.html#{manifest}",
        ];
        using var chromium = Process.Start(
            new ProcessStartInfo("chromium", arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;
        try
        {
            var result = await new ProcessOutput(chromium).MatchAsync("RESULT (?<json>[A-Za-z0-9+/=]+) END", _within);
            return JsonSerializer.Deserialize<Watched>(Convert.FromBase64String(result.Groups["json"].Value), JsonSerializerOptions.Web)!;
        }
        finally
        {
            chromium.Kill(entireProcessTree: true);
            await chromium.WaitForExitAsync(CancellationToken.None);
            profile.Delete(recursive: true);
        }
    }
}
