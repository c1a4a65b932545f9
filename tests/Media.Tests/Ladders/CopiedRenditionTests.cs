using System.Text;
using Media.Tests.Kinds;
using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;

namespace Media.Tests.Ladders;

/// <summary>Tests when a source becomes the top rendition as it is, and what viewers get then.</summary>
public sealed class CopiedRenditionTests
{
    private const string Secret = "at-home";
    private const string Encode = "-c:v libx264 -preset veryfast -pix_fmt yuv420p -g 6 -sc_threshold 0 -b_strategy 0";

    /// <summary>The clip has two segments of two GOPs, each in a chunk.</summary>
    private static readonly MediaSettings _settings = new MediaSettings
    {
        SegmentSeconds = 1.15,
        Ladder = [new(144, 600), new(48, 150)],
    }.ForStreaming();

    [Theory]
    [InlineData("mp4", "")]
    [InlineData("mkv", "-profile:v main", Traits = ["Category", "Long"])]
    [InlineData("ts", "-profile:v baseline", Traits = ["Category", "Long"])]
    [InlineData("mp4", "-x264-params repeat-headers=1 -output_ts_offset 100", Traits = ["Category", "Long"])]
    public async Task A_copy_has_the_frames_of_the_source_and_none_of_its_metadata(string extension, string options)
    {
        var source = await ClipAsync(
            $"{options} -bsf:v h264_metadata=sei_user_data=086f3693-b7b3-4f2c-9653-21492feee5b8+{Secret} -metadata title={Secret} "
                + $"-metadata:s:v handler_name={Secret} -metadata:s:v encoder={Secret}",
            extension
        );
        var video = await Pipeline.RunAsync(source, _settings);
        video.AssertPassed();
        Assert.Contains(SourceAccount.TopRendition(null), video.Report.Source!);
        await HlsChecks.CheckAsync(source, await HlsVideo.OpenAsync(new(video.Master)), isCopied: true);

        var top = video.Catalogue.Video[0];
        Assert.Equal([12, 12], top.Segments.Select(segment => segment.Samples));
        var copy = await Clips.JoinAsync([top.Init.Key, .. top.Segments.Select(segment => segment.Object.Key)]);
        Assert.Equal(await HashAsync(source), await HashAsync(copy));
        Assert.Equal(["smpte170m"], await Tool.ProbeAsync(copy, "v", "stream=color_space"));
        Assert.Contains(Secret, await File.ReadAllTextAsync(source, Encoding.Latin1, Ct), StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, await File.ReadAllTextAsync(copy, Encoding.Latin1, Ct), StringComparison.Ordinal);

        static Task<string> HashAsync(string path) =>
            Tool.CheckedAsync("ffmpeg", ["-i", path, .. "-v error -fps_mode passthrough -f md5 -".Split(' ')]);
    }

    [Fact]
    public async Task A_rendition_has_the_same_bytes_whatever_the_encoders_memory_held()
    {
        var source = await Clips.MakeAsync("mp4", Encode, Sources.Picture("25", 1, size: "428x240"));
        var plan = await Pipeline.PlanAsync(source, new MediaSettings().ForStreaming(namesRungs: true));
        string[] command =
        [
            "ffmpeg",
            "-v",
            "error",
            "-i",
            source,
            .. EncoderProfile.ForFile(plan.Settings).Video(plan.Video!.Renditions[^1], 25, null),
        ];
        HashSet<string> hashes = [];

        foreach (var filler in (int[])[0, 1, 77, 165])
        {
            hashes.Add(await Tool.CheckedAsync("env", [$"MALLOC_PERTURB_={filler}", .. command, "-f", "md5", "-"]));
        }

        Assert.StartsWith("MD5=", Assert.Single(hashes), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Renditions_have_the_same_bytes_alone_as_together_and_the_copy_is_not_published_early()
    {
        var source = await ClipAsync("-vf scale=720:404,setsar=1 -crf 35 -t 0.3");
        var plan = await Pipeline.PlanAsync(source, new MediaSettings { MinIndexedBytes = 0 }.ForStreaming(namesRungs: true));
        var all = await EncodeAsync(plan, 0, source);
        Assert.NotNull(plan.Layout);
        Assert.Equal([("404p", true), ("360p", false), ("240p", false)], all.Renditions.Select(part => (part.Name, part.IsCopied)));
        foreach (var part in all.Renditions)
        {
            var alone = await EncodeAsync(plan with { Chunks = [plan.Chunks[0] with { Renditions = [part.Name] }] }, 0, source);
            Assert.Equal((all with { Renditions = [part] }).Files, alone.Files);
        }

        CatalogueBuilder builder = new(plan, 1, file => new(file.Name, file.Bytes, file.Sha256, file.ContentType));
        Assert.Equal(["360p", "240p"], builder.Early(0, all.Renditions).Part.Video.Select(each => each.Name));
    }

    [Theory]
    [InlineData("-g 100", "too far apart")]
    [InlineData("-x264-params open_gop=1", "open GOPs")]
    [InlineData("-qp 1", "bit rate")]
    [InlineData("-pix_fmt yuv444p", "profile", Traits = ["Category", "Long"])]
    [InlineData("-vf setsar=2", "correction", Traits = ["Category", "Long"])]
    [InlineData("-pix_fmt yuvj420p", "correction", Traits = ["Category", "Long"])]
    [InlineData("-flags +ildct", "correction", Traits = ["Category", "Long"])]
    [InlineData("-s 320x180", "highest rung", Traits = ["Category", "Long"])]
    [InlineData("-s 64x36", "early playback", Traits = ["Category", "Long"])]
    public async Task A_source_that_breaks_a_rule_is_encoded(string options, string reason) =>
        AssertRefused(await Pipeline.PlanAsync(await ClipAsync(options), _settings with { Ladder = [new(72, 150), new(48, 100)] }), reason);

    [Fact]
    public async Task Frames_that_a_trim_or_an_edit_list_hides_are_not_copied()
    {
        var source = await ClipAsync("");
        AssertRefused(await Pipeline.PlanAsync(source, _settings with { Range = new(0.3, null) }), "trimmed off");
        var edited = await Sources.MakeAsync("edited", "mp4", ["-ss", "0.3", "-i", source, "-c", "copy"]);
        AssertRefused(await Pipeline.PlanAsync(edited, _settings), "trimmed off");
    }

    [Fact]
    public async Task Pixels_that_the_source_crops_off_are_not_copied()
    {
        var video = await Pipeline.RunAsync(await ClipAsync("-t 0.5 -x264-params crop-rect=0,0,32,0"), _settings);
        video.AssertPassed();
        Assert.True(video.Plan.CopiesTop);
        Assert.Contains(video.Report.Source!, entry => entry.Detail.Contains("the copy failed", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_chunk_with_a_damaged_frame_is_encoded()
    {
        var source = await Sources.DamageAsync(await ClipAsync(""), packet: 19);
        var plan = await Pipeline.PlanAsync(await ClipAsync(""), _settings); // in a longer file, the planner's samples miss the damage
        var (tried, encoded) = (await EncodeAsync(plan, 1, source), await EncodeAsync(plan.WithoutCopy(), 1, source));
        Assert.True(plan.CopiesTop);
        Assert.Equal(encoded.Files, tried.Files);
    }

    [Fact]
    public async Task A_long_first_GOP_does_not_delay_the_opening()
    {
        var source = await ClipAsync("-g 8 -s 640x360 -crf 45");
        var settings = _settings with { SegmentSeconds = 0.45, OpeningSegments = 8, DropsRungs = false };
        var plan = await Pipeline.PlanAsync(source, settings with { Ladder = [new(360, 850), new(320, 700), new(120, 200)] });
        Assert.True(plan.CopiesTop);
        Assert.Equal(["120p"], plan.Chunks[0].Renditions);
        Assert.Equal((2, null), (plan.Chunks[0].DecoderThreads, plan.Chunks[0].SecondHalf));
        Assert.True((await Pipeline.PlanAsync(source, settings with { Ladder = [new(360, 850), new(350, 800)] })).CopiesTop);
    }

    private static void AssertRefused(MediaPlan plan, string reason)
    {
        Assert.Contains(reason, plan.Account!.Entries.Single(entry => entry.Subject == "top rendition").Detail, StringComparison.Ordinal);
        Assert.False(plan.CopiesTop);
    }

    private static Task<string> ClipAsync(string options, string extension = "mp4") =>
        Clips.MakeAsync(extension, $"{Encode} {options}", Sources.Picture("10", 2.4, size: "128x72"));

    private static Task<ChunkResult> EncodeAsync(MediaPlan plan, int chunk, string source) =>
        new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, chunk, new(source), Sources.NewFolder("copy"), null, Ct);
}
