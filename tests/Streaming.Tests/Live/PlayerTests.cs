using System.Globalization;
using Testing.Media;

namespace Streaming.Tests.Live;

/// <summary>Plays real media with ffmpeg.</summary>
public sealed class PlayerTests(LiveStack stack) : IClassFixture<LiveStack>
{
    [Theory]
    [InlineData(null, Traits = ["Category", "Thorough"])]
    [InlineData("for viewers only")]
    public async Task A_finished_stream_plays_from_its_first_frame_to_its_last_without_a_warning(string? entitlement)
    {
        var broadcast = await stack.BeginAsync(entitlement);
        await FeedAsync(broadcast, seconds: 8);
        await broadcast.EndAsync();
        Uri manifest = new(
            stack.Replica.Address,
            $"{broadcast.Path}/manifest{(entitlement is null ? "" : $"?entitlement={Uri.EscapeDataString(entitlement)}")}"
        );
        await Tool.CheckedAsync("ffmpeg", ["-v", "warning", "-i", manifest.AbsoluteUri, .. "-map 0 -f null -".Split(' ')]);
        foreach (var stream in (string[])["v:0", "v:1"])
        {
            Assert.Equal(
                ["200"],
                (await Tool.ProbeAsync(["-count_frames", "-i", manifest.AbsoluteUri], stream, "stream=nb_read_frames")).Distinct()
            );
        }
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_player_goes_on_over_a_discontinuity()
    {
        var broadcast = await stack.BeginAsync();
        await FeedAsync(broadcast, seconds: 8, newInputAt: 2);
        await broadcast.EndAsync();
        Uri playlist = new(stack.Replica.Address, $"{broadcast.Path}/manifest/240p");
        // Only errors count: ffmpeg warns about the second initialization segment.
        await Tool.CheckedAsync("ffmpeg", ["-v", "error", "-i", playlist.AbsoluteUri, "-f", "null", "-"]);
        Assert.Equal(
            ["200"],
            (await Tool.ProbeAsync(["-count_frames", "-i", playlist.AbsoluteUri], "v:0", "stream=nb_read_frames")).Distinct()
        );
    }

    /// <summary>Encodes three tracks and adds them in CMAF segments of 2 s, as the worker does.</summary>
    /// <param name="newInputAt">The first segment of a new input. Timestamps continue, because ffmpeg ignores discontinuities in
    /// fMP4.</param>
    private static async Task FeedAsync(Broadcast broadcast, int seconds, int newInputAt = 0)
    {
        var folder = Sources.NewFolder("broadcast");
        (string Track, string[] Output)[] tracks =
        [
            ("480p", ["-map", "0:v", "-s", "854x480", .. _picture]),
            ("240p", ["-map", "0:v", "-s", "426x240", .. _picture]),
            ("audio", ["-map", "1:a", "-c:a", "aac"]),
        ];
        foreach (var (track, output) in tracks)
        {
            await Tool.CheckedAsync(
                "ffmpeg",
                [
                    "-v",
                    "error",
                    .. Sources.Inputs("testsrc2=s=854x480:r=25", "sine=r=48000"),
                    "-t",
                    $"{seconds}",
                    .. output,
                    .. "-f hls -hls_segment_type fmp4 -hls_time 2 -hls_playlist_type vod -hls_fmp4_init_filename".Split(' '),
                    $"{track}.mp4",
                    "-hls_segment_filename",
                    Path.Combine(folder, $"{track}-%d.m4s"),
                    Path.Combine(folder, $"{track}.m3u8"),
                ]
            );
        }

        for (var index = 0; index < seconds / 2; index++)
        {
            if (index == 0 || index == newInputAt)
            {
                await broadcast.ConnectWithAsync([
                    .. await Task.WhenAll(
                        tracks.Select(async track => new Encoded(
                            track.Track,
                            await File.ReadAllBytesAsync(Path.Combine(folder, $"{track.Track}.mp4"))
                        ))
                    ),
                ]);
            }

            await broadcast.AddAsync([
                .. await Task.WhenAll(
                    tracks.Select(async track => new Encoded(
                        track.Track,
                        await File.ReadAllBytesAsync(Path.Combine(folder, $"{track.Track}-{index}.m4s")),
                        await SecondsAsync(Path.Combine(folder, $"{track.Track}.m3u8"), index)
                    ))
                ),
            ]);
        }
    }

    private static readonly string[] _picture =
    [
        .. "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 50 -keyint_min 50 -sc_threshold 0".Split(' '),
    ];

    private static async Task<double> SecondsAsync(string playlist, int index) =>
        (await File.ReadAllLinesAsync(playlist))
            .Where(line => line.StartsWith("#EXTINF:", StringComparison.Ordinal))
            .Select(line => double.Parse(line[8..].TrimEnd(','), CultureInfo.InvariantCulture))
            .ElementAt(index);
}
