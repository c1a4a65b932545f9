using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class TimingKindTests
{
    [Theory]
    [InlineData("-bf 0")]
    [InlineData("-bf 2", Traits = ["Ffmpeg", "Sample"])]
    [InlineData("-bf 3")] // another frame is stored last
    public async Task The_last_frame_keeps_its_duration(string reordering)
    {
        var source = await MakeAsync("mp4", $"{H264} {reordering} -use_editlist 0 -video_track_timescale 1000 -movie_timescale 1000", Gray);
        source = await ChangeAsync(source, "stts", _ => Box.Fields(0, 2, 4, 200, 1, 7200));
        foreach (var header in (string[])["mvhd", "mdhd"])
        {
            source = await ChangeAsync(source, header, body => [.. body[..16], .. Box.Fields(8000), .. body[20..]]);
        }
        var video = await PublishAsync(source);
        Assert.Equal(8, (await HlsVideo.OpenAsync(new(video.Master))).Video.First().Seconds, 0.01);
        (await Frames.OfAsync(video)).AssertColour([128, 128, 128]);
        await GeometryKindTests.AssertEveryRouteAsync(source);
    }

    [Theory]
    [InlineData("-bf 0 -movflags frag_keyframe+empty_moov", Traits = ["Ffmpeg", "Sample"])]
    [InlineData("-bf 2 -movflags frag_keyframe+empty_moov", Traits = ["Category", "Long"])]
    [InlineData("-bf 0 -movflags frag_keyframe", Traits = ["Category", "Long"])]
    public async Task The_last_frame_of_a_fragmented_file_keeps_its_duration(string layout)
    {
        // That frame is alone in its fragment, so it has the fragment's default duration.
        var content = await File.ReadAllBytesAsync(await MakeAsync("mp4", $"{H264} {layout} -g 4 -video_track_timescale 1000", Gray), Ct);
        Box.Fields(7200).CopyTo(content, content.AsSpan().LastIndexOf("tfhd"u8) + 20);
        var video = await PublishAsync(await Sources.WriteAsync(content, "mp4"));
        Assert.Equal(8, (await HlsVideo.OpenAsync(new(video.Master))).Video.First().Seconds, 0.01);
    }

    /// <summary>The middle second of two has another speed. Brightness shows the source's time, and the tone changes halfway.</summary>
    [Theory]
    [InlineData("mov", "-c:a pcm_s16le", 0.5)]
    [InlineData("mov", "-c:v mjpeg -c:a pcm_s16le", 0.25, Traits = ["Category", "Long"])]
    [InlineData("mp4", "-c:a aac", 2, Traits = ["Category", "Long"])]
    public async Task An_edit_is_played_at_its_rate(string container, string codecs, double rate)
    {
        var source = await MakeAsync(
            container,
            $"{H264} {codecs} -video_track_timescale 48000 -movie_timescale 1000",
            "color=s=32x32:r=50:d=2,geq=lum=16+86*T:cb=128:cr=128",
            "aevalsrc='0.1*sin(if(lt(t,1),880,2000)*PI*t)':s=48000:d=2"
        );
        source = await ChangeAsync(source, "elst", _ =>
            Box.Fields(0, 3, 500, 0, 65536, (uint)(1000 / rate), 24_000, (uint)(65536 * rate), 500, 72_000, 65536)
        );
        var video = await PublishAsync(source);
        var (heard, middle) = (await Heard.OfAsync(video), 0.5 + (0.5 / rate));
        Assert.Equal(2 * middle, heard.Seconds, 0.1);
        Assert.InRange((await Frames.OfAsync(video, $"trim=start={middle}")).At(0)[0], 95, 106);
        Assert.All([heard.Amplitude(440, middle - 0.35), heard.Amplitude(1000, middle + 0.3)], level => Assert.InRange(level, 0.06, 0.12));
        Assert.Null((await Pipeline.PlanAsync(source, Settings with { MinIndexedBytes = 0 })).Layout);
    }

    [Theory]
    [InlineData("mov", "240", 60)]
    [InlineData("mkv", "144", 48, Traits = ["Category", "Long"])]
    [InlineData("ts", "120000/1001", 60, Traits = ["Category", "Long"])]
    [InlineData("mp4", "75", 60, Traits = ["Category", "Long"])]
    public async Task No_rendition_exceeds_60_frames_a_second(string container, string rate, int expected)
    {
        var source = await MakeAsync(container, $"{H264} -bf 2 -g 37", $"testsrc2=s=32x32:r={rate}:d=3");
        var video = await PublishAsync(source);
        Assert.Equal(3 * expected, (await Frames.OfAsync(video)).Images.Length);
        Assert.Equal(expected, video.Catalogue.Video[0].FrameRate, 0.1);
        Assert.Equal(3, video.Catalogue.DurationSeconds, 0.02);
        await GeometryKindTests.AssertEveryRouteAsync(source);
    }

    [Theory]
    [InlineData(59.94, false)]
    [InlineData(60.03, false)]
    [InlineData(61, true)]
    public void Jitter_alone_drops_no_frames(double rate, bool drops)
    {
        var random = new Random(1);
        long[] ticks = [.. Enumerable.Range(1, 1800).Select(i => (long)(i * 90_000 / rate) + random.Next(-360, 360))];
        var frames = new FrameTimes(ticks, ticks[^1] + 1500, 0);
        Assert.InRange(frames.Rate(), 61, 62);
        Assert.Equal(drops, frames.On(frames.Grid()).Count < ticks.Length);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_halves_of_a_first_segment_agree_on_rate_and_rotation()
    {
        var source = await MakeAsync(
            "mp4",
            $"{H264} -g 37 -bsf:v h264_metadata=display_orientation=insert:rotate=90",
            "testsrc2=s=64x48:r=120:d=7"
        );
        var video = await Pipeline.RunAsync(
            source,
            Settings with
            {
                OpeningSegments = 1,
                Ladder = [new(48, 200), new(32, 100)],
                MinIndexedBytes = 0,
            }
        );
        Assert.NotNull(video.Plan.Chunks[0].SecondHalf);
        video.AssertPassed();
        Assert.Empty(video.Report.Warnings!);
        Assert.Equal(420, (await Frames.OfAsync(video)).Images.Length);
    }

    [Theory]
    [InlineData("64x48", 10)]
    [InlineData("33x17", 250, Traits = ["Category", "Long"])]
    public async Task A_GIF_is_a_video(string size, int lastCentiseconds)
    {
        var video = await PublishAsync(
            await MakeAsync("gif", $"-final_delay {lastCentiseconds} -s {size}", "color=red:r=10:d=2,format=rgb24")
        );
        Assert.Equal(1.9 + (lastCentiseconds / 100.0), video.Catalogue.DurationSeconds, 0.01);
        (await Frames.OfAsync(video)).AssertColour([255, 0, 0]);
    }
}
