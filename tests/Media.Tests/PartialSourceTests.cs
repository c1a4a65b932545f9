using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text.Json;
using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;

namespace Media.Tests;

/// <summary>Tests that a source which is fetched in parts gives the same plan and the same bytes as the whole file.</summary>
public sealed class PartialSourceTests
{
    /// <summary>The encoder fills up to this rate, which makes a large file cheaply.</summary>
    private const string H264 = "-c:v libx264 -preset veryfast -g 50 -b:v 2M -maxrate 2M -bufsize 1M -x264-params nal-hrd=vbr:filler=1";

    private static readonly MediaSettings _whole = Pipeline.Quick with { SegmentSeconds = 2, OpeningSegments = 8 };
    private static readonly MediaSettings _indexed = _whole with { MinIndexedBytes = 0 };

    public static TheoryData<string> Names => [.. Sources.Names];

    [Theory]
    [InlineData("mp4", "-i SOURCE", true)]
    [InlineData("mov", "-i SOURCE -movflags +faststart -timecode 01:00:00:00", true)]
    [InlineData("mp4", "-ss 3.2 -i SOURCE", true)]
    [InlineData("mp4", "-i SOURCE -use_editlist 0", true)]
    [InlineData("mp4", "-i SOURCE -movflags +negative_cts_offsets", true)]
    [InlineData("mp4", "-i SOURCE -itsoffset 1.5 -t 20 -i SOURCE -map 1:a -map 0:v", true)]
    [InlineData("mp4", "-ss 3.21 -i SOURCE", false)] // ffmpeg moves pictures after an edit that begins between two
    [InlineData("mp4", "-i SOURCE -movflags +frag_keyframe", false)]
    [InlineData("mkv", "-i SOURCE", false)]
    public async Task A_plain_MP4_is_planned_from_a_part_of_its_bytes(string extension, string remux, bool isIndexed)
    {
        var original = await SourceAsync();
        var path = await Sources.MakeAsync(
            "remuxed",
            extension,
            [.. remux.Split(' ').Select(each => each == "SOURCE" ? original : each), "-c", "copy"]
        );
        var source = await RemoteAsync(path);
        var plan = await PlanAsync(source, _indexed);
        await AssertAsWholeAsync(path, plan);
        Assert.Equal((isIndexed, !isIndexed), (plan.Layout is not null, source.IsComplete));
    }

    [Fact]
    public async Task A_plan_needs_one_request_for_each_sampled_picture_and_a_few_more()
    {
        // The evenly spread points fall on key frames, where a seek could also find the one before.
        var path = await Sources.MakeAsync("long", "mp4", ["-stream_loop", "3", "-i", await SourceAsync(), "-an", "-c", "copy"]);
        var requests = 0;
        SourceFile source = new(path, (_, _, _) => Task.FromResult(Interlocked.Increment(ref requests)));
        Assert.NotNull((await PlanAsync(source, _indexed)).Layout);
        Assert.InRange(requests, 20, 25);
    }

    [Fact]
    public async Task Samples_are_spread_over_the_part_that_the_edit_list_shows()
    {
        var content = await File.ReadAllBytesAsync(await SourceAsync(), Ct);
        var edits = Box.Find(content, "moov/trak/edts/elst").Body;
        var second = BinaryPrimitives.ReadInt32BigEndian(Box.Find(content, "moov/mvhd").Body.Span[12..]);
        BinaryPrimitives.WriteInt32BigEndian(MemoryMarshal.AsMemory(edits).Span[8..], 10 * second); // of 50 s
        var index = await Mp4Index.FetchAsync(new(await Sources.WriteAsync(content, "mp4")), Ct);
        Assert.Equal([0, 2, 4, 6, 8], index!.SampleStarts().Select(start => (int)start).Distinct());
    }

    [Theory]
    [InlineData("-c:v mpeg4 -c:a copy")]
    [InlineData("-c:v copy -c:a pcm_s16le")]
    public async Task The_index_shows_other_codecs_before_any_picture_is_sampled(string codecs)
    {
        var path = await Sources.MakeAsync("other", "mov", ["-i", await SourceAsync(), "-t", "3", .. codecs.Split(' ')]);
        Assert.Null(await Mp4Index.FetchAsync(new(path), Ct));
    }

    [Fact]
    public async Task A_table_that_declares_too_many_entries_is_refused_before_ffprobe_reads_it()
    {
        var content = await File.ReadAllBytesAsync(await SourceAsync(), Ct);
        var durations = Box.Find(content, "moov/trak/mdia/minf/stbl/stts").Body;
        MemoryMarshal.AsMemory(durations).Span[7]++; // ffprobe accepts one entry more, but allocates memory for any number
        SourceFile source = new(await Sources.WriteAsync(content, "mp4"));
        Assert.Contains("stts table", (await Assert.ThrowsAsync<MediaUnusableException>(() => PlanAsync(source, _indexed))).Message);
    }

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Category", "Long")]
    public async Task Every_source_has_the_same_plan_either_way(string name)
    {
        var path = await Sources.GetAsync(name);
        await AssertAsWholeAsync(path, await PlanAsync(await RemoteAsync(path), _indexed));
    }

    [Theory]
    [InlineData("h264", false)]
    [InlineData("h264", true)]
    [InlineData("hevc", false)]
    [InlineData("hevc", true)]
    public async Task A_chunk_needs_the_whole_source_only_if_it_has_read_too_far(string codec, bool isLayoutWrong)
    {
        var path = await (
            codec == "h264"
                ? SourceAsync()
                : Sources.ClipAsync(
                    "partial",
                    "mp4",
                    Sources.Picture("25", 20, size: "128x72"),
                    "",
                    "-c:v libx265 -preset ultrafast -pix_fmt yuv420p -x265-params log-level=error:keyint=50:lossless=1"
                )
        );
        var (plan, source) = (await PlanAsync(path, isLayoutWrong), await RemoteAsync(path));
        Assert.Equal((await EncodeAsync(new(path))).Files, (await EncodeAsync(source)).Files);
        Assert.Equal(isLayoutWrong, source.IsComplete);

        Task<ChunkResult> EncodeAsync(SourceFile file) =>
            new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, 1, file, Sources.NewFolder("chunk"), null, Ct);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    public async Task A_part_of_the_audio_needs_only_its_own_range_for_its_final_bytes(int index)
    {
        var (path, fetched) = (await SourceAsync(), 0L);
        var plan = await PlanAsync(new(path), _indexed with { AudioPartSegments = 3 });
        var source = await RemoteAsync(path, bytes => Interlocked.Add(ref fetched, bytes));
        var part = OutlineBuilder.AudioTasks(plan)[index].Part;
        Assert.Equal((await EncodeAsync(new(path))).Files, (await EncodeAsync(source)).Files);
        Assert.InRange(fetched, 1, source.Bytes / 2);

        Task<AudioResult> EncodeAsync(SourceFile file) =>
            new AudioEncoder(Pipeline.Ffmpeg).EncodePartAsync(plan, part, file, Sources.NewFolder("audio"), null, offer: null, Ct);
    }

    [Fact]
    public async Task A_damaged_index_is_refused_or_read_but_never_throws()
    {
        var path = await Sources.MakeAsync("short", "mp4", ["-i", await SourceAsync(), "-t", "3", "-c", "copy"]);
        var movie = Box.Find(await File.ReadAllBytesAsync(path, Ct), "moov").Body;
        HashSet<int> counts = [];
        for (var at = 0; at < movie.Length; at++)
        {
            foreach (var value in (byte[])[0, 0x7f, 0xff])
            {
                var damaged = movie.ToArray();
                damaged[at] = value;
                counts.Add(Mp4Index.ReadTracks(damaged).Count);
            }
        }
        Assert.Equal([0, 1, 2], counts.Order());

        byte[] crowded = [.. Enumerable.Repeat("\0\0\0\bfree"u8.ToArray(), 1000).SelectMany(box => box), .. movie.Span];
        Assert.Empty(Mp4Index.ReadTracks(crowded));
    }

    [Fact]
    public async Task Each_byte_is_fetched_once_and_a_failed_request_again()
    {
        var (fetched, isDown) = (0L, true);
        SourceFile source = new(await Sources.WriteAsync(new byte[(20 << 20) + 1], "bin"), async (start, end, _) =>
        {
            await Task.Yield();
            Interlocked.Add(ref fetched, isDown && start == 0 ? throw new TimeoutException() : end - start);
        });
        await Assert.ThrowsAsync<TimeoutException>(() => source.FetchAllAsync(Ct));
        Assert.False(source.IsComplete);
        isDown = false;
        await Task.WhenAll(
            source.FetchAsync([(100_000, 300_000), (200_000, 900_000)], Ct),
            source.FetchAllAsync(Ct),
            source.FetchAllAsync(Ct)
        );
        Assert.Equal((true, source.Bytes), (source.IsComplete, fetched));
    }

    [Fact]
    public async Task An_empty_source_is_complete_without_a_request()
    {
        SourceFile source = new(await Sources.WriteAsync([], "bin"), (_, _, _) => throw new InvalidOperationException("It has no range."));
        await source.FetchAllAsync(Ct);
        Assert.Equal((true, 0), (source.IsComplete, source.Bytes));
    }

    internal static Task<string> SourceAsync() =>
        Sources.ClipAsync(
            "partial",
            "mp4",
            Sources.Picture("25", 50, size: "128x72"),
            "anoisesrc=r=44100:d=50:seed=1",
            $"{H264} -pix_fmt yuv420p -c:a aac -ac 2"
        );

    /// <summary>Returns a copy of which nothing has been fetched.</summary>
    internal static async Task<SourceFile> RemoteAsync(string path, Action<long>? fetched = null)
    {
        var content = await File.ReadAllBytesAsync(path, Ct);
        var copy = await Sources.WriteAsync(new byte[content.Length], "bin");
        return new(copy, async (start, end, ct) =>
        {
            using var file = File.OpenHandle(copy, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            await RandomAccess.WriteAsync(file, content.AsMemory((int)start..(int)end), start, ct);
            fetched?.Invoke(end - start);
        });
    }

    private static Task<MediaPlan> PlanAsync(SourceFile source, MediaSettings settings) =>
        new MediaPlanner(Pipeline.Ffmpeg).PlanAsync(source, Sources.NewFolder("plan"), settings, null, Ct);

    internal static async Task<MediaPlan> PlanAsync(string path, bool isLayoutWrong = false)
    {
        var plan = await PlanAsync(new(path), _indexed);
        var layout = plan.Layout!;
        return isLayoutWrong
            ? plan with
            {
                Layout = layout with
                {
                    SegmentEnds = [.. layout.SegmentEnds.Select(end => end * 2 / 5)],
                    Chunks = [.. layout.Chunks!.Select(range => range with { End = range.End * 2 / 5 })],
                },
            }
            : plan;
    }

    private static async Task AssertAsWholeAsync(string path, MediaPlan plan) =>
        Assert.Equal(
            JsonSerializer.Serialize(await PlanAsync(new(path), _whole), MediaEngineJson.Default.MediaPlan),
            JsonSerializer.Serialize(plan with { Layout = null, Settings = _whole }, MediaEngineJson.Default.MediaPlan)
        );
}
