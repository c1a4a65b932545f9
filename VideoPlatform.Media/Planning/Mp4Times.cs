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

    /// <summary>Whether each stream has a table, and a codec with one frame in each sample.</summary>
    public static bool Supports(Mp4Index index, IMediaAnalysis probe) =>
        probe is { Demuxer: "mov", Video: { CodecName: "h264" or "hevc", IsInterlaced: false } video }
        && probe.Audio.All(audio => audio.CodecName == "aac")
        && index.Tracks.GetValueOrDefault(video.Index) == index.Video
        && index.Tracks.Keys.ToHashSet().SetEquals([video.Index, .. probe.Audio.Select(audio => audio.Index)]);

    /// <returns><see langword="null"/> if ffprobe reads the file differently.</returns>
    public static async Task<SourceIndex?> ReadAsync(
        Mp4Index index,
        SourceProbe prober,
        SourceFile source,
        IMediaAnalysis probe,
        int maxFrames,
        CancellationToken ct
    )
    {
        // ffmpeg takes a picture's duration from its bytes. Only that of the last one matters.
        var (video, tail) = (probe.Video!, Math.Max(0, probe.DurationSeconds - 1));
        await source.FetchAsync(index.RangesAt([tail], index.Video.Count), ct);
        var reported = index.Tracks.Keys.ToDictionary(stream => stream, _ => new Dictionary<int, Packet>());
        await prober.ReadAsync(
            source.Path,
            probe.Demuxer,
            ["-read_intervals", $"%+#{FirstPackets},{tail:0.###}%", "-show_entries", "packet=stream_index,pts,duration,pos,flags"],
            fields =>
            {
                if (fields.Length >= 5 && int.TryParse(fields[0], out var stream) && index.Tracks.TryGetValue(stream, out var track))
                {
                    var sample = Array.BinarySearch(track.Offsets, Number(fields[3]) ?? -1);
                    reported[stream][sample] = new(Number(fields[1]), Number(fields[2]) ?? 0, !fields[4].Contains('D'));
                }
            },
            ct
        );
        if (!index.Tracks.All(track => Agrees(track.Value, reported[track.Key])))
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
                times.Add(track.Times[sample], duration, keep: stream == video.Index);
            }
            times.Complete();
        }

        var (pictures, timeBase) = (index.Video, streams[video.Index].Base);
        var keyFrames = pictures.SyncSamples.Where(pictures.IsShown).Select(sample => timeBase.ToTicks(pictures.Times[sample]));
        return SourceIndex.Of(probe, streams, keyFrames);
    }

    private static bool Agrees(SampleTable track, Dictionary<int, Packet> reported)
    {
        var shown = Enumerable.Range(0, track.Count).Where(track.IsShown);
        return reported.Keys.All(sample => sample >= 0) // negative: the table has no sample at the packet's position
            && reported.ContainsKey(shown.FirstOrDefault(-1))
            && reported.ContainsKey(shown.Last())
            && reported.All(each =>
                track.IsShown(each.Key) ? each.Value.IsShown && each.Value.Time == track.Times[each.Key] : !each.Value.IsShown
            );
    }

    private static long? Number(string text) => long.TryParse(text, out var number) ? number : null;

    private sealed record Packet(long? Time, long Duration, bool IsShown);
}
