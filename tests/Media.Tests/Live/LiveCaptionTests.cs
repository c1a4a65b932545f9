using System.Net;
using Lifecycle.Contracts.Captions;
using VideoPlatform.Media;
using VideoPlatform.Media.Captions;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Flv;

namespace Media.Tests.Live;

/// <summary>Follows CEA-608 from a broadcaster's tags to what ffmpeg finds in the renditions and in the recording.</summary>
public sealed class LiveCaptionTests
{
    private static readonly LiveBudget _budget = new("ultrafast", null);

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData(60, true, true, Traits = ["Ffmpeg", "Sample"])]
    [InlineData(25, true, false, Traits = ["Category", "Long"])]
    [InlineData(60, false, false)]
    [InlineData(15, false, true, Traits = ["Category", "Long"])]
    public async Task Every_rendition_has_all_captions_at_any_frame_rate(int rate, bool passesThrough, bool isLow)
    {
        var input = await FeedAsync(await TagsAsync(rate));
        Assert.True(await input.Guard.TryPassAsync(Ct));
        var (plan, sets) = await EncodingTests.EncodeAsync(input, probed =>
            passesThrough
                ? LiveLadder.PassedThrough(probed with { IsLowLatency = isLow }, input.Kbps, _budget)
                : LiveLadder.Encoded(probed with { IsLowLatency = isLow, Rate = new(25, 1) }, _budget)
        );

        for (var track = 0; track < plan.Renditions.Count; track++)
        {
            var channels = await ReadAsync(sets, track);
            AssertCues(channels[0], (0.53, CaptionedPush.First), (2.53, CaptionedPush.Second));
            AssertCues(channels[2], (1 + (3.0 / rate), CaptionedPush.Lines[0]), (3 + (3.0 / rate), CaptionedPush.Lines[1]));
        }
    }

    /// <summary>It begins with half a second of audio before its first key frame.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_worker_that_takes_over_keeps_captions_in_time()
    {
        var input = await FeedAsync((await TagsAsync(25)).Where(tag => tag.Body[1] == 0 || tag.Milliseconds > 1000));
        var (_, sets) = await EncodingTests.EncodeAsync(input);
        AssertCues((await ReadAsync(sets, 0))[0], (1.1, CaptionedPush.Second));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_frame_that_is_held_does_not_repeat_captions()
    {
        var (_, sets) = await EncodingTests.EncodeAsync(await FeedAsync((await TagsAsync(25)).Concat(await AudioAsync(1))));
        Assert.Equal(CaptionedPush.Lines, (await ReadAsync(sets, 0))[2].Select(cue => cue.Text));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    [Trait("Ffmpeg", "Sample")]
    public async Task A_recording_has_captions_that_few_frames_carry_and_that_begin_after_a_pause_of_the_video()
    {
        var plain = await FlvFiles.ReadAsync(await CaptionedPush.PlainAsync(25));
        var captioned = await FlvFiles.ReadAsync(await CaptionedPush.MakeAsync(25, hasLines: false));
        using PushRemuxer remuxer = new(Path.Combine(Sources.NewFolder("recording"), "part"));
        remuxer.Add([.. plain.Concat(await AudioAsync(3)).Concat(captioned.Later(16_000)).SelectMany(tag => tag.ToBytes())]);
        var path = Assert.Single(remuxer.Complete()).Path;

        Assert.DoesNotContain("N/A", await Tool.ProbeAsync(path, "v", "packet=pts"));
        var channels = await ReadAsync(path, (await Pipeline.PlanAsync(path, Pipeline.Quick)).Source.Subtitles!);
        AssertCues(channels[0], (16.53, CaptionedPush.First), (18.53, CaptionedPush.Second));
    }

    private static void AssertCues(IReadOnlyList<Cue> cues, params (double Seconds, string Text)[] expected)
    {
        Assert.Equal(expected.Select(each => each.Text), cues.Select(cue => WebUtility.HtmlDecode(cue.Text)));
        Assert.All(cues, (cue, i) => Assert.Equal(expected[i].Seconds, cue.Start / 1000.0, 0.06));
    }

    private static async Task<List<FlvTag>> TagsAsync(int rate) => await FlvFiles.ReadAsync(await CaptionedPush.MakeAsync(rate));

    /// <summary>Continues a clip without video, for a multiple of its length.</summary>
    private static async Task<IEnumerable<FlvTag>> AudioAsync(int times)
    {
        var audio = (await TagsAsync(25)).FindAll(tag => tag is { Type: FlvTag.Sound, Body: [_, 1, ..], Milliseconds: > 80 and < 4050 });
        return Enumerable.Range(1, times).SelectMany(i => audio.Later(4000 * i));
    }

    private static ValueTask<EncoderQueue> FeedAsync(IEnumerable<FlvTag> tags)
    {
        GenerationQueue generations = new(TimeProvider.System);
        InputFeed feed = new("rtmp://a/b", generations);
        feed.Add([.. FlvFiles.Header, .. tags.SelectMany(tag => tag.ToBytes())]);
        feed.Complete();
        return generations.ReadAllAsync(Ct).SingleAsync(Ct);
    }

    private static async Task<IReadOnlyList<IReadOnlyList<Cue>>> ReadAsync(List<IReadOnlyList<CutSegment>> sets, int track)
    {
        var origin = (EncodingTests.Behind / 1000.0) + sets[0][0].StartSeconds;
        EmbeddedSubtitles subtitles = new("mov", origin, [new(null, EmbeddedTrack.Cea608, "und", null)]) { VideoStream = 0 };
        return await ReadAsync(await EncodingTests.JoinAsync(sets, track), subtitles);
    }

    private static Task<IReadOnlyList<IReadOnlyList<Cue>>> ReadAsync(string path, EmbeddedSubtitles subtitles)
    {
        CaptionDecoder decoder = new(Pipeline.Ffmpeg, Pipeline.Quick, FfmpegRunner.CreateWorkDir(Sources.NewFolder("captions")));
        return decoder.ReadAsync(path, subtitles, Assert.Single(subtitles.Tracks), TimeSpan.Zero, Ct);
    }
}
