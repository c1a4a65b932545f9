using Lifecycle.Contracts.Live;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Flv;
using VideoPlatform.Media.Live.Tracks;

namespace Media.Tests.Live;

/// <summary>Tests passed-through video and the parts of low latency, from a broadcaster's tags to decoded frames.</summary>
public sealed class PassthroughTests
{
    /// <summary>The extra key frames are scene cuts. The first is too early to begin a segment.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("60", true, 0, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("25", false, 0)]
    [InlineData("30", true, LiveBudget.MaxCutbacks)]
    public async Task The_top_rendition_has_the_broadcaster_s_frames_and_the_others_are_cut_with_it(string rate, bool isLow, int cutbacks)
    {
        var source = await LiveSources.PushAsync(
            rate,
            4,
            "-s",
            "280x280",
            "-aspect",
            "1",
            "-bf",
            "3",
            "-g",
            "999",
            "-force_key_frames",
            "0.2,2.2,3"
        );
        var input = Assert.Single(await FeedAsync(await FlvFiles.ReadAsync(source)));
        Assert.True(await input.Guard.TryPassAsync(Ct));
        var (plan, sets) = await EncodingTests.EncodeAsync(input, probed =>
            LiveLadder.PassedThrough(probed with { IsLowLatency = isLow }, input.Kbps, new("ultrafast", null, cutbacks))
        );

        Assert.Null(plan.PassthroughFault);
        Assert.Equal(cutbacks == 0 ? ["280p", "240p"] : ["280p"], plan.Renditions.Select(rendition => rendition.Name));
        Assert.Equal(await HashAsync(source), await HashAsync(await EncodingTests.JoinAsync(sets, 0)));
        var lead = sets[0][0].StartSeconds; // of decoding before presentation
        Assert.Equal(2 / double.Parse(rate), lead, 0.004);
        Assert.Equal(
            [2.2, 3, 4],
            sets.Where(set => set[0].EndsSegment).Select(set => Math.Round(set[0].StartSeconds + set[0].Seconds - lead, 1))
        );
        AssertSeamless(sets);
        Assert.All(sets.SelectMany(set => set), cut => Assert.InRange(cut.Seconds, 0.01, isLow ? LowLatency.PartTargetSeconds : 2.49));
        foreach (var (track, rendition) in plan.Renditions.Index())
        {
            var later = await EncodingTests.JoinAsync([.. sets.SkipWhile(set => set[0].StartSeconds < lead + 2.19)], track);
            var times = (await Tool.ProbeAsync(later, "v", "frame=pts_time")).Select(line => double.Parse(line.TrimEnd(','))).ToList();
            Assert.Equal(Math.Round(1.8 * plan.RateOf(rendition)), times.Count);
            Assert.Equal((EncodingTests.Behind / 1000.0) + lead + 2.2, times[0], 0.002);
        }
    }

    /// <param name="types">The units that key frames begin with: 7 and 8 are the parameter sets, and 9 is a delimiter.</param>
    [Theory]
    [InlineData("7 8", Traits = ["Ffmpeg", "Sample"])]
    [InlineData("9 7 8", Traits = ["Category", "Thorough"])]
    [InlineData("8", Traits = ["Category", "Thorough"])]
    [InlineData("7", Traits = ["Category", "Thorough"])]
    public async Task Key_frames_that_repeat_their_parameters_are_passed_through(string types)
    {
        var source = await LiveSources.PushAsync("25", 3, "-s", "280x280", "-aspect", "1");
        var tags = await FlvFiles.ReadAsync(source);
        var record = tags.First(tag => tag is { Type: FlvTag.Picture, Body: [_, 0, ..] }).Body;
        byte[][] units = [record[13..(13 + record[12])], record[(16 + record[12])..][..record[15 + record[12]]], [0x09, 0xF0]];
        byte[] repeated = [.. types.Split(' ').Select(type => units[int.Parse(type) - 7]).SelectMany(WithLength)];
        tags = tags.ConvertAll(tag =>
            tag is { Type: FlvTag.Picture, Body: [0x17, 1, ..] }
                ? tag with
                {
                    Body = [.. tag.Body[..5], .. repeated, .. tag.Body[5..]],
                }
                : tag
        );

        var input = Assert.Single(await FeedAsync(tags));
        Assert.True(await input.Guard.TryPassAsync(Ct));
        var (_, sets) = await EncodingTests.EncodeAsync(input, probed => LiveLadder.PassedThrough(probed, 500, new("ultrafast", null)));
        Assert.Equal(await HashAsync(source), await HashAsync(await EncodingTests.JoinAsync(sets, 0)));

        static byte[] WithLength(byte[] unit) => [0, 0, 0, (byte)unit.Length, .. unit];
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("10")]
    [InlineData("20")]
    [InlineData("25")]
    [InlineData("60")]
    public async Task Encoded_parts_keep_their_target_and_add_up_to_segments_of_two_seconds(string rate)
    {
        var input = Assert.Single(await FeedAsync(await FlvFiles.ReadAsync(await LiveSources.PushAsync(rate, 5, "-s", "96x54"))));
        var (_, sets) = await EncodingTests.EncodeAsync(input, probed =>
            LiveLadder.Encoded(probed with { IsLowLatency = true }, new("veryfast", null))
        );
        Assert.Equal([0, 2, 4], sets.Where(set => set[0].IsIndependent).Select(set => set[0].StartSeconds));
        AssertPartLengths(sets);
        AssertSeamless(sets);
        Assert.InRange(
            (await Tool.ProbeAsync(await EncodingTests.JoinAsync(sets, 0), "v", "frame=pts")).Count - (5 * int.Parse(rate)),
            -1,
            2
        );
    }

    /// <summary>Such key frame distances come from scene cuts, and the jitter from browsers.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("30", 21, 3, "PTS")]
    [InlineData("30", 41, 0, "PTS")]
    [InlineData("25", 17, 2, "PTS")]
    [InlineData("60", 41, 2, "PTS")]
    [InlineData("12.5", 25, 0, "PTS")]
    [InlineData("15", 34, 0, "PTS")]
    [InlineData("30", 60, 0, "PTS+random(0)*0.012/TB")]
    [InlineData("30", 45, 0, "PTS+floor(N/9)*0.1/TB")]
    public async Task Passed_through_parts_keep_Apple_s_lengths(string rate, int keyFrames, int bFrames, string times)
    {
        var source = await Sources.ClipAsync(
            "uneven-push",
            "flv",
            Sources.Picture(rate, 4, $",settb=1/1000,setpts='{times}',select='lt(t,4)'", "280x280"),
            Sources.Sine(4),
            $"-fps_mode passthrough -enc_time_base:v 1/1000 -c:v libx264 -preset ultrafast -pix_fmt yuv420p"
                + $" -g {keyFrames} -bf {bFrames} -c:a aac"
        );
        var input = Assert.Single(await FeedAsync(await FlvFiles.ReadAsync(source)));
        Assert.True(await input.Guard.TryPassAsync(Ct));
        var (_, sets) = await EncodingTests.EncodeAsync(input, probed =>
            LiveLadder.PassedThrough(probed with { IsLowLatency = true }, input.Kbps, new("ultrafast", null))
        );
        Assert.InRange(sets.Sum(set => set[0].Seconds), 3.6, 4.1);
        AssertPartLengths(sets);
        AssertSeamless(sets);
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("-g", "75", "key frames are more than 2 s apart")]
    [InlineData("-r", "5", "frames were more than 0.15 s apart")]
    [InlineData("-x264-params", "open_gop=1:bframes=3", "not IDR frames")]
    [InlineData("-pix_fmt", "yuv422p", "8-bit 4:2:0")]
    [InlineData("-aspect", "2", "square pixels")]
    public async Task Video_that_breaks_a_rule_is_encoded_from_the_start_and_the_owner_reads_why(string option, string value, string why)
    {
        var tags = await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 4, "-s", "280x280", "-aspect", "1", option, value));
        var input = Assert.Single(await FeedAsync(tags));
        var folder = FfmpegRunner.CreateWorkDir(Sources.NewFolder("live"));
        var probed = LivePlan.Of(await new InputProbe(Pipeline.Ffmpeg, TimeProvider.System).ProbeAsync(input, folder, Ct));

        Assert.Contains(why, Assert.Single(await ProblemsAsync(probed)).Message, StringComparison.Ordinal);
        Assert.Empty(await ProblemsAsync(probed with { AllowsPassthrough = false }));

        async Task<IReadOnlyList<InputProblem>> ProblemsAsync(LivePlan each)
        {
            var plan = await Passthrough.PlanAsync(each, input, new("ultrafast", null), Ct);
            Assert.False(plan.PassesThrough);
            return new InputHealth().Report(plan, null, default).Problems;
        }
    }

    [Theory]
    [InlineData(true, 2280)]
    [InlineData(false, 2320)]
    [InlineData(true, 360, 2360)]
    [InlineData(false, 360, 2440)]
    [InlineData(true, 400, 2680)]
    public void A_key_frame_can_be_late_while_its_segment_rounds_to_two_seconds(bool isAdmitted, params int[] keyMilliseconds)
    {
        PassthroughGuard guard = new();
        for (var at = 0; at <= keyMilliseconds[^1]; at += 40)
        {
            guard.Admits(new(IsPicture: true, at * 90, at * 90, at == 0 || keyMilliseconds.Contains(at), IsAgain: false, [0, 0, 1, 5]));
        }

        Assert.Equal(isAdmitted, guard.Fault is null);
    }

    [Fact]
    public async Task After_lost_frames_the_next_key_frame_begins_an_encoded_generation_and_the_recording_is_the_same()
    {
        var tags = await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 5, "-s", "96x54"));
        tags.RemoveAll(tag => tag is { Type: FlvTag.Picture, Milliseconds: > 2500 and < 3000 });
        byte[] bytes = [.. FlvFiles.Header, .. tags.SelectMany(tag => tag.ToBytes())];
        GenerationQueue generations = new(TimeProvider.System);
        InputFeed feed = new("rtmp://a/b", generations);
        var recorded = feed.Add(bytes.AsSpan(0, bytes.Length * 2 / 5));
        var passed = await generations.ReadAllAsync(Ct).FirstAsync(Ct);
        Assert.True(await passed.Guard.TryPassAsync(Ct));

        recorded = [.. recorded, .. feed.Add(bytes.AsSpan(bytes.Length * 2 / 5))];
        feed.Complete();
        var encoded = await generations.ReadAllAsync(Ct).SingleAsync(Ct);
        Assert.False(await encoded.Guard.TryPassAsync(Ct));
        Assert.Contains("0.15 s apart", encoded.Guard.Fault, StringComparison.Ordinal);
        Assert.Equal((2.5, 2), (Math.Round(passed.Seconds, 1), Math.Round(encoded.Seconds, 1)));
        Assert.Equal(new InputFeed("rtmp://a/b", new(TimeProvider.System)).Add(bytes), recorded);
    }

    [Theory]
    [InlineData(20, 0, "1080p")]
    [InlineData(40, 0, "1080p 240p")]
    [InlineData(80, 0, "1080p 480p 240p")]
    [InlineData(120, 0, "1080p 720p 480p 240p")]
    [InlineData(120, 1, "1080p 240p")]
    [InlineData(120, 2, "1080p")]
    public void Below_1080p60_are_the_rungs_that_the_slots_can_encode(int megapixels, int cutbacks, string ladder)
    {
        var plan = LiveLadder.PassedThrough(
            LivePlan.Of(EncodingTests.Input(1920, 1080, 60)),
            6000,
            new("veryfast", megapixels * 1_000_000L, cutbacks)
        );
        Assert.Equal(
            (ladder, 60),
            (string.Join(' ', plan.Renditions.Select(rendition => rendition.Name)), plan.RateOf(plan.Renditions[0]))
        );
    }

    [Fact]
    public void Rungs_go_when_the_backlog_grows_and_return_after_ever_longer_calm()
    {
        LoadShedding shedding = new(isLowLatency: false);
        shedding.Begin();
        Assert.All([2, 30, 25, 12, 3, 7], backlog =>
            Assert.Equal(LoadVerdict.Continue, shedding.Check(backlog, hasOutput: true, couldPass: false))
        );
        Assert.Equal((LoadVerdict.Abandon, 1), (shedding.Check(11, hasOutput: true, couldPass: false), shedding.Cutbacks));
        Assert.Equal((28, 2), (SecondsUntil(LoadVerdict.Abandon, 20, hasOutput: false), shedding.Cutbacks));
        Assert.Equal((60, 1), (SecondsUntil(LoadVerdict.Improve, 2, hasOutput: true), shedding.Cutbacks));
        Assert.Equal((120, 0), (SecondsUntil(LoadVerdict.Improve, 2, hasOutput: true), shedding.Cutbacks));

        int SecondsUntil(LoadVerdict verdict, double backlog, bool hasOutput)
        {
            shedding.Begin();
            return LoadShedding.Interval.Seconds
                * Enumerable.Range(1, 100).First(_ => shedding.Check(backlog, hasOutput, couldPass: false) == verdict);
        }
    }

    private static Task<string> HashAsync(string path) =>
        Tool.CheckedAsync("ffmpeg", ["-i", path, .. "-v error -an -fps_mode passthrough -enc_time_base 1/90000 -f md5 -".Split(' ')]);

    private static void AssertPartLengths(List<IReadOnlyList<CutSegment>> sets) =>
        Assert.All(sets.SelectMany(set => set), cut =>
            Assert.InRange(cut.Seconds / LowLatency.PartTargetSeconds, cut.EndsSegment || cut.IsIndependent ? 0 : 0.85, 1)
        );

    private static void AssertSeamless(List<IReadOnlyList<CutSegment>> sets)
    {
        foreach (var (track, first) in sets[0].Index())
        {
            SampleTimes.Read([first.Init.Content.ToArray(), .. sets.Select(set => set[track].Content.ToArray())]).AssertSeamless();
        }
    }

    private static ValueTask<List<EncoderQueue>> FeedAsync(List<FlvTag> tags)
    {
        GenerationQueue generations = new(TimeProvider.System);
        InputFeed feed = new("rtmp://a/b", generations);
        feed.Add([.. FlvFiles.Header, .. tags.SelectMany(tag => tag.ToBytes())]);
        feed.Complete();
        return generations.ReadAllAsync(Ct).ToListAsync(Ct);
    }
}
