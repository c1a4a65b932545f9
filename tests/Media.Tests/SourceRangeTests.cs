using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;
using static Media.Tests.PartialSourceTests;

namespace Media.Tests;

/// <summary>Tests that a task on another machine fetches only its own part of an MP4, and never takes a hole for media.</summary>
public sealed class SourceRangeTests
{
    private const int Middle = 5;
    private const string Hevc = "-c:v libx265 -preset ultrafast -x265-params log-level=error:keyint=37:lossless=1";

    private long _fetched;

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("-i SOURCE -c copy")]
    [InlineData("-ss 3.2 -i SOURCE -c copy -movflags +faststart")]
    [InlineData("-i SOURCE -c copy -use_editlist 0")]
    [InlineData("-i SOURCE -c copy -movflags +negative_cts_offsets")]
    [InlineData("-i SOURCE -an -vf select=mod(n\\,7) -fps_mode vfr -c:v libx264 -preset superfast -crf 1 -g 43")]
    [InlineData($"-i SOURCE -an {Hevc}", Traits = ["Category", "Long"])]
    public async Task A_chunk_has_the_same_bytes_from_its_own_range(string arguments)
    {
        var path = await MakeAsync(arguments);
        var (plan, source) = (await PlanAsync(path), await RemoteAsync(path, Count));
        Assert.Equal((await EncodeAsync(plan, new(path))).Files, (await EncodeAsync(plan, source)).Files);
        Assert.InRange(_fetched, 1, source.Bytes * 2 / 5);
    }

    [Theory]
    [InlineData("-i SOURCE -c copy")]
    [InlineData($"-i SOURCE -an {Hevc}", Traits = ["Category", "Long"])]
    public async Task A_chunk_whose_range_begins_too_late_is_repeated_with_the_whole_source(string arguments)
    {
        var path = await MakeAsync(arguments);
        var (plan, source) = (await PlanAsync(path), await RemoteAsync(path));
        var late = plan.Layout! with { Chunks = [.. plan.Layout.Chunks!.Select(range => range with { Start = range.Start + 66_000 })] };
        Assert.Equal((await EncodeAsync(plan, new(path))).Files, (await EncodeAsync(plan with { Layout = late }, source)).Files);
        Assert.True(source.IsComplete);
    }

    [Fact]
    public async Task A_plan_of_an_earlier_release_is_fetched_from_the_beginning()
    {
        var path = await SourceAsync();
        var (plan, source) = (await PlanAsync(path), await RemoteAsync(path, Count));
        var earlier = plan with { Layout = new(plan.Layout!.SegmentEnds, plan.Layout.MediaEnd) };
        Assert.Equal((await EncodeAsync(plan, new(path))).Files, (await EncodeAsync(earlier, source)).Files);
        Assert.InRange(_fetched, plan.Layout.Chunks![Middle].End, source.Bytes - 1);
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Audio_is_fetched_without_the_video_unless_a_packet_reads_as_a_hole(bool hasZeros)
    {
        var path = await MakeAsync("-i SOURCE -t 16 -c copy -chunk_duration 1000000");
        if (hasZeros)
        {
            var (content, track) = (await File.ReadAllBytesAsync(path, Ct), (await Mp4Index.FetchAsync(new(path), Ct))!.Tracks[1]);
            Array.Clear(content, (int)track.Offsets[300], track.Sizes[300]);
            path = await Sources.WriteAsync(content, "mp4");
        }

        var (plan, source) = (await PlanAsync(path), await RemoteAsync(path, Count));
        AudioEncoder encoder = new(Pipeline.Ffmpeg);
        List<MediaFile> offered = [];
        var whole = await encoder.EncodeAsync(plan, new(path), Sources.NewFolder("audio"), null, offer: null, Ct);
        var partial = await encoder.EncodeAsync(plan, source, Sources.NewFolder("audio"), null, OfferAsync, Ct);

        Assert.Equal(whole.Files, partial.Files);
        Assert.NotEmpty(offered);
        Assert.Equal(whole.Tracks[0].Segments.Take(offered.Count).Select(segment => segment.File), offered);
        Assert.InRange(_fetched, hasZeros ? source.Bytes : 1, hasZeros ? source.Bytes : source.Bytes * 2 / 5);

        Task<bool> OfferAsync(int first, IReadOnlyList<TrackPart> parts, CancellationToken ct)
        {
            Assert.Equal(offered.Count, first);
            offered.AddRange(parts[0].Segments.Select(segment => segment.File));
            return Task.FromResult(true);
        }
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(4, false)]
    public async Task An_audio_segment_just_before_the_last_frames_waits_for_the_end_of_the_file(int framesAfterCut, bool waits)
    {
        var path = await SourceAsync();
        var plan = await PlanAsync(path);
        var frames = Math.Round(VideoPlan.SecondsOf(plan.Video!.Segments[1].Start) * plan.Audio[0].SampleRate / 1024) + framesAfterCut;
        var track = await Sources.MakeAsync("stopped", "mp4", [.. AudioArguments.Build(plan, path).SkipLast(1), "-frames:a", $"{frames}"]);
        await using WatchedStream file = new(await File.ReadAllBytesAsync(track, Ct));
        var parts = AudioSegmenter.SplitAsync(plan, plan.Audio[0], AudioPart.Whole, 0, file, Sources.NewFolder("audio"), Ct);
        Assert.Equal([waits, true], await parts.Select(_ => file.HasEnded).ToListAsync(Ct));
    }

    [Fact]
    public async Task Any_ranges_are_fetched_exactly_and_once()
    {
        const int Bytes = 200;
        var (random, path) = (RunOrder.NewRandom(), await Sources.WriteAsync(new byte[Bytes], "bin"));
        for (var round = 0; round < 50; round++)
        {
            var (wanted, fetched) = (new int[Bytes], new int[Bytes]);
            SourceFile source = new(path, (start, end, _) => Task.FromResult(Parallel.For(start, end, at => fetched[at]++)))
            {
                MinSkippedBytes = 1,
            };
            for (var call = 0; call < 20; call++)
            {
                var ranges = Enumerable.Range(0, 3).Select(_ => (Start: random.Next(Bytes), Length: random.Next(12))).ToList();
                ranges.ForEach(range => Array.Fill(wanted, 1, range.Start, Math.Min(range.Length, Bytes - range.Start)));
                await source.FetchSamplesAsync(ranges.Select(range => ((long)range.Start, (long)range.Start + range.Length)), Ct);
                Assert.Equal(wanted, fetched);
                Assert.Equal(!wanted.Contains(0), source.IsComplete);
            }

            await source.FetchAllAsync(Ct);
            Assert.Equal(Enumerable.Repeat(1, Bytes), fetched);
            Assert.True(source.IsComplete);
        }
    }

    [Theory]
    [InlineData("mp4", 0)]
    [InlineData("avi", 1)]
    [InlineData("ts", 2)]
    public async Task Planning_asks_for_the_disk_space_of_its_copies(string extension, int copies)
    {
        var path = await Sources.ClipAsync("copied", extension, Sources.Picture("25", 1, size: "128x72"), "", "-c:v mpeg4");
        var asked = 0L;
        SourceFile source = new(path) { AdmitCopies = bytes => asked += bytes };
        await new MediaPlanner(Pipeline.Ffmpeg).PlanAsync(source, Sources.NewFolder("plan"), Pipeline.Quick, null, Ct);
        Assert.Equal(copies * source.Bytes, asked);
    }

    private void Count(long bytes) => Interlocked.Add(ref _fetched, bytes);

    private static async Task<string> MakeAsync(string arguments)
    {
        var original = await SourceAsync();
        return await Sources.MakeAsync("ranged", "mp4", [.. arguments.Split(' ').Select(each => each == "SOURCE" ? original : each)]);
    }

    private static Task<ChunkResult> EncodeAsync(MediaPlan plan, SourceFile source) =>
        new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, Middle, source, Sources.NewFolder("chunk"), null, Ct);

    private sealed class WatchedStream(byte[] content) : MemoryStream(content)
    {
        public bool HasEnded { get; private set; }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            HasEnded |= Position == Length;
            return base.ReadAsync(buffer, cancellationToken);
        }
    }
}
