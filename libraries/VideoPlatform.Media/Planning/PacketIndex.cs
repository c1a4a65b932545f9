using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Reads the timestamps of all packets by demuxing, without decoding. They place segment boundaries on real frames and give each segment's
/// frame count.
/// </summary>
internal static class PacketIndex
{
    /// <summary>
    /// Codecs with one frame per packet. Others are decoded once to count frames: VP8 has hidden frames, Theora repeats frames, and
    /// interlaced video can have a packet per field.
    /// </summary>
    private static readonly HashSet<string> _onePacketOneFrame =
    [
        "h264",
        "hevc",
        "vp9",
        "av1",
        "mpeg1video",
        "mpeg2video",
        "mpeg4",
        "mjpeg",
        "prores",
        "dnxhd",
        "ffv1",
        "rawvideo",
    ];

    /// <param name="sampling">Finds out, meanwhile, whether any picture is interlaced: two packets can then be one picture.</param>
    public static async Task<SourceIndex> ReadAsync(
        SourceProbe prober,
        string path,
        IMediaAnalysis probe,
        Task<PictureSamples?> sampling,
        CutIndex? cuts,
        int maxFrames,
        CancellationToken ct
    )
    {
        var streams = probe.Raw.Streams.ToDictionary(stream => stream.Index, stream => new StreamTimes(TimeBase.Of(stream), maxFrames));
        var video = probe.Video;
        List<long> keyFrames = [];
        GopIndex gops = new();
        await prober.ReadAsync(
            path,
            probe.Demuxer,
            ["-show_entries", "packet=stream_index,pts,duration,size,flags"],
            fields =>
            {
                // stream_index,pts,duration,size,flags; side data can follow.
                if (fields.Length < 5 || !int.TryParse(fields[0], out var index) || !streams.TryGetValue(index, out var times))
                {
                    return;
                }
                cuts?.Add(index, times.Base, fields);
                if (index == video?.Index && long.TryParse(fields[1], out var pts) && int.TryParse(fields[3], out var size))
                {
                    gops.Add(times.Base.ToTicks(pts), size, fields[4].Contains('K'), !fields[4].Contains('D'));
                }
                if (!fields[4].Contains('D'))
                {
                    times.Add(fields[1], fields[2], keep: index == video?.Index);
                    if (index == video?.Index && fields[4].Contains('K') && long.TryParse(fields[1], out var time))
                    {
                        keyFrames.Add(times.Base.ToTicks(time));
                    }
                }
            },
            ct
        );
        foreach (var times in streams.Values)
        {
            times.Complete();
        }

        if (video is null)
        {
            return new SourceIndex(null, streams);
        }
        var packets = streams[video.Index];
        var isInterlaced = video.IsInterlaced || (await sampling)?.IsInterlaced == true;
        var aspects = (await sampling)?.ChangesAspect == true ? new AspectChanges() : null;
        if (packets.MissingTimes == 0 && !isInterlaced && aspects is null && _onePacketOneFrame.Contains(video.CodecName!))
        {
            return SourceIndex.Of(probe, streams, keyFrames) with { Gops = gops };
        }

        var frames = new StreamTimes(packets.Base, maxFrames);
        await prober.ReadAsync(
            path,
            probe.Demuxer,
            // ffprobe prints the names that it knows: pkt_duration until 6.1, duration from 6.0.
            [
                "-select_streams",
                $"{video.Index}",
                "-show_entries",
                "frame=best_effort_timestamp,pkt_duration,duration,sample_aspect_ratio",
            ],
            fields =>
            {
                if (fields.Length >= 2)
                {
                    frames.Add(fields[0], fields[1], keep: true);
                }
                if (aspects is not null && long.TryParse(fields[0], out var time))
                {
                    aspects.Add(frames.Base.ToTicks(time), PictureSamples.AspectOf(fields.FirstOrDefault(each => each.Contains(':'), "")));
                }
            },
            ct
        );
        frames.Complete();
        return new SourceIndex(FrameTimes.From(frames, probe.EndSeconds), streams) { Aspects = aspects };
    }
}

/// <param name="Frames"><see langword="null"/> without video.</param>
internal sealed record SourceIndex(FrameTimes? Frames, IReadOnlyDictionary<int, StreamTimes> Streams)
{
    /// <summary>Set if each packet of the video is one frame.</summary>
    public GopIndex? Gops { get; init; }

    /// <summary>Set if the sampled pictures differ in their pixel aspect.</summary>
    public AspectChanges? Aspects { get; init; }

    public long EndTicks => Streams.Values.Where(times => times.Count > 0).Select(times => times.End).DefaultIfEmpty(0).Max();

    /// <summary>Creates the index of a source that has one frame in each packet of its picture.</summary>
    public static SourceIndex Of(IMediaAnalysis probe, IReadOnlyDictionary<int, StreamTimes> streams, IEnumerable<long> keyFrames)
    {
        // An MP4 has an index of all frames. After a frame that it wrongly calls a key frame, the H.264 decoder leaves frames out, which is
        // noticed. The HEVC decoder shows damaged ones.
        var seeksExactly = probe is { Demuxer: "mov", Video.CodecName: "h264" };
        var found = FrameTimes.From(streams[probe.Video!.Index], probe.EndSeconds);
        return new(
            seeksExactly && found is { Repeated: 0, Strays: 0 } ? found with { KeyFrames = [.. keyFrames.Order()] } : found,
            streams
        );
    }
}

/// <summary>The times of one stream, in source time in ticks of 1/90000 s.</summary>
internal sealed class StreamTimes(TimeBase timeBase, int maxKept)
{
    /// <summary>A single packet that is this far from its neighbours has a wrong time, unless reordering explains it.</summary>
    private const long StrayTicks = 10 * VideoPlan.Timescale;

    /// <summary>Packets this many places apart are in presentation order: encoders write at most 16 B-frames in a row.</summary>
    private const int ReorderReach = 17;

    private readonly List<long> _starts = [];
    private readonly List<long> _durations = [];
    private readonly List<long> _before = [];
    private readonly List<(long Start, long Duration, bool Keep)> _held = [];

    public TimeBase Base => timeBase;

    public int Count { get; private set; }

    /// <summary>Number of packets without a presentation time.</summary>
    public int MissingTimes { get; private set; }

    /// <summary>Number of packets left out because their time is far from both neighbours, which are close to each other.</summary>
    public int Strays { get; private set; }

    public long Start { get; private set; } = long.MaxValue;

    public long End { get; private set; } = long.MinValue;

    public IReadOnlyList<long> KeptStarts => _starts;

    /// <summary>Returns the duration of the last kept packet with this start.</summary>
    public long DurationAt(long start) => _durations[_starts.LastIndexOf(start)];

    public void Add(string timestamp, string duration, bool keep)
    {
        if (!long.TryParse(timestamp, out var time))
        {
            MissingTimes++;
            return;
        }
        Add(time, long.TryParse(duration, out var units) ? units : 0, keep);
    }

    public void Add(long time, long duration, bool keep)
    {
        var start = timeBase.ToTicks(time);
        var length = duration > 0 ? timeBase.ToTicks(duration) : 0;
        _held.Add((start, length, keep));
        if (_held.Count > ReorderReach)
        {
            Release();
        }
    }

    /// <summary>Adds the packets that were held back. Call this after the last packet.</summary>
    public void Complete()
    {
        while (_held.Count > 0)
        {
            Release();
        }
    }

    /// <summary>B-frames around a long still are far from their neighbours too, but in order with the packets further away.</summary>
    private bool IsStray(long start) =>
        _before is [.., var previous]
        && _held is [var next, ..]
        && IsFar(start, previous)
        && IsFar(start, next.Start)
        && !IsFar(previous, next.Start)
        && (start > previous ? start >= _held[^1].Start : start <= _before[0]);

    private void Release()
    {
        var (start, length, keep) = _held[0];
        _held.RemoveAt(0);
        if (IsStray(start))
        {
            Strays++;
            return;
        }
        if (_before.Count == ReorderReach)
        {
            _before.RemoveAt(0);
        }
        _before.Add(start);
        Count++;
        Start = Math.Min(Start, start);
        End = Math.Max(End, start + length);
        if (!keep)
        {
            return;
        }
        if (_starts.Count == maxKept)
        {
            throw new MediaUnusableException($"The video has too many frames. The maximum is {maxKept}.");
        }
        _starts.Add(start);
        _durations.Add(length);
    }

    public static bool IsFar(long one, long other) => Math.Abs(one - other) > StrayTicks;
}
