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

    public static string OutputName(RenditionPlan rendition) => $"{rendition.Name}.mp4";

    /// <param name="seekSeconds">Where reading starts, or <see langword="null"/> for the beginning of the file.</param>
    public static IReadOnlyList<string> Build(MediaPlan plan, ChunkPlan chunk, string sourcePath, double? seekSeconds, bool coversHoles) =>
        Build(plan, chunk, sourcePath, seekSeconds, coversHoles, isHalf: false);

    /// <summary>Returns the arguments of two processes that encode a half of the chunk's only segment each.</summary>
    public static IReadOnlyList<string>[] Halves(MediaPlan plan, ChunkPlan chunk, HalfPlan half, string sourcePath)
    {
        // For its process, each half is a segment.
        var (segments, next) = (plan.Video!.Segments, chunk.FirstSegment + 1);
        var halved = plan with { Video = plan.Video with { Segments = [.. segments.Take(next), half.Frames, .. segments.Skip(next)] } };
        return
        [
            Half(chunk.FirstSegment, chunk.SeekSeconds, tick => tick < half.Frames.Start),
            Half(next, half.SeekSeconds, tick => tick >= half.Frames.Start),
        ];

        IReadOnlyList<string> Half(int segment, double? seekSeconds, Func<long, bool> has)
        {
            var part = chunk with
            {
                FirstSegment = segment,
                TileTicks = [.. chunk.TileTicks.Where(has)],
                PosterTick = chunk.PosterTick is { } poster && has(poster) ? poster : null,
            };
            return Build(halved, part, sourcePath, seekSeconds, coversHoles: false, isHalf: true);
        }
    }

    private static IReadOnlyList<string> Build(
        MediaPlan plan,
        ChunkPlan chunk,
        string sourcePath,
        double? seekSeconds,
        bool coversHoles,
        bool isHalf
    )
    {
        var video = plan.Video!;
        var threads = $"{plan.Settings.Threads}";
        return
        [
            .. FfmpegArguments.Quiet,
            "-filter_complex_threads",
            threads,
            "-threads",
            threads,
            .. FfmpegArguments.Input(plan.Demuxer),
            "-copyts",
            "-noaccurate_seek",
            .. seekSeconds is { } seek ? ["-ss", $"{seek:0.000}"] : Array.Empty<string>(),
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
            "-filter_complex",
            FilterGraph.Build(plan, chunk, coversHoles),
            .. video.Renditions.SelectMany((rendition, i) => Rendition(plan, chunk, rendition, i, coversHoles, isHalf)),
            .. chunk.TileTicks.Count > 0 ? Image(FilterGraph.TilesLabel, TilesName, "5", video.Picture) : [],
            .. chunk.PosterTick is not null ? Image(FilterGraph.PosterLabel, PosterName, "3", video.Picture) : [],
        ];
    }

    private static IEnumerable<string> Rendition(
        MediaPlan plan,
        ChunkPlan chunk,
        RenditionPlan rendition,
        int index,
        bool coversHoles,
        bool isHalf
    )
    {
        var colours = plan.Video!.Picture.Colours;
        return
        [
            "-map",
            $"[{FilterGraph.RenditionLabel(index)}]",
            "-pix_fmt",
            "yuv420p",
            .. VideoEncoders.Arguments(plan.Settings, rendition, plan.Video.FrameRate, isHalf),
            .. ForcedKeyFrames(plan, chunk, coversHoles),
            "-colorspace",
            colours.Matrix,
            "-color_primaries",
            colours.Primaries,
            "-color_trc",
            colours.Transfer,
            "-color_range",
            "tv",
            "-fps_mode",
            Mode(plan.Video.Picture),
            "-enc_time_base",
            $"1/{VideoPlan.Timescale}",
            "-video_track_timescale",
            $"{VideoPlan.Timescale}",
            .. Muxer,
            OutputName(rendition),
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
    /// Filters drop repeated frames, but forget the previous frame where pictures change their size. ffmpeg itself must do it there.
    /// </summary>
    private static string Mode(PictureFormat picture) => picture is { ChangesSize: true, DropRepeated: true } ? "vfr" : "passthrough";

    private static string[] Image(string label, string name, string quality, PictureFormat picture) =>
        [
            "-map",
            $"[{label}]",
            "-c:v",
            "mjpeg",
            "-threads",
            "1",
            "-q:v",
            quality,
            "-fps_mode",
            Mode(picture),
            .. FfmpegArguments.BitExact,
            "-f",
            "mjpeg",
            name,
        ];
}
