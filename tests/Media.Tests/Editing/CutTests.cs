using System.Runtime.InteropServices;
using Lifecycle.Contracts.Media;
using Media.Tests.Optimizing;
using VideoPlatform.Media;
using static Media.Tests.Editing.NumberedVideo;

namespace Media.Tests.Editing;

/// <summary>Cuts from the middle of a <see cref="NumberedVideo"/>, by reusing its frames and by encoding its source.</summary>
[Trait("Category", "Thorough")]
public sealed class CutTests
{
    private const int Frame = 1024;

    [Theory]
    [InlineData(0, null, "3.37-4.9,11.95-14.01", Traits = ["Ffmpeg", "Sample"])]
    [InlineData(1.3, 18.2, "6-12,13.1-13.4,13.7-14")]
    [InlineData(0, 20.0, "0-2.5,5.999-6.501,17-20", Traits = ["Category", "Long"])]
    [InlineData(0, null, "2.085-3,6.001-7.999,12.002-19.7", Traits = ["Category", "Long"])]
    [InlineData(5, 15.0, "1-2,4-6,9-9.5,14-17", Traits = ["Category", "Long"])]
    public async Task Exactly_the_frames_between_the_cuts_remain_and_the_audio_follows_without_a_click(
        double start,
        double? end,
        string cuts
    )
    {
        SourceRange range = new(start, end) { Cuts = SourceCut.Parse(cuts) };
        await CheckAsync(await RewriteAsync(await Plain, range), range, maxOffset: Frame / 2);

        var encoded = await Pipeline.RunAsync(await SourceAsync("-preset medium"), Settings with { Range = range, MinIndexedBytes = 0 });
        encoded.AssertPassed();
        Assert.Empty(encoded.Report.Warnings!);
        await CheckAsync(encoded, range, maxOffset: 0);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_cut_video_can_be_cut_again_and_again()
    {
        var (random, video, range) = (RunOrder.NewRandom(), await Plain, SourceRange.Whole);
        for (var round = 1; round <= 3; round++)
        {
            // Each has a place of its own, so that no part becomes too short to measure its audio.
            var cuts = Enumerable.Range(0, 3).Select(i => (6 * i) + (2 * round) - 1 + (random.Next(500) / 1000.0));
            var next = range with
            {
                Cuts = SourceCut.Normalize([.. range.Cuts, .. cuts.Select(at => new SourceCut(at, at + 0.2 + random.NextDouble()))]),
            };
            video = await RewriteAsync(video, range.PartOf(next));
            await CheckAsync(video, range = next, maxOffset: round * Frame / 2);
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_hundred_cuts_do_not_move_the_audio_further_than_one()
    {
        SourceRange range = new(0, null)
        {
            Cuts = SourceCut.Normalize(Enumerable.Range(1, 100).Select(i => new SourceCut(i / 6.0, (i + 0.5) / 6))),
        };
        var settings = Settings with { Ladder = [new(48, 300)] };
        var source = await SourceAsync("-preset medium");
        await CheckAsync(await RewriteAsync(await Pipeline.RunAsync(source, settings), range), range, maxOffset: Frame / 2);
        await CheckAsync(await Pipeline.RunAsync(source, settings with { Range = range }), range, maxOffset: 0);
    }

    /// <summary>Most cuts lie within 3 ms of a frame's start, where times are rounded.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("25")]
    [InlineData("30000/1001")]
    [InlineData(Flashes.Variable)]
    public async Task Random_cuts_leave_no_gap_between_frames_at_any_rate(string rate)
    {
        var (random, source) = (RunOrder.NewRandom(), await Flashes.MakeAsync(rate, size: "160x96"));
        var old = await Pipeline.RunAsync(source, Settings);
        for (var round = 0; round < 3; round++)
        {
            var times = Enumerable.Range(0, 16).Select(_ => (random.Next(1, 70) / 5.0) + (random.Next(-3, 4) / 1000.0)).Order();
            SourceRange range = new(0, null) { Cuts = SourceCut.Normalize(times.Chunk(2).Select(cut => new SourceCut(cut[0], cut[1]))) };
            var encoded = await Pipeline.RunAsync(source, Settings with { Range = range });
            encoded.AssertPassed();
            foreach (var catalogue in new[] { encoded.Catalogue, (await RewriteAsync(old, range)).Catalogue })
            {
                Assert.All(catalogue.Tracks, track => SampleTimes.Read(FilesOf(track)).AssertSeamless());
                Assert.Equal(range.SecondsOf(14), catalogue.DurationSeconds, 0.05);
                Assert.Equal(
                    catalogue.Video[0].Segments.Sum(each => each.Samples),
                    (await NumbersAsync(await JoinAsync(catalogue.Video[0]))).Count
                );
            }
        }
    }

    [Fact]
    public async Task Only_the_frames_that_refer_to_a_cut_one_are_encoded_again()
    {
        var old = await Plain;
        var video = await RewriteAsync(old, new() { Cuts = [new(7.5, 9)] });

        // The source has a key frame every 24 frames, and the cut takes those from 90 until 108.
        var (before, after) = (await HashesAsync(old.Catalogue.Video[0]), await HashesAsync(video.Catalogue.Video[0]));
        Assert.Equal(before[..87], after[..87]);
        Assert.Equal(before[120..], after[102..]);
    }

    [Fact]
    public async Task Nothing_of_a_loud_noise_within_a_cut_is_heard()
    {
        var source = await Kinds.Clips.MakeAsync("flac", "", "aevalsrc='between(t,2.001,2.499)*0.9*sin(2000*PI*t)':s=48000:d=5");
        SourceRange range = new(0, null) { Cuts = [new(2, 2.5)] };
        var whole = await Pipeline.RunAsync(source, Settings);
        Assert.InRange((await HearAsync(whole)).Max(), 0.8, 1.2);
        foreach (var video in new[] { await RewriteAsync(whole, range), await Pipeline.RunAsync(source, Settings with { Range = range }) })
        {
            Assert.InRange((await HearAsync(video)).Max(Math.Abs), 0, 0.001);
            Assert.Equal(4.5, video.Catalogue.DurationSeconds, 0.025);
        }
    }

    /// <summary>The source lacks the frames between 30 and 200, as a recording of a still screen does.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("mkv", "4-6,8-17", 204)]
    [InlineData("ts", "4-15", 200)]
    public async Task A_frame_that_is_held_through_a_cut_stays_on_screen(string container, string cuts, int resumes)
    {
        var source = await SourceAsync("-preset medium -vf select='lte(n,30)+gte(n,200)' -fps_mode passthrough", container: container);
        SourceRange range = new(0, null) { Cuts = SourceCut.Parse(cuts) };
        var video = await Pipeline.RunAsync(source, Settings with { Range = range });
        video.AssertPassed();
        var numbers = await NumbersAsync(await JoinAsync(video.Catalogue.Video[0]));
        Assert.Equal([.. Enumerable.Range(0, 31), .. Enumerable.Range(resumes, 240 - resumes)], numbers.Distinct());
        Assert.Equal(range.SecondsOf(20), video.Catalogue.DurationSeconds, 0.1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_optimised_version_is_cut_and_a_cut_one_is_optimised()
    {
        var (source, settings) = (await SourceAsync("-preset ultrafast -qp 10", SuitsAv1), Clear with { Preset = "ultrafast" });
        SourceRange range = new(0, null) { Cuts = [new(3.3, 7.1), new(13, 15.45)] };
        var whole = await Pipeline.RunAsync(source, settings);
        Optimizer later = new(source, await RewriteAsync(whole, range));
        Published[] videos =
        [
            await RewriteAsync((await new Optimizer(source, whole).RunAsync())!, range),
            (await (later with { Goal = later.Goal with { Settings = later.Goal.Settings with { Range = range } } }).RunAsync())!,
        ];
        foreach (var video in videos)
        {
            Assert.Equal(["96p", "96p-av1"], video.Catalogue.Optimization!.Renditions.Select(each => each.Name));
            await CheckAsync(video, range, maxOffset: Frame / 2);
        }
    }

    private static Task<Published> RewriteAsync(Published old, SourceRange part) => FolderFiles.RewriteAsync(old, part);

    /// <summary>Decodes without the edit list, as some players do, and leaves out the priming.</summary>
    private static async Task<float[]> HearAsync(Published video)
    {
        var audio = video.Catalogue.Audio[0];
        var raw = await Sources.MakeAsync("heard", "raw", ["-ignore_editlist", "1", "-i", await JoinAsync(audio), "-f", "f32le"]);
        return MemoryMarshal.Cast<byte, float>(await File.ReadAllBytesAsync(raw, Ct))[SampleTimes.Read(FilesOf(audio)).Delay..].ToArray();
    }

    /// <param name="maxOffset">How many samples the audio after a join can be early or late.</param>
    private static async Task CheckAsync(Published video, SourceRange range, int maxOffset)
    {
        double[] edges = [range.Start, .. range.Cuts.SelectMany(cut => new[] { cut.Start, cut.End }), 20];
        var parts = edges
            .Chunk(2)
            .Select(edge => (Start: Math.Max(edge[0], range.Start), End: Math.Min(edge[1], range.End ?? 20)))
            .ToList();
        parts.RemoveAll(part => part.Start >= part.End);
        List<int> numbers =
        [
            .. from part in parts
            let first = (int)((part.Start + 0.00201) * 12)
            from number in Enumerable.Range(first, (int)Math.Ceiling((part.End - 0.00201) * 12) - first)
            select number,
        ];
        foreach (var track in video.Catalogue.Tracks.OfType<VideoRendition>())
        {
            Assert.Equal(numbers, await NumbersAsync(await JoinAsync(track)));
        }

        Assert.Subset(numbers.ToHashSet(), (await NumbersAsync(video.Catalogue.Poster!.Key)).ToHashSet());
        Assert.All(video.Catalogue.Tracks, track => SampleTimes.Read(FilesOf(track)).AssertSeamless());
        Assert.Single(video.Catalogue.Tracks.DistinctBy(track => track.Segments.Count));
        Assert.InRange(video.Catalogue.TargetSeconds, 0, 10);
        Assert.Equal(parts.Sum(part => part.End - part.Start), video.Catalogue.DurationSeconds, 0.025 + ((double)maxOffset / Rate));

        var heard = await HearAsync(video);
        var (position, margin) = (0.0, (3 * Frame) + maxOffset);
        foreach (var (start, end) in parts)
        {
            var (first, count) = ((int)Math.Round(position * Rate), (int)((end - start) * Rate) - (2 * margin));
            var offsets = Enumerable.Range(-maxOffset, (2 * maxOffset) + 1);
            Assert.True(count < Frame || offsets.Min(offset => ErrorAt(first, count, start, offset)) < 0.012, $"The audio from {start} s");
            position += end - start;
        }

        // The sweep itself changes by at most 0.026 from one sample to the next.
        Assert.InRange(heard.Zip(heard.Skip(1), (before, after) => Math.Abs(before - after)).SkipLast(2 * Frame).Max(), 0.01, 0.06);

        double ErrorAt(int first, int count, double start, int offset) =>
            Enumerable
                .Range(0, Frame)
                .Select(i => margin + (int)((long)i * count / Frame))
                .Average(at => Math.Abs(heard[first + at] - SweepAt(start + ((at + offset) / (double)Rate))));
    }
}
