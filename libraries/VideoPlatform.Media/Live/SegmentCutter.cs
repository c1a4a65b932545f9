using System.Runtime.CompilerServices;
using Lifecycle.Contracts.Live;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Live;

/// <summary>A segment of one track, or with low latency a part of one.</summary>
/// <param name="Start">
/// Start in the track's timescale, relative to the generation. The times in <paramref name="Content"/> are on the stream's timeline.
/// </param>
/// <param name="Length">Duration in the track's timescale.</param>
internal sealed record CutSegment(TrackInit Init, long Start, long Length, ReadOnlyMemory<byte> Content)
{
    /// <summary>Whether decoding can start with it.</summary>
    public bool IsIndependent { get; init; }

    public bool EndsSegment { get; init; }

    public double StartSeconds => (double)Start / Init.Timescale;

    public double Seconds => (double)Length / Init.Timescale;

    public long StartMilliseconds => Start * 1000 / Init.Timescale;

    /// <summary>Rounded up, because the next segment must not begin earlier.</summary>
    public long EndMilliseconds => (((Start + Length) * 1000) + Init.Timescale - 1) / Init.Timescale;
}

/// <summary>
/// Cuts all tracks at the same times: segments at the top rendition's key frames, parts at its frames, and audio at its next frame. A set
/// is finished when every track has a sample after it.
/// </summary>
/// <param name="tracks">The top rendition first.</param>
internal sealed class SegmentCutter(IReadOnlyList<TrackCutter> tracks, bool cutsParts)
{
    /// <summary>An earlier key frame begins no segment. With the longest GOP after it, the segment still rounds to 2 s.</summary>
    public const long MinSegmentTicks = VideoPlan.Timescale * 4 / 10;

    private const long MaxPartTicks = (long)(VideoPlan.Timescale * LowLatency.PartSeconds);

    private const long MinPartTicks = (long)(VideoPlan.Timescale * LowLatency.MinPartSeconds) + 1;

    /// <summary>Within this time every track has a sample: audio, and a rung that has only every second frame.</summary>
    private const long SampleTicks = VideoPlan.Timescale / 40;

    /// <summary>RTMP counts milliseconds, so the time by which a source decodes its frames early varies by this much.</summary>
    private const long JitterTicks = VideoPlan.Timescale * 2 / 1000;

    private readonly List<Sample> _frames = tracks[0].Waiting;
    private long? _zero;
    private long _first;
    private long _start;

    /// <summary>The first frame of the segment that is being cut into parts.</summary>
    private Sample? _key;

    /// <summary>Reads the encoder's output to its end.</summary>
    /// <param name="originMilliseconds">
    /// Times must increase over all generations: ffmpeg's players drop media that goes back in time, even after a declared discontinuity.
    /// </param>
    /// <returns>Sets, with one segment or part for each track.</returns>
    public static async IAsyncEnumerable<CutSegment[]> CutAsync(
        Stream encoded,
        LivePlan plan,
        CaptionQueue? captions,
        long originMilliseconds,
        [EnumeratorCancellation] CancellationToken ct
    )
    {
        FragmentReader reader = new(encoded, isLive: true);
        if (await reader.ReadHeaderAsync(ct) is not { } header)
        {
            yield break;
        }
        var tracks = LiveInit
            .Split(header)
            .Select((init, i) => new TrackCutter(init, i == 0 && plan.PassesThrough, originMilliseconds))
            .ToList();
        if (tracks.Count != plan.Renditions.Count + 1)
        {
            throw new InvalidDataException($"The encoder wrote an unexpected number of tracks: {tracks.Count}.");
        }

        SegmentCutter cutter = new(tracks, plan.IsLowLatency);
        for (var hasEnded = false; !hasEnded; )
        {
            var samples = await reader.ReadFragmentAsync(ct);
            hasEnded = samples is null;
            tracks.Find(track => track.Init.TrackId == reader.TrackId)?.Add(samples ?? []);
            cutter.Distribute(captions, plan.PassesThrough);
            while (cutter.Take(hasEnded) is { } set)
            {
                yield return set;
            }
        }
    }

    private void Distribute(CaptionQueue? queue, bool passesThrough)
    {
        if (queue is null || _frames.Count == 0)
        {
            return;
        }

        foreach (var captions in queue.Take(_zero is null ? _frames[0].Presentation : _first, passesThrough))
        {
            foreach (var track in tracks.Where(track => track.IsVideo))
            {
                track.Captions.Add(captions);
            }
        }
    }

    private CutSegment[]? Take(bool hasEnded)
    {
        if (_frames.Count == 0)
        {
            return null;
        }

        if (_zero is null)
        {
            // Decoding of B-frames must not reach into the previous generation, so all tracks begin that much later.
            var lead = _frames[0].Composition > 0 ? Math.Min(_frames[0].Composition + JitterTicks, DecodeDelay.MaxTicks) : 0;
            _zero = (_start = _first = _frames[0].Presentation) - lead;
        }

        var key = _key ?? _frames[0];
        if (NextCut(key, hasEnded) is not var (frames, end, endsSegment, segmentEnd))
        {
            return null;
        }

        tracks[^1].Waiting.RemoveRange(0, tracks[^1].CountBefore(_first)); // audio from before the first frame
        int[] counts = [frames, .. tracks.Skip(1).Select(CountOf)];
        if (tracks.Zip(counts).Any(each => hasEnded ? each.Second == 0 : !each.First.IsSettled(each.Second)))
        {
            return null;
        }

        if (counts.Contains(0) || end <= _start || (_key is null && !tracks.All(track => track.Waiting[0].IsSync)))
        {
            throw new InvalidDataException("A track has no key frame or sample at the start of a segment.");
        }

        CutSegment[] set = [.. tracks.Zip(counts, Cut)];
        (_start, _key) = (end, endsSegment ? null : key);
        return set;

        // A segment's last part can be so short that a track has no sample in it. It then gets the one before.
        int CountOf(TrackCutter track)
        {
            var count = track.CountBefore(end);
            return !endsSegment && count > 1 && count < track.Waiting.Count && count == track.CountBefore(segmentEnd) ? count - 1 : count;
        }

        CutSegment Cut(TrackCutter track, int count)
        {
            var cut = track.Cut(count, _zero.Value) with { EndsSegment = endsSegment };
            return track.IsVideo ? cut with { Start = _start - _zero.Value, Length = end - _start } : cut;
        }
    }

    /// <returns>The segment's end is <see cref="long.MaxValue"/> while it is unknown.</returns>
    private (int Frames, long End, bool EndsSegment, long SegmentEnd)? NextCut(Sample key, bool hasEnded)
    {
        var nextKey = _frames.FindIndex(1, frame => frame.IsSync && frame.Presentation - key.Presentation >= MinSegmentTicks);
        var isWhole = nextKey >= 0 || hasEnded;
        var known = nextKey >= 0 ? nextKey : _frames.Count - (hasEnded ? 0 : 1);
        if (cutsParts && known > 1 && TimeOf(known) - _start > MaxPartTicks)
        {
            var frames = Enumerable.Range(1, known - 1).LastOrDefault(i => TimeOf(i) - _start <= MaxPartTicks, 1);

            // Apple's player refuses a part that is too short. If no frame begins at a permitted time, the declared end lies between two.
            var end = _start + Math.Clamp(TimeOf(frames) - _start, MinPartTicks, MaxPartTicks);
            frames += TimeOf(frames) < end && frames + 1 < known && TimeOf(frames + 1) - end < end - TimeOf(frames) ? 1 : 0;
            return isWhole ? (frames, end, false, TimeOf(known))
                : TimeOf(known) - end >= SampleTicks ? (frames, end, false, long.MaxValue)
                : null;
        }

        return isWhole ? (known, TimeOf(known), true, TimeOf(known)) : null;

        // B-frames are out of order, so within a segment the decode times count.
        long TimeOf(int i) =>
            i == nextKey ? _frames[i].Presentation
            : i == _frames.Count ? TimeOf(i - 1) + _frames[^1].Duration
            : _frames[i].Decode + key.Composition;
    }
}
