using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>The index of an MP4 or QuickTime file. It says which bytes a task needs, so that the others can be fetched later.</summary>
/// <param name="Tracks">One picture track and the sound, by ffmpeg's stream index.</param>
/// <param name="MediaEnd">The position after the media data.</param>
internal sealed record Mp4Index(IReadOnlyDictionary<int, SampleTable> Tracks, long MediaEnd)
{
    /// <summary>Ten hours at 60 pictures a second, with sound. Each sample takes 32 bytes of memory.</summary>
    private const int MaxSamples = 4_000_000;

    private const int MaxBytes = 64 << 20;
    private const int MaxTopLevelBoxes = 16;

    /// <summary>Each track looks through the boxes of the <c>moov</c>, so the work grows with the square of their number.</summary>
    private const int MaxMovieBoxes = 128;

    /// <summary>Samples that ffmpeg can read beyond those it needs: up to 16 for reordering, and up to 40 to find the frame rate.</summary>
    private const int ReadAhead = 96;

    /// <summary>The demuxer seeks by decode times, so this near to a key frame it can choose the neighbour.</summary>
    public const double SeekToleranceSeconds = 0.2;

    /// <summary>H.264, HEVC (also with Dolby Vision) and MPEG-4 audio. Only the probe shows whether the latter is AAC.</summary>
    private static readonly string[] _codings = ["avc1", "avc3", "hvc1", "hev1", "dvh1", "dvhe", "mp4a"];

    /// <summary>Fetches everything but the media data, and as much of that as a probe reads.</summary>
    /// <returns><see langword="null"/> for other containers and sample entries, and for fragmented, unusual or malformed files.</returns>
    public static async Task<Mp4Index?> FetchAsync(SourceFile source, CancellationToken ct)
    {
        // Without a buffer, which would keep the zeros of what is fetched later.
        await using FileStream file = new(source.Path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
        await source.FetchAsync([(0, BoxHeader.MaxLength)], ct);
        var (boxes, mediaEnd, movie) = (0, 0L, (byte[]?)null);
        await foreach (var (offset, box) in BoxHeader.ReadAsync(file, ct))
        {
            if (box.Length > source.Bytes - offset || (offset == 0 && box.Type != "ftyp") || ++boxes > MaxTopLevelBoxes)
            {
                return null;
            }
            var end = offset + box.Length;
            var isMedia = box.Type == "mdat" && mediaEnd == 0;
            mediaEnd = isMedia ? end : mediaEnd;
            await source.FetchAsync([isMedia ? (end, source.Bytes) : (offset, end + BoxHeader.MaxLength)], ct);
            if (box is { Type: "moov", Length: <= MaxBytes } && movie is null)
            {
                movie = new byte[box.Length - box.HeaderLength];
                file.Position = offset + box.HeaderLength;
                await file.ReadExactlyAsync(movie, ct);
            }
        }

        var tracks = ReadTracks(movie);
        if (
            tracks.Values.Count(track => track.IsVideo) != 1
            || tracks.Values.Any(track => track.EndOf(track.Count) > mediaEnd || !_codings.Contains(track.Coding))
        )
        {
            return null;
        }
        Mp4Index index = new(tracks, mediaEnd);
        await source.FetchAsync([(0, index.ProbedBytes)], ct);
        return index;
    }

    public int VideoStream { get; } = Tracks.Single(track => track.Value.IsVideo).Key;

    public SampleTable Video => Tracks[VideoStream];

    /// <summary>The time of the last sample that any track shows, in seconds.</summary>
    public double LastSeconds => Tracks.Values.Max(LastSecondsOf);

    private long ProbedBytes => Tracks.Values.Max(track => track.EndOf(ReadAhead));

    /// <summary>
    /// Returns the times for <see cref="PictureSamples"/>, in seconds. Each is a little after a key frame, so that only that one is needed.
    /// </summary>
    public double[] SampleStarts()
    {
        var times = KeyFrameSeconds();
        var first = Math.Max(0, times[0]);
        return
        [
            .. PictureSamples
                .Starts(first, LastSecondsOf(Video) - first)
                .Select(start => Math.Max(0, times[LastUntil(times, start)] + (2 * SeekToleranceSeconds))),
        ];
    }

    /// <summary>Returns the bytes of the pictures that ffmpeg reads after a seek to each of these times, in seconds.</summary>
    public IEnumerable<(long Start, long End)> RangesAt(IEnumerable<double> starts, int pictures)
    {
        var times = KeyFrameSeconds();
        return starts
            .SelectMany(start => (double[])[start - SeekToleranceSeconds, start, start + SeekToleranceSeconds])
            .Select(start => Video.SyncSamples[LastUntil(times, start)])
            .Select(key => (Video.Offsets[key], Video.EndOf(key + pictures)));
    }

    private static double LastSecondsOf(SampleTable track) =>
        track.SecondsOf(Enumerable.Range(0, track.Count).LastOrDefault(track.IsShown));

    private double[] KeyFrameSeconds() => Array.ConvertAll(Video.SyncSamples, Video.SecondsOf);

    private static int LastUntil(double[] times, double end) => Math.Max(0, Array.FindLastIndex(times, time => time <= end));

    /// <summary>Returns the bytes that ffmpeg reads if it discards the video.</summary>
    /// <param name="seekSeconds">The audio is read from the video's key frame before this time.</param>
    public IEnumerable<(long Start, long End)> AudioRanges(double? seekSeconds, double? untilSeconds)
    {
        var keys = KeyFrameSeconds();
        var start = seekSeconds is { } seek ? Math.Min(seek, keys[LastUntil(keys, seek - SeekToleranceSeconds)]) - 1 : double.MinValue;
        var samples =
            from track in Tracks.Values
            where !track.IsVideo
            from sample in Enumerable.Range(0, track.Count).Where(sample => IsRead(track, sample))
            select (track.Offsets[sample], track.EndOf(sample));
        return samples.Concat([(0, ProbedBytes), (MediaEnd, long.MaxValue)]);

        // A seek beyond a track's end finds its last sample.
        bool IsRead(SampleTable track, int sample) =>
            (track.SecondsOf(sample) >= start || sample == track.Count - 1) && track.SecondsOf(sample) <= (untilSeconds ?? double.MaxValue);
    }

    /// <summary>Finds how much of the file each segment and each chunk of a plan needs.</summary>
    public SourceLayout LayoutOf(MediaPlan plan, SourceIndex index, double startSeconds)
    {
        var ends = new long[plan.Video!.Segments.Count];
        foreach (var (stream, track) in Tracks)
        {
            var timeBase = index.Streams[stream].Base;
            for (int segment = 0, sample = 0; segment < ends.Length; segment++)
            {
                var end = VideoPlan.SecondsOf(plan.OriginTicks + plan.Video.EndOf(segment));
                while (sample < track.Count && timeBase.ToSeconds(track.Times[sample]) < end)
                {
                    sample++;
                }
                ends[segment] = Math.Max(ends[segment], track.EndOf(sample + ReadAhead));
            }
        }
        return new(ends, MediaEnd) { ProbedBytes = ProbedBytes, Chunks = ChunkRanges.Of(Video, plan, startSeconds) };
    }

    /// <returns>No tracks if any of them cannot be read.</returns>
    internal static Dictionary<int, SampleTable> ReadTracks(ReadOnlyMemory<byte> movie)
    {
        try
        {
            if (Box.Enumerate(movie).Skip(MaxMovieBoxes).Any() || Box.TryFind(movie, "mvex") is not null)
            {
                return [];
            }

            Dictionary<int, SampleTable> tracks = [];
            var left = MaxSamples;
            foreach (var (stream, track) in Box.Enumerate(movie).Where(box => box.Type == "trak").Index())
            {
                if (Box.HandlerType(Box.Find(track.Body, "mdia/hdlr").Body) is "vide" or "soun")
                {
                    tracks[stream] = new(track.Body, movie, left);
                    left -= tracks[stream].Count;
                }
            }
            return tracks;
        }
        catch (InvalidDataException)
        {
            return []; // the demuxer decides whether the file is readable
        }
    }
}
