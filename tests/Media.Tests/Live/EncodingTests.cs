using System.Buffers.Binary;
using System.Threading.Channels;
using FFMpegCore;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Live;

namespace Media.Tests.Live;

/// <summary>Tests the live encoder with inputs of all kinds, without a network or stores: probe, plan, encoder, cutter.</summary>
public sealed class EncodingTests
{
    private const string Preset = "ultrafast";

    /// <summary>The beginning of the generation, in milliseconds. All segments are shifted by it.</summary>
    internal const long Behind = 12_345_679;

    /// <summary>Each row has the frames and seconds of a whole segment, and the seconds of the input.</summary>
    [Theory]
    [InlineData("29.97", 60, 2.002, 14)]
    [InlineData("no-audio", 50, 2, 7, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("hdr", 48, 2, 3, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("odd-live", 50, 2, 4)]
    [InlineData("tiny", 50, 2, 3)]
    [InlineData("25", 50, 2, 20, Traits = ["Category", "Long"])]
    [InlineData("vfr", 120, 2, 14, Traits = ["Category", "Long"])]
    [InlineData("portrait", 60, 2, 8, Traits = ["Category", "Thorough"])]
    [InlineData("interlaced", 50, 2, 8, Traits = ["Category", "Thorough"])]
    [InlineData("mono-44k", 50, 2, 7, Traits = ["Category", "Thorough"])]
    [InlineData("late-live", 50, 2, 8, Traits = ["Category", "Thorough"])]
    [InlineData("5.1", 50, 2, 8, Traits = ["Category", "Thorough"])]
    [InlineData("open-gop", 60, 2, 14, Traits = ["Category", "Long"])]
    [InlineData("50", 100, 2, 8, Traits = ["Category", "Long"])]
    [InlineData("60", 120, 2, 8, Traits = ["Category", "Long"])]
    [InlineData("23.976", 48, 2.002, 13, Traits = ["Category", "Long"])]
    public async Task Segments_are_aligned_and_exact_and_decode_with_all_pictures(string name, int frames, double seconds, double length)
    {
        var (plan, sets) = await EncodeAsync(await TransportStreamAsync(name));
        Assert.Equal(plan.Renditions.Count + 1, sets[0].Count);
        for (var track = 0; track < sets[0].Count; track++)
        {
            var segments = sets.Select(set => set[track]).ToList();
            Assert.Equal(0, segments[0].Start);
            Assert.All(segments.Zip(segments.Skip(1)), pair => Assert.Equal(pair.First.Start + pair.First.Length, pair.Second.Start));
            Assert.All(segments, segment => Assert.Equal((Behind * segment.Init.Timescale / 1000) + segment.Start, DecodeTimeOf(segment)));
            if (track < plan.Renditions.Count)
            {
                Assert.All(segments.SkipLast(1), segment => Assert.Equal(seconds, segment.Seconds, 6));
            }

            var joined = await JoinAsync(sets, track);
            await Tool.CheckedAsync("ffmpeg", "-nostdin", "-nostats", "-v", "warning", "-xerror", "-i", joined, "-f", "null", "-");
            var packets = (await Tool.ProbeAsync(joined, "0", "packet=pts")).Count;
            var expected = track < plan.Renditions.Count ? length * frames / seconds : length * LivePlan.AudioRate / 1024;
            Assert.InRange(
                packets,
                expected - (track < plan.Renditions.Count ? 0.2 * frames : 12),
                expected + (track < plan.Renditions.Count ? 0.2 * frames : 12)
            );
        }
    }

    [Theory]
    [InlineData(1920, 1080, 30, null, "480p 240p")]
    [InlineData(1920, 1080, 30, 10_000_000L, "480p 240p")]
    [InlineData(1920, 1080, 30, 100_000_000L, "720p 480p 240p")]
    [InlineData(1920, 1080, 30, 400_000_000L, "1080p 720p 480p 240p")]
    [InlineData(640, 360, 30, 400_000_000L, "360p 240p")]
    [InlineData(160, 90, 30, null, "90p")]
    [InlineData(480, 854, 30, null, "480p 240p")]
    public void The_ladder_is_what_the_slot_carries_and_never_above_the_input(int width, int height, int rate, long? carries, string ladder)
    {
        var plan = LiveLadder.Encoded(LivePlan.Of(Input(width, height, rate)), new(Preset, carries));
        Assert.Equal(ladder, string.Join(' ', plan.Renditions.Select(rendition => rendition.Name)));
    }

    [Fact]
    public void A_slot_that_carries_little_gets_half_the_rate() =>
        Assert.Equal(30, LiveLadder.Encoded(LivePlan.Of(Input(1920, 1080, 60)), new(Preset, 10_000_000)).Rate.PerSecond);

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task The_capacity_is_measured()
    {
        LiveTrial capacity = new(Pipeline.Ffmpeg, Preset, FfmpegRunner.CreateWorkDir(Sources.NewFolder("capacity")));
        Assert.InRange(await capacity.MeasureAsync(Ct), 1_000_000, 10_000_000_000);
    }

    [Theory]
    [InlineData(4098, 2000)]
    [InlineData(4096, 2306)]
    public void A_picture_that_is_too_large_is_refused(int width, int height) =>
        Assert.Throws<InputRefusedException>(() => LivePlan.Of(Input(width, height, 30)));

    [Theory]
    [InlineData("file:/etc/passwd")]
    [InlineData("http://127.0.0.1/x")]
    [InlineData("concat:rtmp://a|rtmp://b")]
    public void The_puller_takes_no_other_protocol(string url) => Assert.Throws<InputRefusedException>(() => LiveArguments.Puller(url, ""));

    [Fact]
    public void An_encoder_that_goes_back_in_time_is_refused()
    {
        TrackCutter cutter = new(new(default, 90_000, 1, "avc1.64001e"), isCopied: false, 0);
        cutter.Add([new(900_000, 3600, true, default)]);
        Assert.Throws<InvalidDataException>(() => cutter.Add([new(900_000, 3600, false, default)]));
    }

    internal static IMediaAnalysis Input(int width, int height, int rate) =>
        FFProbe.FromJson(
            $$"""
            {
              "streams": [{
                "codec_type": "video", "codec_name": "h264", "pix_fmt": "yuv420p", "width": {{width}}, "height": {{height}},
                "r_frame_rate": "{{rate}}/1", "avg_frame_rate": "{{rate}}/1" }],
              "format": {}
            }
            """
        );

    /// <summary>Returns an input as a transport stream, as a puller writes it.</summary>
    private static async Task<string> TransportStreamAsync(string name)
    {
        string[] encode = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p".Split(' ');
        var source = name switch
        {
            "odd-live" => await Sources.MakeAsync(
                name,
                "mp4",
                [.. Sources.Inputs(Sources.Picture("25", 4, size: "426x242"), Sources.Sine(4)), "-vf", "setsar=4/3", .. encode]
            ),
            "late-live" => await Sources.MakeAsync(
                name,
                "mkv",
                [
                    .. Sources.Inputs(Sources.Picture("25", 8)),
                    "-itsoffset",
                    "1.5",
                    .. Sources.Inputs(Sources.Sine(6.5)),
                    .. encode,
                    "-c:a",
                    "aac",
                ]
            ),
            _ => await Sources.GetAsync(name),
        };
        return await Sources.MakeAsync(
            $"live-{name}",
            "ts",
            ["-i", source, .. "-map 0:v:0 -map 0:a:0? -c copy -muxdelay 0 -muxpreload 0".Split(' ')]
        );
    }

    internal static async Task<string> JoinAsync(List<IReadOnlyList<CutSegment>> sets, int track)
    {
        var path = Path.Combine(Sources.NewFolder("live"), $"{track}.mp4");
        await using FileStream file = new(path, FileMode.Create);
        await file.WriteAsync(sets[0][track].Init.Content, Ct);
        foreach (var set in sets)
        {
            await file.WriteAsync(set[track].Content, Ct);
        }

        return path;
    }

    private static async Task<(LivePlan Plan, List<IReadOnlyList<CutSegment>> Sets)> EncodeAsync(string source)
    {
        EncoderQueue queue = new(TimeProvider.System);
        await using (var file = File.OpenRead(source))
        {
            var buffer = new byte[64 << 10];
            int read;
            while ((read = await file.ReadAsync(buffer, Ct)) > 0)
            {
                queue.Add(buffer[..read]);
            }
        }

        queue.Complete();
        return await EncodeAsync(queue);
    }

    internal static async Task<(LivePlan Plan, List<IReadOnlyList<CutSegment>> Sets)> EncodeAsync(
        EncoderQueue queue,
        Func<LivePlan, LivePlan>? ladder = null
    )
    {
        var folder = FfmpegRunner.CreateWorkDir(Sources.NewFolder("live"));
        var probed = LivePlan.Of(await new InputProbe(Pipeline.Ffmpeg, TimeProvider.System).ProbeAsync(queue, folder, Ct));
        var plan = ladder?.Invoke(probed) ?? LiveLadder.Encoded(probed, new(Preset, null));
        var channel = Channel.CreateUnbounded<CutSegment[]>();
        LiveEncoder encoder = new(Pipeline.Ffmpeg, plan, folder, TimeSpan.FromMinutes(5));
        await encoder.RunAsync(queue, Behind, channel.Writer, Ct);
        List<IReadOnlyList<CutSegment>> sets = [.. await channel.Reader.ReadAllAsync(Ct).ToListAsync(Ct)];
        Assert.Equal("", encoder.Messages);
        return (plan, sets);
    }

    private static long DecodeTimeOf(CutSegment segment) =>
        BinaryPrimitives.ReadInt64BigEndian(Box.Find(segment.Content, "moof/traf/tfdt").Body.Span[4..]);
}
