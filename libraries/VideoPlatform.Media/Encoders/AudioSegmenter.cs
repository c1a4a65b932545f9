using System.Runtime.CompilerServices;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Cuts an audio track that ffmpeg wrote into segments with output times. The encoder's priming frame, which comes before 0, is left out,
/// so the sound keeps its position without an edit list. The cuts are at the AAC frames nearest to the picture's cuts.
/// </summary>
internal static class AudioSegmenter
{
    private const double MinLastSegmentSeconds = 1;

    /// <summary>An encoder that stops at an error flushes this many frames with other bytes than the next attempt gives them.</summary>
    private const int FlushedFrames = 2;

    /// <summary>How much longer than planned a segment can be: its cuts are at AAC frames, and the last frame is a whole one.</summary>
    private const double ToleranceSeconds = 0.1;

    /// <param name="originTicks">Time to subtract in addition to the output clock's shift.</param>
    /// <param name="file">A fragmented file. Reading can begin before it is complete.</param>
    /// <returns>A part with one segment for each, as soon as its bytes are final. Empty if there is no sound.</returns>
    public static async IAsyncEnumerable<TrackPart> SplitAsync(
        MediaPlan plan,
        AudioTrackPlan track,
        AudioPart range,
        long originTicks,
        Stream file,
        string scratchDir,
        [EnumeratorCancellation] CancellationToken ct
    )
    {
        if (file.Length == 0)
        {
            yield break;
        }
        var reader = new FragmentReader(file);
        var init = await reader.ReadInitAsync(ct);
        var initFile = await MediaFile.WriteAsync(scratchDir, $"audio/{track.Name}/init.mp4", init.Content, "video/mp4", ct);
        var written = range.FirstSegment;
        var pending = new List<Sample>();
        Queue<TrackPart> held = [];
        var shift = (OutputClock.ShiftTicks + originTicks) * init.Timescale / VideoPlan.Timescale;
        using var cuts = Cuts(plan, track, init.Timescale).Skip(range.FirstSegment).GetEnumerator();
        cuts.MoveNext();

        while (await reader.ReadFragmentAsync(ct) is { } fragment)
        {
            foreach (
                var sample in fragment
                    .Select(sample => sample with { Presentation = sample.Presentation - shift })
                    .Where(sample => range.Contains(sample.Presentation, init.Timescale))
            )
            {
                if (pending.Count > 0 && sample.Presentation + (sample.Duration / 2) > cuts.Current)
                {
                    held.Enqueue(await WriteAsync(sample.Presentation));
                    while (sample.Presentation + (sample.Duration / 2) > cuts.Current)
                    {
                        cuts.MoveNext();
                    }
                }
                pending.Add(sample);
                while (pending.Count > FlushedFrames && held.TryDequeue(out var part))
                {
                    yield return part;
                }
            }
        }
        foreach (var part in held)
        {
            yield return part;
        }
        if (pending.Count > 0)
        {
            yield return await WriteAsync(pending[^1].Presentation + pending[^1].Duration);
        }

        async Task<TrackPart> WriteAsync(long end)
        {
            var decode = pending.Select(sample => sample.Presentation).ToArray();
            var (content, _) = SegmentWriter.Write(init.TrackId, (uint)written + 1, pending, decode, end);
            var segment = await MediaFile.WriteAsync(scratchDir, $"audio/{track.Name}/{written:D5}.m4s", content, "video/mp4", ct);
            var part = new SegmentPart(
                segment,
                decode[0],
                end - decode[0],
                pending.Count,
                decode[0],
                VideoSegmenter.MaxGap(pending, end),
                0
            );
            written++;
            pending.Clear();
            return new TrackPart(track.Name, init.Codecs, init.Timescale, initFile, [part]);
        }
    }

    /// <summary>Returns the cut at which each segment begins, in ticks.</summary>
    public static List<long> Starts(MediaPlan plan, AudioTrackPlan track) =>
        [0, .. Cuts(plan, track, VideoPlan.Timescale).TakeWhile(cut => cut < long.MaxValue)];

    /// <summary>Returns the maximum length of a segment, before it is encoded.</summary>
    public static double MaxSeconds(MediaPlan plan, AudioTrackPlan track)
    {
        var times = Starts(plan, track).Append((long)(plan.EndOf(track) * VideoPlan.Timescale)).ToList();
        return VideoPlan.SecondsOf(times.Zip(times.Skip(1), (start, end) => end - start).Max()) + ToleranceSeconds;
    }

    /// <summary>Returns the picture's cuts, then one per segment length. The last segment has at least a second.</summary>
    private static IEnumerable<long> Cuts(MediaPlan plan, AudioTrackPlan track, int timescale)
    {
        var latest = (long)((plan.EndOf(track) - MinLastSegmentSeconds) * VideoPlan.Timescale);
        var length = (long)(plan.Settings.SegmentSeconds * VideoPlan.Timescale);
        var video = plan.Video?.Segments.Select(segment => segment.Start).Where(start => start > 0).ToList() ?? [];
        var last = video.LastOrDefault();
        foreach (
            var cut in video.Concat(Enumerable.Range(1, int.MaxValue).Select(i => last + (i * length))).TakeWhile(cut => cut <= latest)
        )
        {
            yield return cut * timescale / VideoPlan.Timescale;
        }
        yield return long.MaxValue;
    }
}
