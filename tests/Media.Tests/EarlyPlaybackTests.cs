using System.Globalization;
using Lifecycle.Contracts.Media;
using Streaming.Api.Playlists;
using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using static Media.Tests.TestCatalogues;

namespace Media.Tests;

/// <summary>Tests what can be played before a video is finished.</summary>
public sealed class EarlyPlaybackTests
{
    private const string Encode = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac";

    /// <summary>Ten segments, so that two of them are the opening.</summary>
    private static readonly MediaSettings _settings = Pipeline.Quick with { SegmentSeconds = 2, OpeningSegments = 8 };

    [Fact]
    public async Task The_opening_is_encoded_first_in_one_rendition_and_nothing_twice()
    {
        var source = await ClipAsync();
        var video = await Pipeline.RunAsync(source, _settings);
        Assert.Equal(
            ["0+1 180p", "1+1 180p", "0+2 120p", "2+2", "4+2", "6+1", "7+1", "8+1", "9+1"],
            video.Plan.Chunks.Select(chunk =>
                $"{chunk.FirstSegment}+{chunk.SegmentCount} {string.Join(' ', chunk.Renditions ?? [])}".TrimEnd()
            )
        );
        await PlayableChecks.CheckAsync(source, video);
        await PlayableChecks.CheckToneAsync(video, 0.03);
    }

    /// <summary>The noise needs more than the rung's rate, so each half spends all of its buffer.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("keyint=25")]
    [InlineData("keyint=250")]
    [InlineData("keyint=24:min-keyint=24:open-gop=1:bframes=3:b-adapt=0")]
    public async Task The_first_segment_is_joined_from_two_halves_with_all_its_frames_and_within_its_bandwidth(string groups)
    {
        var source = await Sources.ClipAsync(
            "halves",
            "mp4",
            Sources.Picture("25", 20, ",noise=alls=60:allf=t:enable='lt(t,4)'", "256x144"),
            "",
            $"-c:v libx264 -preset superfast -pix_fmt yuv420p -x264-params scenecut=0:{groups}"
        );
        var plan = await Pipeline.PlanAsync(
            source,
            _settings with
            {
                SegmentSeconds = 4,
                Crf = 10,
                Ladder = [new(144, 300), new(140, 250)],
            }
        );
        Assert.Equal([50], plan.Chunks.Select(chunk => chunk.SecondHalf?.Frames.Frames).OfType<int>());
        var (joined, path) = await FirstSegmentAsync(plan, source);
        Assert.Equal([0, 50], await KeyFramesAsync(path));
        Assert.Equal((0, 4 * VideoPlan.Timescale, 100, 3600), (joined.Start, joined.Duration, joined.Samples, joined.MaxGap));
        Assert.InRange(joined.File.Bytes * 8 / 4, 300_000, EncoderProfile.ForFile(plan.Settings).MaxBandwidth(plan.Video!.Renditions[0]));

        var chunk = plan.Chunks[0];
        var unsought = plan with { Chunks = [chunk with { SecondHalf = chunk.SecondHalf! with { SeekSeconds = null } }] };
        Assert.Equal(joined, (await FirstSegmentAsync(unsought, source)).Segment);
    }

    [Fact]
    public async Task One_process_encodes_a_first_segment_that_is_damaged()
    {
        var source = await ClipAsync();
        var plan = await Pipeline.PlanAsync(source, _settings);
        var content = await File.ReadAllBytesAsync(source, Ct);
        var position = int.Parse((await Tool.ProbeAsync(source, "v:0", "packet=pos"))[10].Split(',')[0], CultureInfo.InvariantCulture);
        content.AsSpan(position, 16).Fill(0xff);
        var (_, path) = await FirstSegmentAsync(plan, await Sources.WriteAsync(content, "mp4"));
        Assert.Equal([0], await KeyFramesAsync(path));
    }

    [Fact]
    public async Task One_process_encodes_the_first_segment_if_those_of_its_halves_are_killed()
    {
        using var ffmpeg = await Pipeline.FfmpegAfterAsync("case $* in *rc_init_occupancy*) kill -9 $$; esac");
        var source = await ClipAsync();
        var plan = await Pipeline.PlanAsync(source, _settings);
        Assert.NotNull(plan.Chunks[0].SecondHalf);
        var (segment, path) = await FirstSegmentAsync(plan, source, ffmpeg);
        Assert.Equal(plan.Chunks[0].Frames, segment.Samples);
        Assert.Equal([0], await KeyFramesAsync(path));
    }

    [Theory]
    [InlineData(8, "320x180")] // too short
    [InlineData(20, "160x90")] // one rendition
    public async Task Other_videos_have_no_opening(double seconds, string size)
    {
        var source = await Sources.ClipAsync($"no-opening-{size}", "mp4", Sources.Picture("25", seconds, size: size), "", Encode[..^9]);
        var plan = await Pipeline.PlanAsync(source, _settings);
        Assert.False(plan.HasOpening);
        Assert.All(plan.Chunks, chunk => Assert.Null(chunk.Renditions));
    }

    [Fact]
    public async Task Five_segments_in_the_small_ladder_of_a_lecture_have_an_opening()
    {
        var plan = await Pipeline.PlanAsync(
            await ClipAsync(),
            _settings with
            {
                Ladder = [new(180, 600), new(60, 200)],
                SegmentSeconds = 4,
            }
        );
        Assert.Equal(5, plan.Video!.Segments.Count);
        Assert.True(plan.HasOpening);
    }

    /// <summary>It would be decoded twice, for renditions that are smaller than it is.</summary>
    [Fact]
    public async Task A_video_that_is_mostly_decoding_has_no_opening()
    {
        var settings = _settings with { Ladder = [new(60, 200), new(40, 100)] };
        var plan = await Pipeline.PlanAsync(await ClipAsync(), settings);
        Assert.Equal(2, plan.Video!.Renditions.Count);
        Assert.False(plan.HasOpening);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Sound_is_offered_while_it_is_encoded_and_again_if_it_was_not_taken()
    {
        var source = await Sources.MakeAsync("sound", "m4a", [.. Sources.Inputs(Sources.Sine(120)), "-c:a", "aac"]);
        var plan = await Pipeline.PlanAsync(source, Pipeline.Quick);
        Done done = new();
        List<(int First, int Count, double Done)> offers = [];
        List<MediaFile> taken = [];
        var result = await new AudioEncoder(Pipeline.Ffmpeg).EncodeAsync(
            plan,
            new(source),
            Sources.NewFolder("sound"),
            done,
            (first, parts, _) =>
            {
                offers.Add((first, Assert.Single(parts).Segments.Count, done.Share));
                taken.AddRange(offers.Count == 1 ? [] : parts[0].Files);
                return Task.FromResult(offers.Count > 1);
            },
            Ct
        );
        Assert.Equal(20, Assert.Single(result.Tracks).Segments.Count);
        Assert.Equal([(0, 1), (0, 2), (2, 2), (4, 4), (8, 8)], offers.Select(offer => (offer.First, offer.Count)));
        Assert.True(offers[0].Done < 0.9, $"The first segment was offered after {offers[0].Done:P0} of the encoding.");
        Assert.Empty(taken.Except(result.Files));
    }

    [Fact]
    public void A_growing_playlist_lists_each_track_up_to_its_first_missing_segment()
    {
        EarlyCatalogue early = new();
        early.Add(new(0, Part(Video("360p", 640, 1))));
        early.Add(new(0, Part(Sound(2))));
        early.Add(new(2, Part(Video("720p", 1280, 1), Video("360p", 640, 1))));
        var growing = early.List(Extent.Growing);
        Assert.Equal(["360p:1", "audio:2"], growing.Tracks.Select(track => $"{track.Name}:{track.Segments.Count}"));
        Assert.Equal(
            """
            #EXTM3U
            #EXT-X-VERSION:7
            #EXT-X-TARGETDURATION:7
            #EXT-X-MEDIA-SEQUENCE:0
            #EXT-X-PLAYLIST-TYPE:EVENT
            #EXT-X-START:TIME-OFFSET=0
            #EXT-X-INDEPENDENT-SEGMENTS
            #EXT-X-MAP:URI="../segment/v1-360p-init.mp4"
            #EXTINF:6.000000,
            ../segment/v1-360p-00000.m4s

            """,
            HlsWriter.Media(Presentation.Of(growing), "360p")
        );
        Assert.Null(HlsWriter.Media(Presentation.Of(growing), "720p"));
        Assert.Null(HlsWriter.Media(Presentation.Of(growing), "360p-iframes"));

        early.Add(new(1, Part(Video("360p", 640, 1))));
        var before = HlsWriter.Media(Presentation.Of(growing), "360p")!;
        Assert.StartsWith(before, HlsWriter.Media(Presentation.Of(early.List(Extent.Growing)), "360p"), StringComparison.Ordinal);
        var end = HlsWriter.Media(Presentation.Of(early.List(Extent.Abandoned)), "360p")!;
        Assert.StartsWith(before, end, StringComparison.Ordinal);
        Assert.EndsWith("../segment/v1-360p-00002.m4s\n#EXT-X-ENDLIST\n", end, StringComparison.Ordinal);
    }

    [Fact]
    public void A_rendition_joins_the_manifest_when_it_has_as_much_as_the_first()
    {
        EarlyCatalogue early = new();
        early.Add(new(0, Part(Video("360p", 640, 2))));
        early.Add(new(0, Part(Sound(2))));
        early.Add(new(0, Part(Video("720p", 1280, 1))));
        Assert.Equal(["360p"], Variants());
        early.Add(new(1, Part(Video("720p", 1280, 1))));
        Assert.Equal(["720p", "360p"], Variants());

        IEnumerable<string> Variants()
        {
            var text = HlsWriter.Multivariant(Presentation.Of(early.List(Extent.Growing)) with { Query = "?token=a" })!;
            HlsRules.Check("early manifest", text);
            Assert.Contains("URI=\"manifest/audio?token=a&early=1\"", text, StringComparison.Ordinal);
            return text.Split('\n')
                .Where(line => line.StartsWith("manifest/", StringComparison.Ordinal))
                .Select(line => line.Split('/', '?')[1]);
        }
    }

    [Fact]
    public void The_first_published_segments_stay_when_a_task_is_repeated()
    {
        EarlyCatalogue early = new();
        early.Add(new(0, Part(Sound(2, lease: 1))));
        early.Add(new(0, Part(Sound(3, lease: 2))));
        Assert.Equal(["1/0", "1/1", "2/2"], Keys(early.List(Extent.Growing)));
        var kept = early.KeepIn(Part(Sound(4, lease: 3)));
        Assert.Equal(["1/0", "1/1", "2/2", "3/3"], Keys(kept));
        Assert.Equal("1/init", kept.Audio[0].Init.Key);

        // Segments that another initialization segment would have to decode are not mixed.
        var other = Sound(4, lease: 3);
        Assert.Equal(["3/0", "3/1", "3/2", "3/3"], Keys(early.KeepIn(Part(other with { Init = other.Init with { Sha256 = "ff" } }))));
        early.Add(new(0, Part(other with { Init = other.Init with { Sha256 = "ff" } })));
        Assert.Equal(["1/0", "1/1", "2/2"], Keys(early.List(Extent.Growing)));

        static IEnumerable<string> Keys(Catalogue catalogue) => catalogue.Audio[0].Segments.Select(segment => segment.Object.Key);
    }

    /// <returns>The segment, and a file that has it after its initialization segment.</returns>
    private static async Task<(SegmentPart Segment, string Path)> FirstSegmentAsync(
        MediaPlan plan,
        string source,
        FfmpegRunner? ffmpeg = null
    )
    {
        var folder = Sources.NewFolder("first");
        var track = Assert.Single(
            (await new ChunkEncoder(ffmpeg ?? Pipeline.Ffmpeg).EncodeAsync(plan, 0, new(source), folder, null, Ct)).Renditions
        );
        byte[] content = [.. track.Files.SelectMany(file => File.ReadAllBytes(file.PathIn(folder)))];
        return (Assert.Single(track.Segments), await Sources.WriteAsync(content, "mp4"));
    }

    private static async Task<IEnumerable<int>> KeyFramesAsync(string path) =>
        (await Tool.ProbeAsync(path, "v:0", "frame=key_frame")).Index().Where(frame => frame.Item[0] == '1').Select(frame => frame.Index);

    private static Task<string> ClipAsync() =>
        Sources.ClipAsync("opening", "mp4", Sources.Picture("25", 20, size: "320x180"), Sources.Sine(20), Encode);

    /// <summary>Remembers the last reported progress. <see cref="Progress{T}"/> would report it later, on another thread.</summary>
    private sealed class Done : IProgress<double>
    {
        private double _share;

        public double Share => Volatile.Read(ref _share);

        public void Report(double value) => Volatile.Write(ref _share, value);
    }
}
