using System.Text.Json;
using VideoPlatform.Media;

namespace Media.Tests.Timing;

/// <summary>Tests the times in finished segments, and what ffmpeg and GStreamer make of them (ADR 63).</summary>
public sealed class SampleTimingTests
{
    private static readonly MediaSettings _streaming = new MediaSettings { Ladder = [new(180, 600), new(120, 330)] }.ForStreaming(
        namesRungs: true
    );

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("5", 0, false)]
    [InlineData("24", 7500, true, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("30000/1001", 6006, true)]
    [InlineData("60", 3000, true)]
    [InlineData(Flashes.Variable, 6000, false, Traits = ["Ffmpeg", "Sample"])]
    public async Task Every_rendition_is_seamless_and_declares_its_frame_rate(string rate, int delay, bool isCopied)
    {
        var source = await Flashes.MakeAsync(rate);
        var video = await Pipeline.RunAsync(source, _streaming);
        video.AssertPassed();
        var hls = await HlsVideo.OpenAsync(new(video.Master));
        await HlsChecks.CheckAsync(source, hls, isCopied);
        Assert.Equal(isCopied, video.Plan.CopiesTop);
        Assert.All(hls.Video, track => Assert.Equal(delay, track.Times.Delay));
        foreach (var track in video.Catalogue.Video)
        {
            var (_, headers) = await Tool.RunAsync(
                "ffmpeg",
                ["-i", video.PlaylistOf(track), .. "-c copy -bsf:v trace_headers -frames 1 -f null -".Split(' ')]
            );
            Assert.Equal(track.FrameRate, Field("time_scale") / Field("num_units_in_tick") / 2, 0.001);

            double Field(string name) => double.Parse(headers.Split('\n').First(line => line.Contains($" {name} ")).Split('=')[^1]);
        }

        var (flashes, beeps) = await Flashes.MeasureAsync(hls.Input);
        Assert.Equal((await Flashes.MeasureAsync(["-i", source])).Flashes, flashes, (a, b) => Math.Abs(a - b) < 0.001);
        Assert.Equal([1, 3, 5, 7, 9, 11, 13], beeps.Select(time => Math.Round(time, 2)));
    }

    /// <summary>GStreamer ignores edit lists, so it plays everything a little later.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task GStreamer_keeps_audio_and_video_together()
    {
        var video = await Pipeline.RunAsync(await Flashes.MakeAsync("24"), _streaming with { Ladder = [new(180, 600)] });
        var played = Path.Combine(Sources.NewFolder("gstreamer"), "played.mkv");
        await Tool.RunAsync(
            "timeout",
            (
                $"60 gst-launch-1.0 -q uridecodebin uri={new Uri(video.Master)} caps=video/x-h264;audio/mpeg,mpegversion=4 name=in"
                + $" in. ! queue ! h264parse ! out. in. ! queue ! aacparse ! out. matroskamux name=out ! filesink location={played}"
            ).Split(' ')
        );
        var (flashes, beeps) = await Flashes.MeasureAsync(["-i", played]);
        Assert.Equal(7, flashes.Count);
        Assert.Equal(flashes, beeps, (a, b) => Math.Abs(a - b) < 0.012);
    }

    [Fact]
    public async Task Renditions_beside_a_copy_with_a_short_delay_have_no_B_frames()
    {
        var source = await Sources.ClipAsync("slow", "mp4", Sources.Picture("5", 8), "", "-c:v libx264 -g 10 -bf 1 -b_strategy 0");
        var video = await Pipeline.RunAsync(source, _streaming);
        video.AssertPassed();
        Assert.Equal((true, 18_000), (video.Plan.CopiesTop, video.Plan.Video!.Delay));
    }

    /// <summary>
    /// Each chunk after the first begins with a frame of an earlier one, or with the first, which the source has much later. In MP4, a seek
    /// finds a later key frame, because that is decoded early.
    /// </summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData(0, "mkv")]
    [InlineData(8, "mkv")]
    [InlineData(0, "mp4", Traits = ["Ffmpeg", "Sample"])]
    public async Task A_chunk_that_begins_in_a_gap_shows_the_frame_before_it(int lateSeconds, string container)
    {
        const string Brightening =
            "color=white:s=160x90:r=25:d=20,geq=lum=100+6*T:cb=128:cr=128,select='eq(n,0)+eq(n,133)+eq(n,134)+eq(n,399)'";
        var source = await Sources.MakeAsync(
            "gaps",
            container,
            [
                .. Sources.Inputs(Sources.Sine(20 + lateSeconds)),
                "-itsoffset",
                $"{lateSeconds}",
                .. Sources.Inputs(Brightening),
                .. "-fps_mode passthrough -c:v libx264 -forced-idr 1 -force_key_frames expr:1".Split(' '),
            ]
        );
        var video = await Pipeline.RunAsync(source, Pipeline.Quick with { ChunkSegments = 1, SegmentSeconds = 3 });
        video.AssertPassed();
        Assert.Equal(video.Plan.Video!.Segments.Count, video.Plan.Chunks.Count);
        var frames = await Tool.ProbeAsync(
            ["-f", "lavfi", "-i", $"movie={video.PlaylistOf(video.Catalogue.Video[0])},signalstats"],
            "v",
            "frame=pts_time:frame_tags=lavfi.signalstats.YAVG"
        );
        Assert.Equal(video.Plan.Video.Frames, frames.Count);
        Assert.All(frames.Select(row => Array.ConvertAll(row.Split(','), double.Parse)), frame => Assert.Equal(
                (frame[0] - lateSeconds) switch
                {
                    < 5.31 => 100,
                    < 15.95 => 132,
                    _ => 195,
                },
                frame[1],
                2.0
            ));
    }

    [Fact]
    public async Task A_delay_that_is_too_short_fails_the_conformance_check()
    {
        var source = await Flashes.MakeAsync("24", seconds: 2);
        var plan = await Pipeline.PlanAsync(source, Pipeline.Quick);
        plan = plan with { Video = plan.Video! with { Delay = 3750, MaxFrameGap = 1875 }, Audio = [] };
        var chunk = await new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, 0, new(source), Sources.NewFolder("chunk"), null, Ct);
        var stored = JsonSerializer.Serialize(chunk, MediaEngineJson.Default.ChunkResult);
        var report = MediaFinalizer
            .Finalize(plan, 1, [JsonSerializer.Deserialize(stored, MediaEngineJson.Default.ChunkResult)!], null, null, _ =>
                new("", 0, "", "")
            )
            .Report;
        Assert.Contains("sample-timing", report.Checks.Where(check => !check.Passed).Select(check => check.Name));
    }
}
