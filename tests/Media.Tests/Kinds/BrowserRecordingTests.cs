using System.Text;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

/// <summary>Files as MediaRecorder writes them: in full range, with a key frame at each new size, and alpha only where needed.</summary>
public sealed class BrowserRecordingTests
{
    private const string Vp8 = "-c:v libvpx -auto-alt-ref 0 -deadline realtime -b:v 1M";
    private const string Vp9 = "-c:v libvpx-vp9 -deadline realtime -b:v 1M";
    private const string Avc = $"{H264} -x264-params repeat-headers=1";

    /// <summary>Without cues and without a duration.</summary>
    private const string Streamed = "-f matroska -live 1";

    private const string Indexed = "-f matroska";
    private const string Fragmented = "-f mp4 -movflags frag_keyframe+empty_moov";
    private const string DeclaresAlpha = " -metadata:s:v alpha_mode=1";

    [Theory]
    [InlineData(Vp9, Streamed + DeclaresAlpha, Traits = ["Ffmpeg", "Sample"])]
    [InlineData(Avc, Streamed)]
    [InlineData(Vp8, Streamed + DeclaresAlpha, Traits = ["Category", "Long"])]
    [InlineData(Vp8, Indexed, Traits = ["Category", "Long"])]
    [InlineData(Vp9, Fragmented, Traits = ["Category", "Long"])]
    [InlineData(Avc, Fragmented, Traits = ["Category", "Long"])]
    public async Task A_window_that_changes_its_shape_gets_black_bars_and_its_stills_are_repeated(string codec, string muxer)
    {
        var source = await RecordAsync(codec, muxer, new(96, 54, 5) { StillSeconds = 1 }, new(160, 90, 10), new(60, 90, 10));
        var video = await PublishAsync(source);
        var frames = await Frames.OfAsync(video);

        Assert.Equal((160, 90, 35), (frames.Width, frames.Height, frames.Images.Length));
        AssertSquares(frames);
        Assert.All(frames.At(^1, x: 0.1), level => Assert.InRange(level, 0, 4));
    }

    [Theory]
    [InlineData(Avc, "-f mp4")]
    [InlineData(Vp9, Indexed, Traits = ["Category", "Long"])]
    public async Task A_shape_that_lasts_for_one_frame_between_the_samples_gets_bars_too(string codec, string muxer)
    {
        var source = await RecordAsync(codec, muxer, new(160, 90, 41), new(60, 90, 1), new(160, 90, 38));
        var video = await Pipeline.RunAsync(source, Pipeline.Quick.ForStreaming());
        var frames = await Frames.OfAsync(video);

        video.AssertPassed();
        Assert.Empty(video.Report.Warnings!);
        Assert.Equal(80, frames.Images.Length);
        AssertSquares(frames);
    }

    [Theory]
    [InlineData(Vp8, Streamed, Traits = ["Ffmpeg", "Sample"])]
    [InlineData(Vp8, Indexed, Traits = ["Category", "Long"])]
    [InlineData(Vp9, Streamed, Traits = ["Category", "Long"])]
    public async Task One_transparent_frame_at_a_change_loses_no_later_frame(string codec, string muxer)
    {
        Part cleared = new(72, 90, 1) { IsTransparent = true };
        var video = await PublishAsync(await RecordAsync(codec, muxer + DeclaresAlpha, new(160, 90, 5), cleared, new(72, 90, 9)));
        var frames = await Frames.OfAsync(video);

        Assert.Equal(15, frames.Images.Length);
        AssertSquares(frames);
        Assert.Contains(video.Report.Source!, entry => entry is { Subject: "alpha", Outcome: "left_out" });
    }

    [Theory]
    [InlineData(Vp8, false, Traits = ["Ffmpeg", "Sample"])]
    [InlineData(Vp9, true, Traits = ["Category", "Long"])]
    public async Task A_transparent_canvas_of_an_odd_size_is_shown_on_black(string codec, bool beginsTransparent)
    {
        Part first = new(161, 91, 5) { IsTransparent = beginsTransparent };
        var source = await RecordAsync(codec, Streamed + DeclaresAlpha, first, new(73, 91, 10) { IsTransparent = true });
        var frames = await Frames.OfAsync(await PublishAsync(source));

        Assert.Equal((160, 90, 15), (frames.Width, frames.Height, frames.Images.Length));
        AssertSquares(frames);
        Assert.All([.. frames.At(^1, x: 0.1), .. frames.At(^1, y: 0.1)], level => Assert.InRange(level, 0, 4));
    }

    [Theory]
    [InlineData("Chrome", null, "und", "Audio 1")]
    [InlineData("Chrome", "ger", "de", "Deutsch")]
    [InlineData("Editor", null, "en", "English")]
    public async Task Only_a_browser_does_not_mean_English_when_it_names_no_language(string app, string? named, string tag, string label)
    {
        var source = await MakeAsync("mka", $"-c:a flac -write_crc32 0 -metadata:s:a language={named ?? "fre"}", Tones(1, 440));
        var content = await File.ReadAllBytesAsync(source, Ct);
        Encoding.ASCII.GetBytes(app).CopyTo(content, content.AsSpan().IndexOf("WA"u8) + 3); // WritingApp, and its length
        source = await Sources.WriteAsync(content, "webm");
        source = named is null ? await ReplaceAsync(source, "22B59C83667265", "EC850000000000") : source; // Void in place of Language

        var track = Assert.Single((await Pipeline.PlanAsync(source, Settings)).Audio);
        Assert.Equal((tag, label), (track.Language, track.Label));
    }

    private static void AssertSquares(Frames frames) =>
        Assert.All(Enumerable.Range(0, frames.Images.Length), frame => Assert.Equal(1, frames.WhiteAspect(frame), 0.1));

    /// <summary>Joins parts that show a white square on green, at ten frames a second.</summary>
    private static async Task<string> RecordAsync(string codec, string muxer, params Part[] parts)
    {
        StringBuilder list = new();
        foreach (var part in parts)
        {
            const string Square = "255*lt(abs(X-W/2),H/4)*lt(abs(Y-H/2),H/4)";
            var picture =
                $"color=s=16x16:r=10,scale={part.Width}:{part.Height},setsar=1,format=gbrap,"
                + $"geq=r='{Square}':g=255:b='{Square}':a='{Square}',"
                + $"scale=out_range=pc,format={(part.IsTransparent ? "yuva420p" : "yuv420p")}";
            var path = await MakeAsync("mkv", $"{codec} -color_range pc -frames:v {part.Count}", picture);
            list.Append($"file '{path}'\nduration {(part.Count * 100) + (part.StillSeconds * 1000)}ms\n");
        }

        var script = await Sources.WriteAsync(Encoding.UTF8.GetBytes(list.ToString()), "txt");
        return await Sources.MakeAsync("recording", "bin", ["-f", "concat", "-safe", "0", "-i", script, "-c", "copy", .. muxer.Split(' ')]);
    }

    /// <param name="Count">The number of its frames.</param>
    private sealed record Part(int Width, int Height, int Count)
    {
        public bool IsTransparent { get; init; }

        /// <summary>The time after it without a new frame.</summary>
        public int StillSeconds { get; init; }
    }
}
