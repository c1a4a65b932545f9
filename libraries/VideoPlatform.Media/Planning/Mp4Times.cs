using FFMpegCore;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Takes the packets' times from an MP4's index, where <see cref="PacketIndex"/> would read the whole file. ffmpeg has rules of its own for
/// edits and odd tables, so the index counts only if ffprobe reports the same at the beginning and the end of every track.
/// </summary>
internal static class Mp4Times
{
    private const int FirstPackets = 400;

    /// <summary>Probes the source. The same process reports the packets, because ffprobe is slow to open a large index.</summary>
    /// <returns><see langword="null"/> if ffprobe reads the file differently.</returns>
    public static async Task<(IMediaAnalysis Probe, SourceIndex Index)?> ReadAsync(
        Mp4Index index,
        SourceProbe prober,
        SourceFile source,
        int maxFrames,
        CancellationToken ct
    )
    {
        // ffmpeg takes a picture's duration from its bytes. Only that of the last one matters.
        var tail = Math.Max(0, index.LastSeconds - 1);
        await source.FetchAsync(index.RangesAt([tail], index.Video.Count), ct);
        var (probe, packets) = await prober.ProbeWithPacketsAsync(source.Path, $"%+#{FirstPackets},{tail:0.###}%", ct);
        var reported = index.Tracks.Keys.ToDictionary(stream => stream, _ => new Dictionary<int, ProbedPacket>());
        foreach (var packet in packets.Where(packet => index.Tracks.ContainsKey(packet.StreamIndex)))
        {
            reported[packet.StreamIndex][Array.BinarySearch(index.Tracks[packet.StreamIndex].Offsets, packet.Pos ?? -1)] = packet;
        }
        if (!HasSameStreams(index, probe) || !index.Tracks.All(track => Agrees(track.Value, reported[track.Key])))
        {
            return null;
        }

        Dictionary<int, StreamTimes> streams = [];
        foreach (var (stream, track) in index.Tracks)
        {
            var times = streams[stream] = new(TimeBase.Of(probe.Raw.Streams[stream]), maxFrames);
            foreach (var sample in Enumerable.Range(0, track.Count).Where(track.IsShown))
            {
                var duration = reported[stream].GetValueOrDefault(sample)?.Duration ?? track.Durations[sample];
                times.Add(track.Times[sample], duration, keep: stream == index.VideoStream);
            }
            times.Complete();
        }

        var (pictures, timeBase) = (index.Video, streams[index.VideoStream].Base);
        streams[index.VideoStream].HoldLast(pictures.Durations[^1], probe.RawOf(probe.Video!).Seconds);
        var keyFrames = pictures.SyncSamples.Where(pictures.IsShown).Select(sample => timeBase.ToTicks(pictures.Times[sample]));
        GopIndex gops = new();
        for (var sample = 0; sample < pictures.Count; sample++)
        {
            var isKey = Array.BinarySearch(pictures.SyncSamples, sample) >= 0;
            gops.Add(timeBase.ToTicks(pictures.Times[sample]), pictures.Sizes[sample], isKey, pictures.IsShown(sample));
        }
        return (probe, SourceIndex.Of(probe, streams, keyFrames) with { Gops = gops });
    }

    private static bool HasSameStreams(Mp4Index index, IMediaAnalysis probe) =>
        probe is { Demuxer: "mov", Video: { CodecName: "h264" or "hevc", IsInterlaced: false } video }
        && probe.Audio.All(audio => audio.CodecName == "aac")
        && video.Index == index.VideoStream
        && index.Tracks.Keys.ToHashSet().SetEquals([video.Index, .. probe.Audio.Select(audio => audio.Index)]);

    private static bool Agrees(SampleTable track, Dictionary<int, ProbedPacket> reported)
    {
        var shown = Enumerable.Range(0, track.Count).Where(track.IsShown);
        return reported.Keys.All(sample => sample >= 0) // negative: the table has no sample at the packet's position
            && reported.ContainsKey(shown.FirstOrDefault(-1))
            && reported.ContainsKey(shown.Last())
            && reported.All(each =>
                track.IsShown(each.Key) ? each.Value.IsShown && each.Value.Pts == track.Times[each.Key] : !each.Value.IsShown
            );
    }
}
