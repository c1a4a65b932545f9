using Lifecycle.Contracts.Media;
using Media.Tests.Kinds;
using Microsoft.Extensions.Logging.Abstractions;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;
using static Media.Tests.Editing.FolderFiles;

namespace Media.Tests.Ladders;

/// <summary>Tests that a lecture costs what its content needs, and that viewers still see every change at its time (ADR 86).</summary>
[Trait("Category", "Thorough")]
public sealed class StillFrameTests
{
    private const string Size = "320x180";

    private static readonly MediaSettings _settings = new MediaSettings
    {
        Ladder = [new(180, 600), new(90, 200)],
        OpeningSegments = 8,
    }.ForStreaming(namesRungs: true);

    private static readonly Lazy<Task<Published>> _recorded = new(async () =>
        await Pipeline.RunAsync(await StillLecture.MakeAsync(StillLecture.Vp8, Size), _settings)
    );

    [Theory]
    [InlineData(StillLecture.Vp8, Traits = ["Ffmpeg", "Sample"])]
    [InlineData(StillLecture.H264)]
    [InlineData(StillLecture.Sparse, Traits = ["Ffmpeg", "Sample"])]
    public async Task Every_frame_shows_what_the_source_showed_and_most_are_repeats(string recorder)
    {
        var source = await StillLecture.MakeAsync(recorder, Size);
        var video = recorder == StillLecture.Vp8 ? await _recorded.Value : await Pipeline.RunAsync(source, _settings);

        video.AssertPassed();
        Assert.True(video.Plan.Video!.RepeatsStills);
        Assert.Equal(recorder == StillLecture.H264, video.Plan.CopiesTop);
        Assert.NotNull(video.Catalogue.Storyboard);
        Assert.NotNull(video.Catalogue.Poster);
        HlsChecks.CheckTiming(await HlsVideo.OpenAsync(new(video.Master)));
        foreach (var track in video.Catalogue.Video)
        {
            await AssertShowsAsync(source, track, ..);
        }
        var sizes = await Tool.ProbeAsync(await JoinAsync(video.Catalogue.Video[^1]), "v", "packet=size");
        Assert.InRange(sizes.Count(size => int.Parse(size.TrimEnd(',')) < 20), 0.6 * sizes.Count, sizes.Count);
    }

    [Fact]
    public async Task A_still_picture_is_in_every_segment_as_sharp_as_with_all_frames_encoded()
    {
        var picture = $"testsrc2=s={Size}:r=30,trim=end_frame=1,noise=alls=12,loop=-1:1";
        var source = await Clips.MakeAsync("mp4", "-t 30 -c:v libx264 -preset veryfast -qp 4 -g 90 -pix_fmt yuv420p", picture);
        var (repeated, encoded) = (await ErrorsAsync(followsContent: true), await ErrorsAsync(followsContent: false));

        Assert.Equal(5, repeated.Count);
        Assert.All(repeated.Zip(encoded), each => Assert.InRange(each.First, 0, each.Second));

        async Task<List<double>> ErrorsAsync(bool followsContent)
        {
            var video = await Pipeline.RunAsync(source, _settings with { CopiesVideo = false, FollowsContent = followsContent });
            Assert.Equal(followsContent, video.Plan.Video!.RepeatsStills);
            var (track, middles) = (video.Catalogue.Video[0], "select='eq(mod(n,180),90)'");
            var (expected, shown) = (await GrayAsync(source, track, middles), await GrayAsync(await JoinAsync(track), track, middles));
            return [.. expected.Zip(shown, MeanError)];
        }
    }

    [Fact]
    public async Task Transitions_at_a_steady_pace_do_not_make_slides_a_film()
    {
        var picture = $"testsrc2=s={Size}:r=30,trim=end_frame=1,loop=-1:1,negate=enable='between(mod(t,6),3.1,3.5)'";
        var source = await Clips.MakeAsync("mp4", "-t 30 -c:v libx264 -preset veryfast -qp 20 -g 30 -sc_threshold 0", picture);

        var plan = await new MediaPlanner(Pipeline.Ffmpeg).PlanAsync(new(source), Sources.NewFolder("plan"), _settings, null, Ct);

        Assert.True(plan.Video!.RepeatsStills);
    }

    [Fact]
    public async Task A_trim_is_exact_also_between_repeats()
    {
        var source = await StillLecture.MakeAsync(StillLecture.Vp8, Size);
        var (start, end) = (18.0 / StillLecture.Rate, 403.0 / StillLecture.Rate);
        var rewritten = await RewriteAsync(await _recorded.Value, start, end);
        var encoded = await Pipeline.RunAsync(source, _settings with { Range = new(start, end) });

        Assert.True(encoded.Plan.Video!.RepeatsStills);
        await AssertShowsAsync(source, rewritten.Catalogue.Video[0], 18..403);
        await AssertShowsAsync(source, encoded.Catalogue.Video[0], 18..403);
    }

    [Fact]
    public async Task A_cut_is_exact_also_between_repeats()
    {
        var source = await StillLecture.MakeAsync(StillLecture.Vp8, Size);
        SourceRange range = new(0, null) { Cuts = [new(25.0 / StillLecture.Rate, 165.0 / StillLecture.Rate)] };
        var encoded = await Pipeline.RunAsync(source, _settings with { Range = range });

        Assert.True(encoded.Plan.Video!.RepeatsStills);
        foreach (var video in new[] { await RewriteAsync(await _recorded.Value, range), encoded })
        {
            var track = video.Catalogue.Video[0];
            var (expected, shown) = (
                await GrayAsync(source, track, "select='not(between(n,25,164))'"),
                await GrayAsync(await JoinAsync(track), track, "null")
            );
            Assert.Equal(expected.Length, shown.Length);
            Assert.InRange(expected.Zip(shown, MeanError).Take(150).Max(), 0, 0.5);
        }
    }

    [Fact]
    public async Task A_rendition_that_a_viewer_asks_for_has_the_same_bytes()
    {
        var (source, plan) = (await StillLecture.MakeAsync(StillLecture.Vp8, Size), (await _recorded.Value).Plan);
        var chunk = plan.Chunks.First(each => each is { Renditions: null, TileTicks.Count: > 0 });
        var (run, _) = ChunkRuns.Next(plan, chunk.Index, earlier: null, wanted: ["90p"]);

        var alone = await new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(run, chunk.Index, new(source), Sources.NewFolder("run"), null, Ct);

        var served = (await _recorded.Value).Catalogue.Video[1].Segments[chunk.FirstSegment];
        Assert.Equal(served.Object.Sha256, Assert.Single(alone.Renditions).Segments[0].File.Sha256);
    }

    [Fact]
    public async Task A_damaged_chunk_has_the_parameters_of_the_others()
    {
        var source = await Sources.DamageAsync(await StillLecture.MakeAsync(StillLecture.H264, Size), packet: 125);
        var video = await Pipeline.RunAsync(source, _settings with { CopiesVideo = false });

        video.AssertPassed();
        Assert.True(video.Plan.Video!.RepeatsStills);
    }

    [Theory]
    [InlineData("color=white", "-c:v libvpx -deadline realtime -cpu-used 8 -b:v 8M -minrate 8M", "720p 360p", true, false)]
    [InlineData("color=white", "-b:v 3M -maxrate 3M -bufsize 3M -x264-params nal-hrd=vbr:filler=1", "720p 360p", true, true)]
    [InlineData("testsrc2=s=1280x720:r=5,trim=end_frame=1,noise=alls=9,loop=-1:1", "-g 1 -qp 22", "720p 360p", true, false)]
    [InlineData("color=white", "-g 100 -b:v 3M -minrate 3M -maxrate 3M -bufsize 3M -nal-hrd cbr", "720p 480p 360p 240p", false, false)]
    [InlineData("testsrc2=s=160x90:r=5,pad=1280:720", "", "720p 360p", false, true)]
    [InlineData("testsrc2=s=160x90:r=5,noise=alls=60:allf=t,pad=1280:720", "-crf 1", "720p 360p", false, false)]
    [InlineData("testsrc2=s=64x36:r=5,noise=alls=60:allf=t,scale=1280:720", "-crf 18", "720p 480p 360p 240p", false, false)]
    public async Task The_ladder_follows_the_content(string picture, string options, string names, bool repeats, bool isCopied)
    {
        picture = picture.Contains(',') ? picture : $"{picture}:s=1280x720:r=5";
        var encoder = "-t 8 -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 10 -bf 0";
        var source = await Clips.MakeAsync(
            "mkv",
            $"{encoder} {options}".Replace("-preset ultrafast", options.Contains("vpx") ? "" : "-preset superfast"),
            picture
        );

        var plan = await Pipeline.PlanAsync(source, new MediaSettings { SegmentSeconds = 2 }.ForStreaming());

        Assert.Equal(
            (names, repeats, isCopied),
            (string.Join(' ', plan.Video!.Renditions.Select(each => each.Name)), plan.Video.RepeatsStills, plan.CopiesTop)
        );
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("[slide];testsrc2=s=128x72:r=15[camera];[slide][camera]overlay", false)]
    public async Task Small_packets_show_a_lecture_without_decoding(string camera, bool isStill)
    {
        var picture = $"testsrc2=s=1280x720:r=15,trim=end_frame=1,noise=alls=20,loop=-1:1{camera}";
        var source = await Clips.MakeAsync("mp4", "-t 8 -c:v libx264 -preset veryfast -g 20 -pix_fmt yuv420p", picture);
        var programs = new FfmpegPrograms(await Sources.WrapAsync("ffmpeg", "case \"$*\" in *motion-*) exit 1;; esac"), "ffprobe");
        using FfmpegRunner ffmpeg = new(TimeProvider.System, programs, NullLogger<FfmpegRunner>.Instance);
        var settings = new MediaSettings { SegmentSeconds = 2 }.ForStreaming() with { CopiesVideo = false };

        var plan = await new MediaPlanner(ffmpeg).PlanAsync(new(source), Sources.NewFolder("plan"), settings, null, Ct);

        Assert.Equal(
            (isStill, "720p 360p"),
            (plan.Video!.RepeatsStills, string.Join(' ', plan.Video.Renditions.Select(each => each.Name)))
        );
    }

    [Theory]
    [InlineData("-deadline realtime", false)]
    [InlineData("-auto-alt-ref 1 -lag-in-frames 16 -pass 2", true)]
    public async Task VP8_is_decoded_to_count_its_frames_only_if_it_hides_some(string options, bool hides)
    {
        var encoder = $"-c:v libvpx -b:v 100k -passlogfile {Path.Combine(Sources.NewFolder("pass"), "log")}";
        var picture = Sources.Picture("25", 3, size: "96x54");
        await Clips.MakeAsync("webm", $"{encoder} {options.Replace("-pass 2", "-pass 1")}", picture);
        var source = await Clips.MakeAsync("webm", $"{encoder} {options}", picture);
        var programs = new FfmpegPrograms(
            "ffmpeg",
            await Sources.WrapAsync("ffprobe", "case \"$*\" in *best_effort_timestamp*) [ " + (hides ? 1 : 0) + " = 1 ] || exit 1;; esac")
        );
        using FfmpegRunner ffmpeg = new(TimeProvider.System, programs, NullLogger<FfmpegRunner>.Instance);

        var plan = await new MediaPlanner(ffmpeg).PlanAsync(new(source), Sources.NewFolder("plan"), Pipeline.Quick, null, Ct);

        Assert.Equal(hides, (await Tool.ProbeAsync(source, "v", "packet=size")).Count > 75);
        Assert.Equal(75, plan.Video!.Frames);
    }

    /// <summary>Checks each frame as a whole, and that the pixels which change much in the source change in the same frame.</summary>
    private static async Task AssertShowsAsync(string source, VideoRendition track, Range frames)
    {
        var expected = (await GrayAsync(source, track, $"fps={StillLecture.Rate},scale={track.Width}:{track.Height}:flags=bicubic"))[
            frames
        ];
        var shown = await GrayAsync(await JoinAsync(track), track, "null");
        Assert.Equal(expected.Length, shown.Length);
        for (var frame = 1; frame < shown.Length; frame++)
        {
            var (was, now, wasShown, isShown) = (expected[frame - 1], expected[frame], shown[frame - 1], shown[frame]);
            var changed = Enumerable.Range(0, now.Length).Where(pixel => Math.Abs(now[pixel] - was[pixel]) > 100).ToList();
            var missed = changed.Count(pixel => (double)(isShown[pixel] - wasShown[pixel]) / (now[pixel] - was[pixel]) < 0.5);
            Assert.True(missed <= changed.Count / 4, $"Frame {frame} of {track.Name} misses {missed} of {changed.Count} changes.");
            Assert.InRange(MeanError(now, isShown), 0, 4);
        }
    }

    private static double MeanError(byte[] expected, byte[] shown) => expected.Zip(shown, (one, other) => Math.Abs(one - other)).Average();

    private static async Task<byte[][]> GrayAsync(string path, VideoRendition track, string filters)
    {
        var options = $"-vf {filters},format=yuv420p,extractplanes=y -fps_mode passthrough -enc_time_base 1/90000 -f rawvideo".Split(' ');
        var raw = await Sources.MakeAsync("gray", "raw", ["-xerror", "-i", path, .. options]);
        return [.. (await File.ReadAllBytesAsync(raw, Ct)).Chunk(track.Width * track.Height)];
    }

    private static Task<string> JoinAsync(Track track) =>
        Clips.JoinAsync([track.Init.Key, .. track.Segments.Select(each => each.Object.Key)]);
}
