using System.Globalization;
using Lifecycle.Contracts.Media;
using Media.Tests.Kinds;
using Streaming.Api.Playlists;
using VideoPlatform.Media;
using VideoPlatform.Media.Optimizing;

namespace Media.Tests.Optimizing;

public sealed class OptimizationTests
{
    private const string Moving = "mandelbrot=s=160x96:r=12:maxiter=64,trim=duration=2,gblur=sigma=1";

    private static readonly MediaSettings _first = new() { Preset = "ultrafast" };

    private static readonly Lazy<Task<(Optimizer Job, Published Result)>> _plain = new(async () =>
    {
        var job = await JobAsync(await Clips.MakeAsync("mp4", $"{Clips.H264} -pix_fmt yuv420p", Moving, Clips.Tones(2, 440)), _first);
        return (job, (await job.RunAsync())!);
    });

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Each_new_rendition_is_smaller_and_has_the_quality_that_is_reported()
    {
        var (job, video) = await _plain.Value;
        var reported = video.Catalogue.Optimization!.Renditions;
        Assert.Equal(["96p", "96p-av1"], reported.Select(each => each.Name));
        Assert.Equal(job.Served.Catalogue.Video[0].Segments.Sum(each => each.Object.Bytes), reported[1].FirstBytes);
        Assert.InRange(reported[0].Bytes, reported[1].Bytes + 1, reported[0].FirstBytes - 1);
        foreach (var (track, quality) in video.Catalogue.Tracks.OfType<VideoRendition>().Zip(reported))
        {
            const string Graph = "[0:v]settb=1,setpts=N[a];[1:v]settb=1,setpts=N,setparams=colorspace=smpte170m[b];[a][b]ssim";
            Assert.Equal(quality.Ssim, await FigureAsync(track, "All:", "-i", job.Source, "-lavfi", Graph), 0.0001);
            Assert.InRange(quality.Ssim, Math.Min(quality.FirstSsim, job.Goal.TargetSsim) - 0.0003, 1);
        }

        Assert.Equal(job.Served.Catalogue.Audio, video.Catalogue.Audio);
        Assert.Equal(job.Served.Catalogue.Poster, video.Catalogue.Poster);
        Assert.Contains("CODECS=\"avc1.", Variants(video)[0], StringComparison.Ordinal);
        Assert.Contains("CODECS=\"av01.", Variants(video)[1], StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Served_frames_with_other_colours_do_not_lower_the_quality()
    {
        const string Format = $"{Clips.H264} -pix_fmt yuv420p";
        var (job, _) = await _plain.Value;
        var other = await JobAsync(await Clips.MakeAsync("mp4", Format, $"{Moving},lutyuv=y=val*0.5+80", Clips.Tones(2, 440)), _first);
        var plan = await (other with { Source = job.Source }).PlanAsync(Optimizer.NewLog(), Sources.NewFolder("optimized"));
        var (_, first, planned, _) = plan.Optimization!;
        Assert.InRange(first["96p"], 0.7, 0.95);
        Assert.All(planned.Values, ssim => Assert.InRange(ssim, 0.975, 1));
        Assert.NotEmpty(planned);
    }

    [Fact]
    public async Task What_is_larger_over_its_whole_length_is_left_out_whatever_the_samples_said()
    {
        var (job, video) = await _plain.Value;
        var (served, h264, av1) = (job.Served.Catalogue.Video[0], video.Catalogue.Video[0], video.Catalogue.Alternatives![0]);
        Assert.Empty(Merge(h264, av1 with { Segments = h264.Segments })!.Alternatives!);
        Assert.Same(served, Merge(h264 with { Segments = served.Segments }, av1)!.Video[0]);
        Assert.Null(Merge(h264 with { Segments = served.Segments }, av1 with { Segments = served.Segments }));

        Catalogue? Merge(params VideoRendition[] made) =>
            OptimizedVersion
                .Merge(
                    video.Plan,
                    new(job.Served.Catalogue, video.Report),
                    new(video.Catalogue with { Video = made, Audio = [] }, video.Report)
                )
                ?.Catalogue;
    }

    [Fact]
    public void A_search_ends_near_the_target_and_never_below_it()
    {
        var random = RunOrder.NewRandom();
        for (var i = 0; i < 1000; i++)
        {
            var family = i % 2 == 0 ? RenditionFamily.H264 : RenditionFamily.Av1;
            var slope = family.DecibelsPerCrf * (0.5 + random.NextDouble());
            var ideal = family.MinCrf + (random.NextDouble() * (family.MaxCrf - family.MinCrf));
            RateSearch search = new(family, ssim: 0.99, double.MaxValue);
            while (search.Next() is { } crf)
            {
                search.Add(new(crf, new((long)(1e6 / crf), 1 - Math.Pow(10, -(20 + ((ideal - crf) * slope)) / 10))));
            }

            Assert.InRange(search.Choice!.Decibels, 19.95, 20.25);
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task One_core_makes_the_same_bytes_and_a_second_optimisation_publishes_nothing()
    {
        var (job, video) = await _plain.Value;
        using var pinned = await Pipeline.FfmpegAfterAsync("taskset -pc \"$(taskset -pc $$ | sed 's/.*[ ,-]//')\" $$ >/dev/null || exit 1");
        var again = await (job with { Ffmpeg = pinned }).RunAsync();
        Assert.Equal(video.Catalogue.Objects.Select(each => each.Sha256), again!.Catalogue.Objects.Select(each => each.Sha256));
        Assert.Null(await (job with { Served = video }).RunAsync());
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_worker_without_AV1_plans_H264_and_a_repeated_plan_encodes_no_sample_again()
    {
        var (job, log) = ((await _plain.Value).Job, Optimizer.NewLog());
        job = job with { Goal = job.Goal with { HasAv1 = false } };
        var plan = await job.PlanAsync(log, Sources.NewFolder("plan"));
        Assert.Equal("libx264", Assert.Single(plan.Video!.Renditions).Encoding.Codec);
        using var broken = await Pipeline.FfmpegAfterAsync("exit 1");
        Assert.Equal(
            plan.Video.Renditions,
            (await (job with { Ffmpeg = broken }).PlanAsync(log, Sources.NewFolder("plan"))).Video!.Renditions
        );
    }

    [Theory]
    [InlineData("smpte2084", "PQ", 16)]
    [InlineData("arib-std-b67", "HLG", 18, Traits = ["Category", "Long"])]
    public async Task Hdr_keeps_its_ten_bits_beside_SDR(string transfer, string range, int codePoint)
    {
        var source = await Clips.MakeAsync(
            "mkv",
            $"-c:v ffv1 -color_trc {transfer} -color_primaries bt2020 -colorspace bt2020nc",
            "color=s=64x64:r=2:d=1,format=yuv420p10le,geq=702:512:512,"
                + $"setparams=color_trc={transfer}:color_primaries=bt2020:colorspace=bt2020nc"
        );
        var video = (await (await JobAsync(source, _first)).RunAsync())!;
        var hdr = video.Catalogue.Alternatives![^1];
        var stream = await Tool.ProbeAsync(await JoinAsync(hdr), "v", "stream=pix_fmt,color_space,color_transfer,color_primaries");
        Assert.Equal($"yuv420p10le,bt2020nc,{transfer},bt2020", stream[0]);
        Assert.Equal(702, await FigureAsync(hdr, "YAVG=", "-vf", "signalstats,metadata=print"), 1.0);
        Assert.Contains("VIDEO-RANGE=SDR", Variants(video)[0], StringComparison.Ordinal);
        Assert.Contains($"M.10\",RESOLUTION=64x64,VIDEO-RANGE={range}", Variants(video)[^1], StringComparison.Ordinal);
        var set = DashWriter.Manifest(Presentation.Of(video.Catalogue))!.Split("<AdaptationSet")[^1];
        Assert.Contains($"TransferCharacteristics\" value=\"{codePoint}\"", set, StringComparison.Ordinal);
        Assert.Equal(2, set.Split("<Representation").Length);
    }

    [Fact]
    public async Task Loudness_is_normalised_and_can_be_restored()
    {
        var job = await JobAsync(await Clips.MakeAsync("wav", "-af volume=-12dB", Clips.Tones(1, 440, 660)), _first);
        var normalised = (await (job with { Goal = job.Goal with { Lufs = -23 } }).RunAsync())!;
        Assert.Equal(
            -23,
            await FigureAsync(normalised.Catalogue.Audio[0], "Input Integrated:", "-af", "loudnorm=print_format=summary"),
            0.5
        );
        var restored = (await (job with { Served = normalised }).RunAsync())!;
        Assert.Equal(job.Served.Catalogue.Objects.Select(each => each.Sha256), restored.Catalogue.Objects.Select(each => each.Sha256));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Normalising_neither_clips_peaks_nor_raises_silence()
    {
        var job = await JobAsync(await Clips.MakeAsync("wav", "", "aevalsrc='sin(880*PI*t)*if(between(t,1,1.02),0.5,0.02)':d=2"), _first);
        var goal = job.Goal with { Lufs = -10 };
        var loud = (await (job with { Goal = goal }).RunAsync())!;
        Assert.Equal(-1, await FigureAsync(loud.Catalogue.Audio[0], "max_volume:", "-af", "volumedetect"), 0.5);
        Assert.Null(await ((await JobAsync(await Clips.MakeAsync("wav", "", "aevalsrc=0:d=1"), _first)) with { Goal = goal }).RunAsync());
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_copied_rendition_that_cannot_be_beaten_stays()
    {
        var source = await Clips.MakeAsync("mp4", "-c:v libx264 -preset slow -crf 38 -g 18 -pix_fmt yuv420p", Moving);
        var job = await JobAsync(source, _first.ForStreaming() with { SegmentSeconds = 1, Ladder = [new(96, 400), new(64, 200)] });
        Assert.True(job.Served.Plan.Video!.Renditions[0].IsCopied);
        var video = (await job.RunAsync())!;
        Assert.Same(job.Served.Catalogue.Video[0], video.Catalogue.Video[0]);
        Assert.Equal(1, video.Catalogue.Optimization!.Renditions[0].Ssim);
    }

    /// <summary>A remuxed container, a trim, a frame that outlasts segments, and interlacing.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("ts", "", 0)]
    [InlineData("mp4", "", 0.6)]
    [InlineData("mkv", "-vf setpts=PTS+gt(N\\,11)*14/TB -fps_mode passthrough", 0)]
    [InlineData("mp4", "-vf setfield=tff -flags +ildct", 0)]
    public async Task New_renditions_are_cut_as_the_served_ones(string extension, string options, double start)
    {
        var source = await Clips.MakeAsync(extension, $"{Clips.H264} -pix_fmt yuv420p {options}", Moving);
        var seconds = extension == "mkv" ? 6 : 0.8;
        var job = await JobAsync(
            source,
            _first with
            {
                SegmentSeconds = seconds,
                Range = new(start, null),
                Ladder = [new(96, 400), new(64, 200)],
            }
        );
        var video = (await job.RunAsync())!;
        Assert.All(video.Catalogue.Optimization!.Renditions, each => Assert.InRange(each.Ssim, 0.97, 1));
        Assert.All(video.Catalogue.Tracks, track => Assert.Equal(Cuts(job.Served.Catalogue.Video[0]), Cuts(track)));

        static IEnumerable<(long, long, int)> Cuts(Track track) => track.Segments.Select(each => (each.Start, each.Duration, each.Samples));
    }

    private static async Task<Optimizer> JobAsync(string source, MediaSettings settings) =>
        new(source, await Pipeline.RunAsync(source, settings));

    private static string[] Variants(Published video) =>
        [.. File.ReadLines(video.Master).Where(line => line.StartsWith("#EXT-X-STREAM-INF", StringComparison.Ordinal))];

    private static Task<string> JoinAsync(Track track) =>
        Clips.JoinAsync([track.Init.Key, .. track.Segments.Select(each => each.Object.Key)]);

    private static async Task<double> FigureAsync(Track track, string label, params string[] arguments)
    {
        var (_, messages) = await Tool.RunAsync("ffmpeg", ["-v", "info", "-i", await JoinAsync(track), .. arguments, "-f", "null", "-"]);
        return double.Parse(messages.Split(label)[^1].TrimStart().Split(' ', '\n')[0], CultureInfo.InvariantCulture);
    }
}
