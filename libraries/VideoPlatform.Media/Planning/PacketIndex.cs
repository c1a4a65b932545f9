using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Reads the timestamps of all packets by demuxing, without decoding. They place segment boundaries on real frames and give each segment's
/// frame count.
/// </summary>
internal static class PacketIndex
{
    /// <summary>
    /// Codecs with one frame per packet. Others are decoded once to count frames: VP8 can have hidden frames, Theora repeats frames,
    /// and interlaced video can have a packet per field.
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

    public static async Task<Packets> ReadAsync(
        SourceProbe prober,
        string path,
        IMediaAnalysis probe,
        CutIndex? cuts,
        int maxFrames,
        CancellationToken ct
    )
    {
        var streams = probe.Raw.Streams.ToDictionary(stream => stream.Index, stream => new StreamTimes(TimeBase.Of(stream), maxFrames));
        var video = probe.Video;
        List<long> keyFrames = [];
        GopIndex gops = new();
        var alpha = AlphaFrames.None;
        using var vp8 = probe is { Demuxer: "matroska", Video.CodecName: "vp8" } ? new Vp8Frames(path) : null;
        await prober.ReadAsync(
            path,
            probe.Demuxer,
            ["-show_entries", "packet=stream_index,pts,duration,size,pos,flags:packet_side_data=side_data_type"],
            fields =>
            {
                if (
                    fields is not [var stream, var pts, var duration, var size, var position, var flags, ..]
                    || !int.TryParse(stream, out var index)
                    || !streams.TryGetValue(index, out var times)
                )
                {
                    return;
                }
                var (isKey, isShown) = (flags.Contains('K'), !flags.Contains('D'));
                cuts?.Add(index, times.Base, fields);
                if (isShown)
                {
                    times.Add(pts, duration, keep: index == video?.Index);
                }
                if (index != video?.Index)
                {
                    return;
                }
                vp8?.Add(size, position, isKey);
                alpha = (alpha, fields.Contains("Matroska BlockAdditional")) switch
                {
                    (AlphaFrames.None, true) => AlphaFrames.ToTheEnd,
                    (AlphaFrames.ToTheEnd, false) => AlphaFrames.Interrupted,
                    _ => alpha,
                };
                if (long.TryParse(pts, out var time) && int.TryParse(size, out var bytes))
                {
                    gops.Add(times.Base.ToTicks(time), bytes, isKey, isShown);
                    if (isKey && isShown)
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
        return new(streams, keyFrames, gops, alpha, vp8?.AreAllShown ?? _onePacketOneFrame.Contains(video?.CodecName ?? ""));
    }

    /// <summary>Finds the frames' times: those of the packets if each is one frame, and otherwise by decoding.</summary>
    /// <param name="sampling">Finds out, meanwhile, whether any picture is interlaced: two packets can then be one picture.</param>
    public static async Task<SourceIndex> FramesAsync(
        SourceProbe prober,
        string path,
        IMediaAnalysis probe,
        Task<Packets> reading,
        Task<PictureSamples?> sampling,
        TrackHeader? header,
        int maxFrames,
        CancellationToken ct
    )
    {
        var (streams, keyFrames, gops, alpha, areFrames) = await reading;
        if (probe.Video is not { } video)
        {
            return new SourceIndex(null, streams);
        }
        var packets = streams[video.Index];
        packets.HoldLast(header?.LastDuration ?? 0, probe.RawOf(video).Seconds);
        var isInterlaced = video.IsInterlaced || (await sampling)?.IsInterlaced == true;
        var aspects = (await sampling)?.ChangesOnlyAspect == true ? new AspectChanges() : null;
        var fromPackets =
            packets.MissingTimes == 0 && !isInterlaced && areFrames
                ? SourceIndex.Of(probe, streams, keyFrames) with
                {
                    Gops = gops,
                    Alpha = alpha,
                }
                : null;
        if (fromPackets is not null && aspects is null)
        {
            return fromPackets;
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
        frames.HoldLast(header?.LastDuration ?? 0, probe.RawOf(video).Seconds);
        return (fromPackets ?? new(FrameTimes.From(frames, probe.EndSeconds), streams)) with { Aspects = aspects, Alpha = alpha };
    }
}

/// <param name="AreFrames">Whether each packet of the video is one frame or field that is shown.</param>
internal sealed record Packets(Dictionary<int, StreamTimes> Streams, List<long> KeyFrames, GopIndex Gops, AlphaFrames Alpha, bool AreFrames)
{
    /// <summary>Returns the length of the video, or without one that of the audio.</summary>
    public double SecondsOf(IMediaAnalysis probe) =>
        Streams[probe.Video?.Index ?? probe.Audio.First().Index] is { Count: > 0 } times
            ? VideoPlan.SecondsOf(times.End) - probe.StartSeconds
            : 0;
}

/// <summary>Which frames of a WebM file have alpha. Chromium declares it for every recording, and adds it as needed.</summary>
internal enum AlphaFrames
{
    None,

    /// <summary>All from some frame on.</summary>
    ToTheEnd,

    /// <summary>Frames without alpha follow one with it. libvpx would drop those.</summary>
    Interrupted,
}

/// <param name="Frames"><see langword="null"/> without video.</param>
internal sealed record SourceIndex(FrameTimes? Frames, IReadOnlyDictionary<int, StreamTimes> Streams)
{
    /// <summary>Set if each packet of the video is one frame.</summary>
    public GopIndex? Gops { get; init; }

    /// <summary>Set if sampled pictures of one size differ in their pixel aspect.</summary>
    public AspectChanges? Aspects { get; init; }

    public AlphaFrames Alpha { get; init; }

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
