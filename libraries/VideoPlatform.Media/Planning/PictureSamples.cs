using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Picture properties that can change within a source, but that containers declare once or not at all. Measured on a few pictures at evenly
/// spread key frames.
/// </summary>
/// <param name="Largest">The size with the most pixels among those of at least a tenth of the samples, or among all if none has so
/// many. <see langword="null"/> if all have the same size.</param>
/// <param name="IsInterlaced">Whether any sample is interlaced. Others can be progressive.</param>
/// <param name="IsReordered">Whether pictures are stored in another order than they are shown.</param>
internal sealed record PictureSamples(PictureSize? Largest, bool IsInterlaced, bool IsProgressive, bool IsReordered)
{
    private const int Points = 20;

    /// <summary>Number of packets to read at each point. A decoder can hold back the first picture.</summary>
    private const int Packets = 2;

    /// <summary>Number of packets to read from the beginning if seeking finds no key frame.</summary>
    private const int FirstPackets = 100;

    private const double MinPart = 0.1;
    private const int MaxFields = 20_000;

    private const string Entries =
        "stream=has_b_frames:frame=width,height,sample_aspect_ratio,interlaced_frame:"
        + "frame_side_data=side_data_type,displaymatrix,max_luminance,max_content";

    /// <summary>Whether the decoder reported an error at any point.</summary>
    public bool HasErrors { get; private init; }

    public bool ChangesAspect { get; private init; }

    /// <summary>Whether pictures of one size differ in their aspect. Unlike a new size, that does not restart ffmpeg's filters.</summary>
    public bool ChangesOnlyAspect { get; private init; }

    public bool HasCaptions { get; init; }

    /// <summary>The different display matrices that frames carry, as ffprobe prints them.</summary>
    public IReadOnlyList<string> Matrices { get; private init; } = [];

    /// <summary>The content's and the mastering display's peak in cd/m², as ffprobe prints them.</summary>
    public (string? Content, string? Display) Peaks { get; private init; }

    /// <summary>Returns the times of the points, in seconds. Reading starts at the key frame before each.</summary>
    public static IEnumerable<double> Starts(double first, double duration)
    {
        var points = duration > 0 ? Points : 1;
        return Enumerable.Range(0, points).Select(i => first + (i * duration / points));
    }

    /// <param name="seconds">The length over which the samples are spread.</param>
    /// <exception cref="MediaUnusableException">No picture can be decoded.</exception>
    public static async Task<PictureSamples> ReadAsync(
        SourceProbe prober,
        string path,
        IMediaAnalysis probe,
        double seconds,
        CancellationToken ct
    ) =>
        await ReadAsync(prober, path, probe.Demuxer, probe.Video!.Index, Starts(probe.StartSeconds, seconds), ct)
        ?? throw probe.Undecodable();

    /// <summary>Fetches and reads the pictures that an index points to. This needs no probe, so it can run beside one.</summary>
    /// <returns><see langword="null"/> if no frame can be decoded.</returns>
    public static async Task<PictureSamples?> ReadAsync(SourceProbe prober, SourceFile source, Mp4Index index, CancellationToken ct)
    {
        var starts = index.SampleStarts();
        await source.FetchAsync(index.RangesAt(starts, Packets), ct);
        return await ReadAsync(prober, source.Path, "mov", index.VideoStream, starts, ct);
    }

    private static async Task<PictureSamples?> ReadAsync(
        SourceProbe prober,
        string path,
        string demuxer,
        int stream,
        IEnumerable<double> starts,
        CancellationToken ct
    )
    {
        List<(PictureSize Size, bool IsInterlaced)> frames = [];
        List<(string Name, string Value)> seen = [];
        var messages = await ReadIntervalsAsync(string.Join(',', starts.Select(start => $"{start:0.###}%+#{Packets}")));
        if (frames.Count == 0)
        {
            await ReadIntervalsAsync($"%+#{FirstPackets}");
        }
        if (frames.Count == 0)
        {
            return null;
        }
        var values = seen.Distinct().ToLookup(field => field.Name, field => field.Value);
        var sizes = frames.GroupBy(frame => frame.Size).ToList();
        return new(
            sizes.Count == 1
                ? null
                : sizes.MaxBy(size => (size.Count() >= MinPart * frames.Count, size.Key.Aspect * size.Key.Width * size.Key.Height))!.Key,
            frames.Exists(frame => frame.IsInterlaced),
            frames.Exists(frame => !frame.IsInterlaced),
            values["has_b_frames"].Any(kept => kept != "0")
        )
        {
            HasErrors = messages.Length > 0,
            ChangesAspect = sizes.DistinctBy(size => size.Key.Aspect).Skip(1).Any(),
            ChangesOnlyAspect = sizes.DistinctBy(size => (size.Key.Width, size.Key.Height)).Count() < sizes.Count,
            HasCaptions = values["side_data_type"].Any(type => type.Contains("Closed Captions")),
            Matrices = [.. values["displaymatrix"]],
            Peaks = (values["max_content"].FirstOrDefault(), values["max_luminance"].FirstOrDefault()),
        };

        Task<string> ReadIntervalsAsync(string intervals) =>
            prober.ReadAsync(
                path,
                demuxer,
                [
                    .. "-skip_loop_filter all".Split(' '), // the pixels are not used
                    .. $"-select_streams {stream} -read_intervals {intervals} -show_entries {Entries} -of compact=item_sep=,".Split(' '),
                ],
                Add,
                ct
            );

        void Add(string[] fields)
        {
            // Newer versions put the side data's type and a colon before a name.
            var line = fields.Select(field => field.Split('=', 2)).Select(pair => (pair[0].Split(':')[^1], pair[^1])).ToList();
            seen.AddRange(line.Take(MaxFields - seen.Count));
            if (
                line is [_, ("width", var across), ("height", var down), (_, var aspect), (_, var interlaced), ..]
                && int.TryParse(across, out var width)
                && int.TryParse(down, out var height)
            )
            {
                frames.Add((new(width, height, AspectOf(aspect)), interlaced == "1"));
            }
        }
    }

    public static double AspectOf(string text) =>
        text.Split(':') is [var across, var down] && int.TryParse(across, out var x) && int.TryParse(down, out var y) && x > 0 && y > 0
            ? (double)x / y
            : 1;
}

/// <param name="Aspect">Width of a pixel divided by its height.</param>
internal sealed record PictureSize(int Width, int Height, double Aspect);
