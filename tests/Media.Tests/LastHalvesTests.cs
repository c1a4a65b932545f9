using System.Globalization;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;

namespace Media.Tests;

/// <summary>Tests that two processes share the last costly chunk, so that no core is idle at the end of a video.</summary>
public sealed class LastHalvesTests
{
    private static readonly MediaSettings _settings = Pipeline.Quick with { SegmentSeconds = 4, Ladder = [new(720, 2800), new(120, 330)] };

    [Theory]
    [InlineData(12, 2)]
    [InlineData(9, 1)] // a remainder of one second follows
    [InlineData(4, 0)]
    public async Task The_last_costly_chunk_is_halved(int seconds, int index) =>
        Assert.Equal([index], Halved(await Pipeline.PlanAsync(await ClipAsync(seconds), _settings)));

    [Fact]
    public async Task Cheap_chunks_other_encoders_and_average_rates_get_one_process()
    {
        MediaSettings[] others =
        [
            _settings with
            {
                Ladder = [new(180, 600)],
            },
            _settings with
            {
                VideoCodec = "libx265",
            },
            _settings with
            {
                VideoBitrate = 1_000_000,
            },
        ];
        foreach (var settings in others)
        {
            Assert.Empty(Halved(await Pipeline.PlanAsync(await ClipAsync(9), settings)));
        }
    }

    [Theory]
    [InlineData("keyint=250")]
    [InlineData("keyint=24:min-keyint=24:open-gop=1:bframes=3:b-adapt=0")] // the decoders report errors after their seeks
    public async Task Halves_run_with_a_low_priority_and_give_the_frames_tiles_and_poster_of_one_process(string groups)
    {
        var source = await ClipAsync(9, groups);
        var plan = await Pipeline.PlanAsync(source, _settings);
        using var ffmpeg = await Pipeline.FfmpegAfterAsync("case $* in *rc_init_occupancy*) echo \"niceness $(nice)\" >&2; esac");
        var halves = await EncodeAsync(plan);
        var whole = await EncodeAsync(plan with { Chunks = [.. plan.Chunks.Select(chunk => chunk with { SecondHalf = null })] });

        var own = int.Parse((await Tool.RunAsync("nice")).Output, CultureInfo.InvariantCulture);
        Assert.Equal(2, halves.DecoderMessages.Split($"niceness {Math.Min(19, own + FfmpegSandbox.DefaultNiceness + 3)}").Length - 1);
        var middle = plan.Chunks[1].SecondHalf!.Frames.Start;
        Assert.Equal([true, false], plan.Chunks[1].TileTicks.Select(tick => tick < middle).Distinct());
        Assert.Equal((whole.Tiles!.Sha256, whole.Poster!.Sha256), (halves.Tiles!.Sha256, halves.Poster!.Sha256));
        Assert.Equal(Frames(whole), Frames(halves));

        Task<ChunkResult> EncodeAsync(MediaPlan planned) =>
            new ChunkEncoder(ffmpeg).EncodeAsync(planned, 1, new(source), Sources.NewFolder("halves"), null, Ct);

        static IEnumerable<object> Frames(ChunkResult result) =>
            result.Renditions.SelectMany(
                part => part.Segments,
                (part, segment) =>
                    (object)(part.Init.Sha256, segment.Start, segment.Duration, segment.Samples, segment.FirstPresented, segment.MaxGap)
            );
    }

    [Fact]
    public async Task A_video_that_ends_with_halves_plays()
    {
        var source = await ClipAsync(8);
        var video = await Pipeline.RunAsync(source, _settings);
        Assert.Equal([1], Halved(video.Plan));
        await PlayableChecks.CheckAsync(source, video);
    }

    private static IEnumerable<int> Halved(MediaPlan plan) =>
        plan.Chunks.Where(chunk => chunk.SecondHalf is not null).Select(chunk => chunk.Index);

    private static Task<string> ClipAsync(int seconds, string groups = "keyint=250") =>
        Sources.ClipAsync(
            "last-halves",
            "mp4",
            Sources.Picture("25", seconds, size: "1280x720"),
            "",
            $"-c:v libx264 -preset ultrafast -pix_fmt yuv420p -x264-params scenecut=0:{groups}"
        );
}
