using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Encodes a chunk: one decode, one filter graph, all renditions. Each frame belongs to exactly one chunk (trimmed by source time) and
/// keeps its time (passthrough). Each segment starts with an IDR frame, forced there.
/// </summary>
internal static class ChunkArguments
{
    public const string TilesName = "tiles.mjpeg";
    public const string PosterName = "poster.jpg";

    /// <summary>Lists the decoded frames: see <see cref="FilterGraph.ListsFrames"/>.</summary>
    public const string FramesName = "frames.txt";

    /// <summary>Filters that options of h264_metadata follow. SEI goes first, because that refuses any that is malformed.</summary>
    public const string Metadata = "filter_units=remove_types=6,h264_metadata=";

    /// <summary>Declares a frame rate to h264_metadata. A source can have none or a wrong one, and GStreamer times frames by it.</summary>
    public static string TickRate(double frameRate) => $"tick_rate={2 * (int)Math.Round(frameRate * 1000)}/1000";

    public static string OutputName(RenditionPlan rendition) => $"{rendition.Name}.mp4";

    /// <summary>Returns the arguments of two processes that encode a half of the first segment each.</summary>
    public static IReadOnlyList<string>[] Halves(MediaPlan plan, ChunkPlan chunk, HalfPlan half, string sourcePath)
    {
        // For its process, each half is a segment.
        var segments = plan.Video!.Segments;
        var halved = plan with { Video = plan.Video with { Segments = [segments[0], half.Frames, .. segments.Skip(1)] } };
        return
        [
            Build(halved, chunk, sourcePath, chunk.SeekSeconds, coversHoles: false, isHalf: true),
            Build(halved, chunk with { FirstSegment = 1 }, sourcePath, half.SeekSeconds, coversHoles: false, isHalf: true),
        ];
    }

    /// <param name="seekSeconds">Where reading starts, or <see langword="null"/> for the beginning of the file.</param>
    public static IReadOnlyList<string> Build(
        MediaPlan plan,
        ChunkPlan chunk,
        string sourcePath,
        double? seekSeconds,
        bool coversHoles,
        bool isHalf = false
    )
    {
        var video = plan.Video!;
        var mode = Mode(video.Picture, coversHoles);
        var profile = EncoderProfile.ForFile(plan.Settings) with
        {
            IsHalf = isHalf,
            AllowsBFrames = video.Delay is null || video.Delay >= EncoderProfile.ReorderDepth * video.MaxFrameGap,
            DeclaresRate = video.Delay is not null && !video.RepeatsStills,
        };
        return
        [
            .. FfmpegArguments.Quiet,
            .. plan.For(chunk).CopiesTop ? ["-xerror"] : Array.Empty<string>(), // or the decoder conceals some damage silently
            .. Input(plan, sourcePath, seekSeconds, chunk.DecoderThreads),
            "-filter_complex",
            FilterGraph.Build(plan, chunk, coversHoles),
            .. FilterGraph.ListsFrames(plan, chunk, coversHoles)
                ? [.. Output(FilterGraph.FramesLabel), "-c:v", "wrapped_avframe", "-f", "framecrc", FramesName]
                : Array.Empty<string>(),
            .. video.Renditions.SelectMany((each, index) => chunk.Has(each) && !each.IsCopied ? Encode(each, index) : []),
            .. chunk.TileTicks.Count > 0 ? Image(FilterGraph.TilesLabel, TilesName, 5, mode) : [],
            .. chunk.PosterTick is not null ? Image(FilterGraph.PosterLabel, PosterName, 3, mode) : [],
        ];

        string[] Output(string label) => ["-map", $"[{label}]", "-fps_mode", mode, "-enc_time_base", $"1/{VideoPlan.Timescale}"];

        IEnumerable<string> Encode(RenditionPlan rendition, int index) =>
            [
                .. Output(FilterGraph.RenditionLabel(index)),
                .. profile.Video(rendition, video.FrameRate, video.Picture.Colours),
                // x264 must spend bits by the frames' real times, and then declares no frame rate itself.
                .. video.RepeatsStills ? ["-bsf:v", Metadata + TickRate(video.FrameRate)] : Array.Empty<string>(),
                .. ForcedKeyFrames(plan, chunk, coversHoles),
                "-video_track_timescale",
                $"{VideoPlan.Timescale}",
                .. Muxer,
                OutputName(rendition),
            ];
    }

    /// <summary>Gives the outputs that take only a few frames their own filter graphs.</summary>
    public static IReadOnlyList<string> WithImagesApart(IReadOnlyList<string> arguments)
    {
        var at = arguments.ToList().IndexOf("-filter_complex");
        if (at < 0)
        {
            return arguments;
        }
        var graphs = FilterGraph.WithImagesApart(arguments[at + 1]).SelectMany(graph => (string[])["-filter_complex", graph]);
        return [.. arguments.Take(at), .. graphs, .. arguments.Skip(at + 2)];
    }

    public static string[] Input(MediaPlan plan, string sourcePath, double? seekSeconds, int? decoderThreads = null)
    {
        var (video, threads) = (plan.Video!, plan.Settings.Threads);
        return
        [
            "-filter_complex_threads",
            $"{threads}",
            "-threads",
            $"{decoderThreads ?? threads}",
            .. FfmpegArguments.Input(plan.Demuxer),
            .. GeometryFilters.InputOptions(video.Picture, video.StreamIndex),
            "-copyts",
            "-noaccurate_seek",
            .. seekSeconds is { } seek ? ["-ss", $"{seek:0.000}"] : Array.Empty<string>(),
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
        ];
    }

    /// <summary>Forces a key frame at each segment. The encoder makes no others, so each segment is one fragment.</summary>
    private static IEnumerable<string> ForcedKeyFrames(MediaPlan plan, ChunkPlan chunk, bool coversHoles)
    {
        var cuts = plan.Video!.Segments.Skip(chunk.FirstSegment + 1)
            .Take(chunk.SegmentCount - 1)
            .Select(segment =>
                coversHoles
                    ? OutputClock.SecondsOfTicks(segment.Start + OutputClock.ShiftTicks)
                    : OutputClock.FromSource(segment.Cut, plan.OriginTicks)
            )
            .ToList();
        return cuts.Count == 0 ? [] : ["-force_key_frames", string.Join(',', cuts)];
    }

    public static IReadOnlyList<string> Muxer { get; } =
    [
        .. FfmpegArguments.OnlyMedia,
        "-avoid_negative_ts",
        "disabled",
        "-movie_timescale", // its default differs between versions
        "1000",
        "-use_editlist",
        "0",
        "-f",
        "mp4",
        "-movflags",
        "+frag_keyframe+empty_moov+default_base_moof+frag_discont+skip_trailer",
    ];

    /// <summary>
    /// Where pictures change their size, the filters forget the previous frame, and those that cover holes start over. ffmpeg itself
    /// must then drop frames whose time has passed.
    /// </summary>
    private static string Mode(PictureFormat picture, bool coversHoles) =>
        picture.RestartsFilters && (picture.DropRepeated || coversHoles) ? "vfr" : "passthrough";

    private static string[] Image(string label, string name, int quality, string mode) =>
        ["-map", $"[{label}]", "-fps_mode", mode, .. EncoderProfile.Jpeg(quality), name];
}
