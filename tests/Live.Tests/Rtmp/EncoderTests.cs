using Live.Ingest.Rtmp;
using Testing.Media;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Rtmp;

/// <summary>Tests the ingest with the RTMP implementations of ffmpeg and GStreamer. ffmpeg plays as it does for a worker.</summary>
public sealed class EncoderTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(16_776)] // passes 24 bits of milliseconds
    [InlineData(100_000)]
    public async Task What_ffmpeg_pushes_arrives_as_it_would_write_it_to_a_file(int startSeconds)
    {
        string[] copy =
        [
            "-i",
            await ClipAsync(),
            .. $"-c copy -output_ts_offset {startSeconds} -flvflags no_duration_filesize -f flv".Split(' '),
        ];
        var played = await PlayAsync(host => Tool.CheckedAsync("ffmpeg", ["-v", "error", .. copy, host.UrlOf()]));
        AssertSame(TagsOf(await Sources.MakeAsync("written", "flv", copy)), played);
    }

    [Fact]
    public async Task What_GStreamer_pushes_arrives_as_it_writes_it_to_a_file()
    {
        var (clip, written) = (await ClipAsync(), Path.Combine(Sources.NewFolder("gstreamer"), "written.flv"));
        const string Remux =
            "! flvdemux name=in in.video ! queue ! h264parse ! mux. in.audio ! queue ! aacparse ! mux. "
            + "flvmux name=mux streamable=true ! tee name=out ! queue ! rtmp2sink";
        var played = await PlayAsync(async host =>
        {
            var (output, messages) = await Tool.RunAsync(
                "gst-launch-1.0",
                [
                    "filesrc",
                    $"location={clip}",
                    .. $"{Remux} location={host.UrlOf()} out. ! queue ! filesink".Split(' '),
                    $"location={written}",
                ]
            );
            Assert.True(output.Contains("EOS", StringComparison.Ordinal), $"{output}\n{messages}");
        });
        Assert.InRange(played.Count(tag => tag.Type == RtmpType.Video), 50, 60);
        AssertSame(TagsOf(written), played);
    }

    [Fact]
    public async Task Any_codec_late_audio_and_any_timestamps_arrive_unchanged()
    {
        RtmpMessage[] tags =
        [
            Data("onMetaData"),
            Video(0, "90 68766331"), // hvc1
            Video(0, "91 68766331", 300_000),
            Video(9000, "A3 68766331"),
            Audio(9000, "AF00"),
            Audio(9000),
            Video(1000, "90 61763031"), // av01
            .. ((uint[])[0xFFFFFE, 0xFFFFFF, 0x1000000, 0x80000000, uint.MaxValue, 39, 0]).Select(time => Video(time, "91 61763031", 9000)),
            Audio(7, "91 4F707573"), // Opus
        ];
        var played = await PlayAsync(async host =>
        {
            using var publisher = await host.PublishAsync();
            await publisher.SendAsync(tags);
        });
        AssertSame(tags, played);
    }

    [Fact]
    public async Task A_refused_ffmpeg_shows_the_reason()
    {
        await using var host = await IngestHost.StartAsync();
        var (_, messages) = await Tool.RunAsync("ffmpeg", "-i", await ClipAsync(), "-c", "copy", "-f", "flv", host.UrlOf("show?key=wrong"));
        Assert.Contains("The push was refused. Check the stream key", messages, StringComparison.Ordinal);
    }

    private static Task<string> ClipAsync() =>
        Sources.ClipAsync(
            "push",
            "flv",
            Sources.Picture("25", 2, size: "320x180"),
            Sources.Sine(2),
            "-c:v libx264 -preset ultrafast -g 10 -c:a aac"
        );

    /// <summary>Returns what a player gets that connects first. It must end with the broadcast.</summary>
    private static async Task<List<RtmpMessage>> PlayAsync(Func<IngestHost, Task> broadcast)
    {
        await using var host = await IngestHost.StartAsync();
        var file = Path.Combine(Sources.NewFolder("played"), "played.flv");
        var playing = Tool.CheckedAsync("ffmpeg", [.. $"-v error -f data -i {host.UrlOf()} -map 0 -c copy -f data".Split(' '), file]);
        await host.CalledAsync("play");
        await broadcast(host);
        await playing.WaitAsync(IngestHost.Within, Ct);
        return [.. TagsOf(file)];
    }
}
