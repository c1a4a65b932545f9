using System.Diagnostics;
using System.Text;
using Lifecycle.Contracts.Tasks;
using Microsoft.Extensions.Logging.Abstractions;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;

namespace Media.Tests;

/// <summary>Tests, with the ffmpeg on the PATH, what differs between its versions and builds.</summary>
[Trait("Ffmpeg", "Sample")]
public sealed class FfmpegVersionTests
{
    private const string Frames = "-f lavfi -i testsrc2=s=64x64:d=0.2";

    [Fact]
    public async Task The_build_is_described_as_its_own_lists_describe_it()
    {
        var build = await FfmpegBuild.ReadAsync(Pipeline.Ffmpeg, Sources.NewFolder("build"), Ct);
        Assert.StartsWith($"ffmpeg version {build.Version} ", (await Tool.RunAsync("ffmpeg", "-version")).Output, StringComparison.Ordinal);
        Assert.Equal(await Tool.HasSrtAsync(), build.HasSrt);
        Assert.Contains("libx264", build.VideoEncoders);
        Assert.DoesNotContain("aac", build.VideoEncoders);
        Assert.Contains("aac", build.AudioEncoders);
    }

    [Theory]
    [InlineData("--enable-gnutls\n  libavformat    59. 27.100", true)]
    [InlineData("--enable-openssl\n  libavformat    61.  7.100", false)]
    [InlineData("--enable-openssl\n  libavformat    63.  1.100", true)]
    [InlineData("--enable-openssl", false)]
    public void RTMPS_is_pulled_only_by_builds_that_check_the_host(string banner, bool isPulled) =>
        Assert.Equal(isPulled, new FfmpegBuild(banner, []).RefusalOf("RTMPS://example.com/live/key") is null);

    [Theory]
    [InlineData($"{Frames} -c:v ffv1 -f matroska /dev/full", FailureCategory.Storage, "disk is full")]
    [InlineData($"{Frames} -c:v absent -f null -", FailureCategory.Resources, "lacks")]
    [InlineData($"{Frames} -vf absent -f null -", FailureCategory.Resources, "lacks")]
    [InlineData($"{Frames} -absent 1 -f null -", FailureCategory.Resources, "lacks")]
    [InlineData("-i /dev/null -f null -", FailureCategory.Media, "no known media format")]
    [InlineData("-f mov -i /dev/null -f null -", FailureCategory.Media, "no index")]
    [InlineData("-i UNKNOWN -map 0:v -f null -", FailureCategory.Media, "codec that is not supported")]
    public async Task A_real_failure_is_classified(string arguments, FailureCategory category, string message)
    {
        var unknown = await UnknownCodecAsync();
        var command = FfmpegCommand.Of(
            Pipeline.Quick,
            [.. FfmpegArguments.Quiet, .. arguments.Split(' ').Select(word => word == "UNKNOWN" ? unknown : word)],
            Sources.NewFolder("failure"),
            unknown
        );
        // Outside the sandbox, which has no /dev/full.
        using var process = Process.Start(
            new ProcessStartInfo("ffmpeg", command.Arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;

        var thrown = await Assert.ThrowsAsync<MediaFailureException>(() =>
            new FfmpegProcess(process, command, TimeProvider.System).RunAsync(Ct)
        );

        Assert.True(thrown.Failure.Category == category && thrown.Message.Contains(message, StringComparison.Ordinal), $"{thrown.Failure}");
    }

    [Fact]
    public void Reports_with_the_same_figures_are_no_progress()
    {
        FfmpegProgress progress = new("frame", 10, 0, null);
        string[] report = ["frame=5", "total_size=100", "out_time_us=200000"];
        Assert.All(report, line => Assert.True(progress.Accept(line)));
        Assert.All([.. report, "speed=0.1x"], line => Assert.False(progress.Accept(line)));
        Assert.True(progress.Accept("frame=6"));
    }

    [Fact]
    public async Task Video_in_an_unknown_codec_is_refused_although_its_audio_plays()
    {
        var refusal = await Assert.ThrowsAsync<MediaUnusableException>(async () =>
            await Pipeline.PlanAsync(await UnknownCodecAsync(), Pipeline.Quick)
        );
        Assert.Contains("video cannot be decoded", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Video_whose_frames_ffprobe_does_not_list_is_refused()
    {
        var source = await Sources.ClipAsync(
            "short-huffyuv",
            "mkv",
            Sources.Picture("25", 0.4),
            Sources.Sine(0.4),
            "-c:v ffvhuff -c:a libopus"
        );
        Assert.Equal(10, (await Pipeline.PlanAsync(source, Pipeline.Quick)).Video?.Frames);

        var silent = await Sources.WrapAsync("ffprobe", "case $* in *best_effort_timestamp*) exit 0; esac");
        using FfmpegRunner ffmpeg = new(TimeProvider.System, new("ffmpeg", silent), NullLogger<FfmpegRunner>.Instance);
        var refusal = await Assert.ThrowsAsync<MediaUnusableException>(() =>
            new MediaPlanner(ffmpeg).PlanAsync(new(source), Sources.NewFolder("plan"), Pipeline.Quick, null, Ct)
        );
        Assert.Contains("video cannot be decoded", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_song_with_a_cover_image_is_audio()
    {
        var song = await Sources.ClipAsync("cover", "mp3", Sources.Picture("1", 1), Sources.Sine(3), "-map 0 -map 1 -c:v png");
        var plan = await Pipeline.PlanAsync(song, Pipeline.Quick);
        Assert.Equal((null, 1), (plan.Video, plan.Audio.Count));
    }

    /// <summary>Workers with different versions can share a video only as long as this holds.</summary>
    [Fact]
    public async Task The_initialization_segment_is_the_one_that_ffmpeg_5_1_writes() =>
        Assert.Equal(
            "06966e973ab7b07719ac2fcc688b485ce5a0c2450c27278b092338a0af5c2c4b",
            (await Pipeline.OfAsync("29.97")).Catalogue.Video[0].Init.Sha256
        );

    [Fact]
    public async Task A_plan_of_an_earlier_release_keeps_the_initialization_segment_of_its_finished_chunks()
    {
        var (source, plan) = (await Sources.GetAsync("29.97"), (await Pipeline.OfAsync("29.97")).Plan);
        plan = plan with { Video = plan.Video! with { Delay = null, RepeatTicks = null } };
        var chunk = await new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, 2, new(source), Sources.NewFolder("chunk"), null, Ct);
        Assert.Equal("0de3709fa8776e457f2ac5876d7c602f155b837ed62e2981350461b7ec42970e", chunk.Renditions[0].Init.Sha256);
    }

    [Fact]
    public async Task Chunks_with_different_codec_parameters_are_not_joined()
    {
        var source = await Sources.GetAsync("one-frame");
        var one = (await Pipeline.EncodeAsync(source, Pipeline.Quick)).Chunks;
        var other = (await Pipeline.EncodeAsync(source, Pipeline.Quick with { Preset = "ultrafast" })).Chunks;
        Assert.True(Conformance.SameInit([.. one, .. one]).Passed);
        Assert.False(Conformance.SameInit([.. one, .. other]).Passed);
    }

    private static async Task<string> UnknownCodecAsync()
    {
        var known = await Sources.ClipAsync("known", "mkv", Sources.Picture("25", 0.2), Sources.Sine(1), "-c:v libx264 -c:a aac");
        var content = Encoding
            .Latin1.GetString(await File.ReadAllBytesAsync(known, Ct))
            .Replace("ISO/AVC", "ISO/XYZ", StringComparison.Ordinal);
        return await Sources.WriteAsync(Encoding.Latin1.GetBytes(content), "mkv");
    }
}
