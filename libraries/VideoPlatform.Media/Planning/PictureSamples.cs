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

    /// <summary>Whether the decoder reported an error at any point.</summary>
    public bool HasErrors { get; private init; }

    /// <summary>Returns the times of the points, in seconds. Reading starts at the key frame before each.</summary>
    public static IEnumerable<double> Starts(double first, double duration)
    {
        var points = duration > 0 ? Points : 1;
        return Enumerable.Range(0, points).Select(i => first + (i * duration / points));
    }

    /// <exception cref="MediaUnusableException">No picture can be decoded.</exception>
    public static Task<PictureSamples> ReadAsync(SourceProbe prober, string path, IMediaAnalysis probe, CancellationToken ct) =>
        ReadAsync(prober, path, probe.Demuxer, probe.Video!.Index, Starts(probe.StartSeconds, probe.DurationSeconds), ct);

    /// <summary>Fetches and reads the pictures that an index points to. This needs no probe, so it can run beside one.</summary>
    /// <exception cref="MediaUnusableException">No picture can be decoded.</exception>
    public static async Task<PictureSamples> ReadAsync(SourceProbe prober, SourceFile source, Mp4Index index, CancellationToken ct)
    {
        var starts = index.SampleStarts();
        await source.FetchAsync(index.RangesAt(starts, Packets), ct);
        return await ReadAsync(prober, source.Path, "mov", index.VideoStream, starts, ct);
    }

    private static async Task<PictureSamples> ReadAsync(
        SourceProbe prober,
        string path,
        string demuxer,
        int stream,
        IEnumerable<double> starts,
        CancellationToken ct
    )
    {
        List<(PictureSize Size, bool IsInterlaced)> frames = [];
        var isReordered = false;
        var messages = await ReadIntervalsAsync(string.Join(',', starts.Select(start => $"{start:0.###}%+#{Packets}")));
        if (frames.Count == 0)
        {
            await ReadIntervalsAsync($"%+#{FirstPackets}");
        }
        if (frames.Count == 0)
        {
            throw new MediaUnusableException("The file is damaged: none of its pictures can be decoded.");
        }
        var sizes = frames.GroupBy(frame => frame.Size).ToList();
        return new(
            sizes.Count == 1
                ? null
                : sizes.MaxBy(size => (size.Count() >= MinPart * frames.Count, (long)size.Key.Width * size.Key.Height))!.Key,
            frames.Exists(frame => frame.IsInterlaced),
            frames.Exists(frame => !frame.IsInterlaced),
            isReordered
        )
        {
            HasErrors = messages.Length > 0,
        };

        Task<string> ReadIntervalsAsync(string intervals) =>
            prober.ReadAsync(
                path,
                demuxer,
                [
                    "-select_streams",
                    $"{stream}",
                    "-read_intervals",
                    intervals,
                    "-show_entries",
                    "stream=has_b_frames:frame=width,height,sample_aspect_ratio,interlaced_frame",
                ],
                fields =>
                {
                    // A line for each picture: WIDTH,HEIGHT,ASPECT,INTERLACED and possibly side data. The last line is the stream's
                    // has_b_frames.
                    if (fields is [var reordered])
                    {
                        isReordered |= int.TryParse(reordered, out var kept) && kept > 0;
                    }
                    else if (fields.Length >= 4 && int.TryParse(fields[0], out var width) && int.TryParse(fields[1], out var height))
                    {
                        frames.Add((new(width, height, AspectOf(fields[2])), fields[3] == "1"));
                    }
                },
                ct
            );
    }

    private static double AspectOf(string text) =>
        text.Split(':') is [var across, var down] && int.TryParse(across, out var x) && int.TryParse(down, out var y) && x > 0 && y > 0
            ? (double)x / y
            : 1;
}

/// <param name="Aspect">Width of a pixel divided by its height.</param>
internal sealed record PictureSize(int Width, int Height, double Aspect);
