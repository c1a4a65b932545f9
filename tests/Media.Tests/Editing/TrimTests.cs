using Media.Tests.Kinds;
using VideoPlatform.Media;
using VideoPlatform.Media.Posters;

namespace Media.Tests.Editing;

/// <summary>Trims sources whose frames show their numbers as shades of gray, and whose tone begins at 3 s.</summary>
public sealed class TrimTests
{
    private const string Numbered = "color=s=64x48:r=10:d=5,geq=lum=20+4*N:cb=128:cr=128";
    private const string Tone = "aevalsrc='0.5*gte(t,3)*sin(2000*PI*t)':s=48000:d=5";

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp4", "-video_track_timescale 10", 2.37, 3.71, 23, 37)]
    [InlineData("mp4", "", 0, 3.5, 0, 34, Traits = ["Category", "Long"])]
    [InlineData("mp4", "", 2.1, null, 21, 49, Traits = ["Category", "Long"])]
    [InlineData("mkv", "-output_ts_offset 7", 2.499, 3.301, 25, 32, Traits = ["Category", "Long"])]
    [InlineData("ts", "-c:a aac", 2.45, 3.45, 24, 34, Traits = ["Category", "Long"])]
    public async Task Exactly_the_frames_of_the_range_remain_and_the_audio_is_in_sync(
        string container,
        string options,
        double start,
        double? end,
        int first,
        int last
    )
    {
        var source = await Clips.MakeAsync(container, $"-c:v libx264 -qp 5 -g 20 -sc_threshold 0 -c:a aac {options}", Numbered, Tone);
        var video = await TrimAsync(source, start, end);
        Assert.Equal(Enumerable.Range(first, last - first + 1), NumbersOf(await Frames.OfAsync(video)));
        Assert.Equal(3 - start, OnsetOf(await Heard.OfAsync(video)), 0.003);
        Assert.Equal((end ?? 5) - start, video.Catalogue.DurationSeconds, 0.03);

        var track = video.Catalogue.Video[0];
        byte[] segment =
        [
            .. await File.ReadAllBytesAsync(track.Init.Key, Ct),
            .. await File.ReadAllBytesAsync(track.Segments[0].Object.Key, Ct),
        ];
        var poster = await new PosterEncoder(Pipeline.Ffmpeg).FromFrameAsync(segment, ((first + 5.5) / 10) - start, Ct);
        Assert.Equal([first + 5], NumbersOf(await Frames.OfAsync(await Sources.WriteAsync(poster, "jpg"))));
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("-live 1")]
    [InlineData("")]
    public async Task A_recording_ends_at_the_longest_duration_at_which_another_file_is_refused(string options)
    {
        var source = await Clips.MakeAsync("mkv", $"-c:v libx264 -qp 5 -g 20 -c:a aac {options}".Trim(), Numbered, Tone);
        var settings = Clips.Settings with { MaxDurationSeconds = 3.95, Crf = 5 };
        await Assert.ThrowsAsync<MediaUnusableException>(() => Pipeline.PlanAsync(source, settings));

        var video = await Pipeline.RunAsync(source, settings with { EndsAtMaxDuration = true });

        Assert.Equal(Enumerable.Range(0, 40), NumbersOf(await Frames.OfAsync(video)));
        Assert.Equal(3.95, video.Catalogue.DurationSeconds, 0.03);
    }

    /// <param name="shown">Selects the source's frames.</param>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("lt(n,4)+gt(n,44)", 3)]
    [InlineData("lt(n,8)", 7)]
    [InlineData("gt(n,44)", 45)]
    public async Task A_range_without_a_frame_of_its_own_shows_what_is_on_screen(string shown, int number)
    {
        var source = await Clips.MakeAsync(
            "mkv",
            $"{Clips.H264} -g 1 -vf select='{shown}' -fps_mode passthrough -c:a flac",
            Numbered,
            Tone
        );
        var video = await TrimAsync(source, 2.5, 4);
        Assert.Equal([number], NumbersOf(await Frames.OfAsync(video)).Distinct());
        Assert.Equal(0.5, OnsetOf(await Heard.OfAsync(video)), 0.003);
    }

    [Fact]
    public async Task Audio_alone_is_trimmed()
    {
        var heard = await Heard.OfAsync(await TrimAsync(await Clips.MakeAsync("flac", "", Tone), 2.75, 3.5));
        Assert.Equal(0.25, OnsetOf(heard), 0.003);
        Assert.Equal(0.75, heard.Seconds, 0.03);
    }

    private static async Task<Published> TrimAsync(string source, double start, double? end)
    {
        MediaSettings settings = Clips.Settings with { Range = new(start, end), Crf = 5, MinIndexedBytes = 0 };
        var video = await Pipeline.RunAsync(source, settings);
        video.AssertPassed();
        Assert.Empty(video.Report.Warnings!);
        return video;
    }

    private static IEnumerable<int> NumbersOf(Frames frames) =>
        frames.Images.Select(image => (int)Math.Round((image[1] * 219 / 255.0 / 4) - 1));

    private static double OnsetOf(Heard heard) =>
        heard.Seconds * Array.FindIndex(heard.Samples, sample => sample > 0.2) / heard.Samples.Length;
}
