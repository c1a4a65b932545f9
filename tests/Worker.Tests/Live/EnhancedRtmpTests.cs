using VideoPlatform.AppHost.Servers;

namespace Worker.Tests.Live;

/// <summary>Pushes enhanced RTMP with ffmpeg's own muxer, and follows it to the segments and the finished video.</summary>
[Trait("Category", "Long")]
public sealed class EnhancedRtmpTests(Servers servers) : LiveTest(servers)
{
    private const string Av1 = "libaom-av1 -usage realtime -cpu-used 8";
    private const string Hevc = "libx265 -preset ultrafast -x265-params log-level=none";
    private const int Seconds = 5;

    /// <summary>The worker's own ffmpeg can be too old to send these codecs.</summary>
    private static readonly string _sender = PinnedPrograms.PrefixOf(Repository.Root, PinnedPrograms.Platform) is { } pinned
        ? Path.Combine(pinned, "bin/ffmpeg")
        : "ffmpeg";

    [Theory]
    [InlineData("av1 aac", $"{Av1} -c:a aac", $"{Av1} -c:a aac -ar 44100")]
    [InlineData("hevc opus", $"{Hevc} -c:a libopus")]
    [InlineData("h264 aac", $"{Av1} -c:a libopus", $"{Hevc} -c:a aac")]
    public async Task Each_connection_is_shown_and_all_become_one_video(string recorded, params string[] encoders)
    {
        var id = await Store.ProvisionAsync(Ingest.UrlOf("show"));
        await using var worker = WorkerProcess.Start(Store);
        foreach (var (i, encoder) in encoders.Index())
        {
            await Ingest.UntilPlayedAsync(Patience, times: i + 1);
            var inputs = Sources.Inputs(Sources.Picture("25", Seconds, size: "160x90"), Sources.Sine(Seconds));
            await Tool.CheckedAsync(
                _sender,
                ["-v", "error", .. inputs, .. $"-g 25 -c:v {encoder} -f flv {Ingest.UrlOf("show")}".Split(' ')]
            );
            if (i == 0)
            {
                await Store.ReadyAsync(id, Patience);
            }
        }

        var source = await Store.RecordingAsync(id, Patience);
        for (var generation = 1; generation <= encoders.Length; generation++)
        {
            Assert.InRange(await LiveFiles.DecodeAsync(await Store.JoinAsync(id, generation, "90p")), 25 * Seconds, (25 * Seconds) + 4);
        }

        Assert.Equal(
            recorded,
            $"{(await Tool.ProbeAsync(source, "v", "stream=codec_name"))[0]} {(await Tool.ProbeAsync(source, "a", "stream=codec_name"))[0]}"
        );
        Assert.InRange(await LiveFiles.DecodeAsync(source) - (25 * Seconds * encoders.Length), 0, 4);
        Assert.InRange(await LiveFiles.SecondsAsync(source) - (Seconds * encoders.Length), -0.1, 0.5);
        await Poll.UntilAsync(
            () => Store.ScalarAsync<string>("select state from videos"),
            state => state == "READY",
            Patience,
            "the video"
        );
    }
}
