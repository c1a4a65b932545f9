using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class GeometryKindTests
{
    private const string Corner = "color=black:s=96x48:r=5:d=2,drawbox=0:0:24:24:white:fill";

    [Theory]
    [InlineData("mov", "-c:v prores_ks -pix_fmt yuva444p10le")]
    [InlineData("mov", "-c:v qtrle", Traits = ["Category", "Long"])]
    [InlineData("avi", "-c:v png", Traits = ["Category", "Long"])]
    [InlineData("webm", "-c:v libvpx-vp9 -pix_fmt yuva420p", Traits = ["Category", "Long"])]
    public async Task What_is_transparent_is_black(string container, string codec)
    {
        var frames = await Frames.OfAsync(
            await PublishAsync(await MakeAsync(container, codec, $"{Gray},format=gbrap,geq=r=0:g=255:b=0:a='255*gte(X,32)'"))
        );
        frames.AssertColour([0, 0, 0], x: 0.25);
        frames.AssertColour([0, 255, 0], x: 0.75);
    }

    [Theory]
    [InlineData("mov")]
    [InlineData("mkv")]
    public async Task The_container_s_crop_is_applied(string container)
    {
        const string Framed = $"{Gray},pad=64:80:0:16:magenta";
        var source =
            container == "mov"
                ? await AddAsync(await MakeAsync("mov", H264, Framed), "clap", Box.Fields(64, 1, 48, 1, 0, 1, 0, 1))
                // PixelCrop takes the place of the display size.
                : await ReplaceAsync(
                    await MakeAsync("mkv", $"{H264} -aspect 4:1 -bsf:v h264_metadata=sample_aspect_ratio=1/1", Framed),
                    "54B0810454BA810154B28103",
                    "54AA811054BB811054CC8100"
                );
        if (await IsFfmpeg5Async())
        {
            await PublishAsync(source, "crop_ignored");
            return;
        }
        var frames = await Frames.OfAsync(await PublishAsync(source));
        Assert.Equal((64, 48), (frames.Width, frames.Height));
        frames.AssertColour([128, 128, 128], y: 0);
        frames.AssertColour([128, 128, 128], y: 1);
        await AssertEveryRouteAsync(source);
    }

    [Theory]
    [InlineData("-c:v mpeg2video -q:v 2 -flags +low_delay")] // the decoder of 5.1 loses a delayed frame at the change
    [InlineData($"{H264} -bf 2", Traits = ["Category", "Long"])]
    [InlineData($"{H264} -bf 2", 1.39)] // a trim between two shapes
    [InlineData($"{H264} -bf 2", 0, "0.5-1.9,2.3-2.5", Traits = ["Category", "Long"])]
    public async Task A_square_stays_square_when_the_aspect_changes(string codec, double trimStart = 0, string cuts = "")
    {
        var source = await JoinAsync(await PartAsync(128, 0), await PartAsync(170, 1.4), await PartAsync(128, 2.8));
        var video = await Pipeline.RunAsync(source, Settings with { Range = new(trimStart, null) { Cuts = SourceCut.Parse(cuts) } });
        video.AssertPassed();
        Assert.Empty(video.Report.Warnings!);
        var frames = await Frames.OfAsync(video);
        Assert.All(Enumerable.Range(0, frames.Images.Length), frame => Assert.Equal(1, frames.WhiteAspect(frame), 0.06));

        Task<string> PartAsync(int width, double from) =>
            MakeAsync(
                "ts",
                $"{codec} -g 5 -output_ts_offset {from + 1}",
                $"color=black:s={width}x96:d=1.4,drawbox=40:24:48:48:white:fill,scale=144:96"
            );
    }

    [Theory]
    [Trait("Ffmpeg", "Sample")]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_new_size_within_a_chunk_loses_no_frames_even_after_damage(int noise)
    {
        var joined = await RemuxAsync(await JoinAsync(await PartAsync(128, 0), await PartAsync(96, 3)), "mkv");
        string[] damage = ["-i", joined, "-c", "copy", "-bsf:v", $@"noise=amount={noise}*between(n\,25\,49)"];
        var video = await Pipeline.RunAsync(await Sources.MakeAsync("resized", "mkv", damage), Pipeline.Quick);
        video.AssertPassed();
        Assert.Equal(noise > 0, video.Report.Checks.Any(check => check.Name == "damaged"));
        var frames = await Frames.OfAsync(video);
        Assert.InRange(frames.Images.Length, 150, 150 + noise); // covering a hole can add one at the change

        static Task<string> PartAsync(int width, int from) =>
            MakeAsync("ts", $"{H264} -g 5 -output_ts_offset {from + 1}", $"color=gray:s={width}x96:d=3");
    }

    [Theory]
    [InlineData("-c:v libx264 -qp 10", 1)]
    [InlineData("-c:v mpeg2video -q:v 2", -1, Traits = ["Category", "Long"])]
    public async Task Fields_are_joined_before_frames_are_turned(string codec, int turn)
    {
        var source = await MakeAsync(
            "mp4",
            $"{codec} -flags +ildct+ilme",
            "smptebars=s=128x96:r=50:d=0.6,scroll=h=0.05,tinterlace=interleave_top,setfield=tff"
        );
        var frames = await Frames.OfAsync(await PublishAsync(await TurnAsync(source, 0, turn, -turn, 0)));
        Assert.Equal((96, 128), (frames.Width, frames.Height));
        Assert.InRange(frames.Combed(), 0, 0.015);
    }

    [Theory]
    [InlineData(0, 1, -1, 0, 1, 0, Traits = ["Ffmpeg", "Sample"])]
    [InlineData(0, -1, 1, 0, 0, 1, Traits = ["Category", "Long"])]
    [InlineData(0, 1, 1, 0, 0, 0, Traits = ["Category", "Long"])]
    [InlineData(0, -1, -1, 0, 1, 1, Traits = ["Category", "Long"])]
    [InlineData(-1, 0, 0, -1, 1, 1, Traits = ["Category", "Long"])]
    [InlineData(-1, 0, 0, 1, 1, 0, Traits = ["Category", "Long"])]
    [InlineData(1, 0, 0, -1, 0, 1, Traits = ["Category", "Long"])]
    public async Task The_matrix_moves_the_top_left_corner_in_video_poster_and_storyboard(int a, int b, int c, int d, int x, int y)
    {
        var video = await PublishAsync(await TurnAsync(await MakeAsync("mp4", H264, Corner), a, b, c, d));
        foreach (
            var path in (string[])
                [video.PlaylistOf(video.Catalogue.Video[0]), video.Catalogue.Poster!.Key, video.Catalogue.Storyboard!.Sprite.Key]
        )
        {
            var frames = await Frames.OfAsync(path);
            Assert.Equal(a == 0 ? 48 : 96, frames.Width);
            frames.AssertColour([255, 255, 255], x, y);
        }
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp4")]
    [InlineData("ts", Traits = ["Category", "Long"])]
    public async Task A_rotation_within_the_stream_holds_for_all_frames(string container)
    {
        var source = await ReplaceAsync(await MakeAsync("h264", H264, Corner), "00000165", "000001062F030800098000000165"); // 90 degrees
        source = await RemuxAsync(await RemuxAsync(source, "mp4"), container);
        var frames = await Frames.OfAsync(await PublishAsync(source));
        Assert.Equal((48, 96, 1.0, 1.0), (frames.Width, frames.Height, frames.WhiteAspect(0), frames.WhiteAspect(^1)));
        frames.AssertColour([255, 255, 255], 0, 1);
        await AssertEveryRouteAsync(source);
    }

    /// <summary>Neither the plan from a large MP4's index nor the chunk store's copy may skip a conversion.</summary>
    internal static async Task AssertEveryRouteAsync(string source)
    {
        var whole = await Pipeline.PlanAsync(source, Pipeline.Quick with { CopiedSegmentBytes = 2 << 20 });
        var indexed = await Pipeline.PlanAsync(source, Pipeline.Quick with { MinIndexedBytes = 0 });
        Assert.Null(whole.Copied);
        Assert.Equal((whole.Video!.Picture, whole.DurationSeconds), (indexed.Video!.Picture, indexed.DurationSeconds));
    }

    private static Task<string> TurnAsync(string path, int a, int b, int c, int d) =>
        ChangeAsync(path, "tkhd", body =>
            [.. body[..40], .. Box.Fields([.. new[] { a, b, 0, c, d }.Select(each => (uint)(each << 16))]), .. body[60..]]
        );
}
