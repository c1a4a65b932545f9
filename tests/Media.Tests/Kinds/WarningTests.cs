using System.Text.Json;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class WarningTests
{
    [Theory]
    [InlineData("mkv", "srt")]
    [InlineData("mp4", "mov_text", Traits = ["Category", "Long"])]
    public async Task Each_stream_is_accounted_for_without_its_texts(string container, string codec)
    {
        var subtitles = await Sources.WriteAsync([.. "1\n00:00:00,000 --> 00:00:03,000\nSecret\n"u8], "srt");
        var chapters = await Sources.WriteAsync([.. ";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/1\nSTART=0\nEND=1\ntitle=Secret\n"u8], "txt");
        var options = $"-map 0 -map 0 -map 1 {H264} -c:s {codec} -metadata:s title=Secret".Split(' ');
        var source = await Sources.MakeAsync("extras", container, [.. Sources.Inputs(Gray), "-i", subtitles, "-i", chapters, .. options]);
        var report = (await PublishAsync(source, "video_left_out")).Report;
        Assert.Equal(
            ["stream 0 converted", "stream 1 left_out", "stream 2 converted"],
            report.Source!.Take(3).Select(each => $"{each.Subject} {each.Outcome}")
        );
        Assert.DoesNotContain("Secret", JsonSerializer.Serialize(report, MediaJson.Default.ConformanceReport));
    }

    [Theory]
    [InlineData("mp4")]
    [InlineData("mkv", Traits = ["Category", "Long"])]
    public async Task Captions_and_a_spherical_projection_are_named(string container)
    {
        const string Caption = "00000106040EB50031474139340341FFFCC849FF80"; // "HI" in an SEI message of ATSC A/53
        var source = await RemuxAsync(await ReplaceAsync(await MakeAsync("h264", H264, Gray), "00000165", $"{Caption}00000165"), "mp4");
        var projection = Box.Write("proj", [.. Box.Write("prhd", new byte[16]), .. Box.Write("equi", new byte[20])]);
        source = await AddAsync(source, "sv3d", [.. Box.Write("svhd", new byte[5]), .. projection]);
        var video = await PublishAsync(container == "mp4" ? source : await RemuxAsync(source, container), "spherical_left_out");
        Assert.Equal("eia_608", Assert.Single(video.Plan.Source.Subtitles!.Tracks).Codec);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(499)]
    [InlineData(500, "aspect_mismatch")]
    public async Task More_aspect_changes_than_a_plan_holds_are_named(int changes, params string[] warnings)
    {
        string[] shapes = [await FrameAsync("4:3"), await FrameAsync("16:9")];
        var source = await JoinAsync([.. Enumerable.Range(0, changes + 1).Select(i => shapes[i % 2])]);
        var video = await Pipeline.RunAsync(await RemuxAsync(source, "ts"), Pipeline.Quick);
        video.AssertPassed();
        Assert.Equal(warnings, video.Report.Warnings!.Select(each => each.Code));

        static Task<string> FrameAsync(string aspect) =>
            MakeAsync("h264", $"{H264} -aspect {aspect} -frames:v 1", "color=gray:s=64x48:r=50");
    }

    [Fact]
    public async Task Padding_does_not_hide_audio_that_stops_decoding()
    {
        const string Damage = "-bsf:a noise=amount=gt(n\\,20)";
        await PublishAsync(await MakeAsync("mp4", $"{H264} -c:a aac {Damage}", Gray, Tones(1, 440)), "source_damaged");
    }

    [Fact]
    public async Task Audio_without_a_decoder_is_named()
    {
        var source = await ReplaceAsync(
            await MakeAsync("mov", $"{H264} -c:a pcm_s16le", Gray, Tones(1, 440)),
            Convert.ToHexString("sowt"u8),
            Convert.ToHexString("mhm1"u8)
        );
        Assert.Contains("mhm1", (await PublishAsync(source, "audio_left_out")).Report.Warnings![0].Message);
    }

    [Theory]
    [InlineData("mov", "-c:a aac", "avc1", "vvc1")]
    [InlineData("mkv", "-c:a aac", "ISO/AVC", "ISO/XYZ")]
    [InlineData("avi", "-an", "H264", "XYZ1")]
    public async Task Video_without_a_decoder_is_refused_by_name(string container, string audio, string known, string unknown)
    {
        var latin = System.Text.Encoding.Latin1;
        var content = await File.ReadAllTextAsync(await MakeAsync(container, $"{H264} {audio}", Gray, Tones(1, 440)), latin, Ct);
        var source = await Sources.WriteAsync(latin.GetBytes(content.Replace(known, unknown)), container);
        Assert.Contains(unknown, (await Assert.ThrowsAsync<MediaUnusableException>(() => PublishAsync(source))).Message);
    }

    [Fact]
    public async Task Output_that_differs_from_its_source_is_never_plain()
    {
        // The aspect is beyond what is applied, and the header's 1000 ms become 4000.
        var source = await MakeAsync("mkv", $"{H264} -vf setsar=20 -c:a pcm_s16le", Gray, Tones(1, 440));
        var video = await PublishAsync(await ReplaceAsync(source, "448988408F40", "44898840AF40"), "duration_mismatch", "aspect_mismatch");

        var track = video.Catalogue.Audio[0];
        var doubled = video.Catalogue with
        {
            Audio = [track with { Segments = [.. track.Segments.Select(each => each with { Samples = 2 * each.Samples })] }],
        };
        Assert.Contains(SourceComparer.Complete(video.Report, video.Plan, doubled).Warnings!, each => each.Code == "audio_length_mismatch");
    }

    [Fact]
    public async Task The_manual_has_every_code()
    {
        var manual = await File.ReadAllTextAsync(Repository.PathOf("docs/media/formats.md"), Ct);
        Assert.All(typeof(WarningCodes).GetFields(), code => Assert.Contains($"| `{code.GetValue(null)}` |", manual));
    }
}
