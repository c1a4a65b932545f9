using System.Runtime.CompilerServices;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Cuts an audio track that ffmpeg wrote into segments with output times. The encoder's priming frame, which comes before 0, is replaced by
/// the plan's <see cref="AudioTrackPlan.Priming"/>. The cuts are at the AAC frames nearest to the picture's cuts.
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
        var init = (await reader.ReadInitAsync(ct)).Delayed(track.Priming);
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
            var silence = Silence(track.Channels, written == 0 ? track.Priming / AudioPart.FrameSamples : 0, pending[0].Presentation);
            var part = await WriteSegmentAsync(
                track.Name,
                written,
                init,
                [.. silence, .. pending],
                pending[0].Presentation,
                end,
                scratchDir,
                ct
            );
            written++;
            pending.Clear();
            return new TrackPart(track.Name, init.Codecs, init.Timescale, initFile, [part]);
        }
    }

    /// <param name="init">With the track's priming as its delay.</param>
    /// <param name="samples">With output times, which are negative for the priming.</param>
    public static async Task<SegmentPart> WriteSegmentAsync(
        string track,
        int index,
        TrackInit init,
        List<Sample> samples,
        long start,
        long end,
        string scratchDir,
        CancellationToken ct
    )
    {
        var primed = samples.ConvertAll(sample => sample with { Presentation = sample.Presentation + init.Delay });
        long[] decode = [.. primed.Select(sample => sample.Presentation)];
        var (content, _) = SegmentWriter.Write(init.TrackId, (uint)index + 1, primed, decode, end + init.Delay);
        var segment = await MediaFile.WriteAsync(scratchDir, $"audio/{track}/{index:D5}.m4s", content, "video/mp4", ct);
        return new(segment, start, end - start, samples.Count, start, VideoSegmenter.MaxGap(samples, end), 0);
    }

    /// <summary>
    /// Returns silent frames before a time. Each is an AAC block without any band (ISO/IEC 14496-3, 4.4.2): all zeros, but for the type of
    /// its channel element and the end marker.
    /// </summary>
    public static IEnumerable<Sample> Silence(int channels, int frames, long end)
    {
        byte[] block = channels == 1 ? [0, 0, 0, 0b111] : [0b0010_0000, 0, 0, 0, 0, 0, 0b1110];
        return Enumerable
            .Range(-frames, frames)
            .Select(i => new Sample(end + (i * AudioPart.FrameSamples), AudioPart.FrameSamples, IsSync: true, block));
    }

    /// <summary>Returns the cut at which each segment begins, in ticks.</summary>
    public static List<long> Starts(MediaPlan plan, AudioTrackPlan track) =>
        [0, .. Cuts(plan, track, VideoPlan.Timescale).TakeWhile(cut => cut < long.MaxValue)];

    /// <summary>Returns the maximum length of a segment, before it is encoded.</summary>
    public static double MaxSeconds(MediaPlan plan, AudioTrackPlan track)
    {
        var times = Starts(plan, track).Append((long)(plan.EndOf(track) * VideoPlan.Timescale)).ToList();
        times[0] -= (long)track.Priming * VideoPlan.Timescale / track.SampleRate;
        return VideoPlan.SecondsOf(times.Zip(times.Skip(1), (start, end) => end - start).Max()) + ToleranceSeconds;
    }

    /// <summary>Returns the picture's cuts, then one per segment length. The last segment has at least a second.</summary>
    private static IEnumerable<long> Cuts(MediaPlan plan, AudioTrackPlan track, int timescale)
    {
        var latest = (long)((plan.EndOf(track) - MinLastSegmentSeconds) * VideoPlan.Timescale);
        var length = (long)(plan.Settings.SegmentSeconds * VideoPlan.Timescale);
        var starts = plan.Video?.Segments.Select(segment => segment.Start) ?? plan.Settings.SegmentStarts ?? [];
        var video = starts.Where(start => start > 0).ToList();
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
