using System.Threading.Channels;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live;

/// <param name="Start">
/// Start in the track's timescale, relative to the generation. The times in <paramref name="Content"/> are on the stream's timeline.
/// </param>
/// <param name="Length">Duration in the track's timescale.</param>
internal sealed record CutSegment(TrackInit Init, long Start, long Length, ReadOnlyMemory<byte> Content)
{
    public double StartSeconds => (double)Start / Init.Timescale;

    public double Seconds => (double)Length / Init.Timescale;

    public long StartMilliseconds => Start * 1000 / Init.Timescale;

    /// <summary>Rounded up, because the next segment must not begin earlier.</summary>
    public long EndMilliseconds => (((Start + Length) * 1000) + Init.Timescale - 1) / Init.Timescale;
}

/// <summary>
/// Cuts all tracks at the same times: the picture at its key frames, the sound at the next frame. A set is finished when every track has a
/// sample after it.
/// </summary>
/// <param name="inits">Video tracks first, then the audio track.</param>
/// <param name="originMilliseconds">
/// Times must increase over all generations: ffmpeg's players drop media that goes back in time, even after a declared discontinuity.
/// </param>
internal sealed class SegmentCutter(IReadOnlyList<TrackInit> inits, LiveRate rate, long originMilliseconds)
{
    /// <summary>Segments that one track can be ahead of another. With more, the other track has stopped.</summary>
    private const int MaxAhead = 30;

    private readonly IReadOnlyList<Track> _tracks =
    [
        .. inits.Select(init =>
            !init.Codecs.StartsWith("mp4a", StringComparison.Ordinal)
                ? new Track(init, IsPicture: true, Slack: (long)(init.Timescale / rate.PerSecond / 2))
                : new(init, IsPicture: false, Slack: 0)
        ),
    ];

    private readonly long _segmentTicks = rate.SegmentTicks;
    private int _next;

    /// <summary>Reads the encoder's output to its end, and writes each finished set to <paramref name="sets"/>.</summary>
    public static async Task CutAsync(
        Stream encoded,
        LivePlan plan,
        long originMilliseconds,
        ChannelWriter<CutSegment[]> sets,
        EncoderProgress progress,
        CancellationToken ct
    )
    {
        FragmentReader reader = new(encoded, isLive: true);
        if (await reader.ReadHeaderAsync(ct) is not { } header)
        {
            return;
        }
        var inits = LiveInit.Split(header);
        if (inits.Count != plan.Renditions.Count + 1)
        {
            throw new InvalidDataException($"The encoder wrote an unexpected number of tracks: {inits.Count}.");
        }

        SegmentCutter cutter = new(inits, plan.Rate, originMilliseconds);
        while (await reader.ReadFragmentAsync(ct) is { } samples)
        {
            cutter.Add(reader.TrackId, samples);
            while (cutter.Take() is { } set)
            {
                await sets.WriteAsync(set, ct);
                progress.Made();
            }
        }
        if (cutter.TakeRest() is { } rest)
        {
            await sets.WriteAsync(rest, ct);
        }
    }

    public void Add(uint track, IReadOnlyList<Sample> samples)
    {
        var to = _tracks.FirstOrDefault(each => each.Init.TrackId == track)
            ?? throw new InvalidDataException($"The encoder wrote an unknown track {track}.");
        foreach (var sample in samples)
        {
            var at = sample.Presentation - ((long)LiveArguments.OffsetSeconds * to.Init.Timescale);
            if (at < 0)
            {
                continue; // the audio encoder's first frame, from before the first sample
            }
            if (to.Waiting.Count > 0 && at <= to.Waiting[^1].Presentation)
            {
                throw new InvalidDataException($"The timestamps of track {track} go back in time.");
            }
            to.Waiting.Add(sample with { Presentation = at });
        }

        if (to.Waiting.Count > 0 && IndexOf(to, to.Waiting[^1]) > _next + MaxAhead)
        {
            throw new InvalidDataException($"Track {track} is too far ahead of the others.");
        }
    }

    /// <returns>The next finished set, one segment for each track, or <see langword="null"/> if there is none.</returns>
    private CutSegment[]? Take() =>
        _tracks.All(track => track.Waiting.Count > 0 && IndexOf(track, track.Waiting[^1]) > _next) ? Cut() : null;

    /// <returns>The last set, shorter than the others, or <see langword="null"/> if a track has no samples left.</returns>
    private CutSegment[]? TakeRest() =>
        _tracks.All(track => track.Waiting.Count > 0 && IndexOf(track, track.Waiting[0]) == _next) ? Cut() : null;

    private CutSegment[] Cut()
    {
        var cut = _tracks.Select(Cut).ToArray();
        _next++;
        return cut;
    }

    private CutSegment Cut(Track track)
    {
        var count = track.Waiting.FindIndex(sample => IndexOf(track, sample) > _next);
        var samples = count < 0 ? track.Waiting[..] : track.Waiting[..count];
        if (samples.Count == 0 || (track.IsPicture && !samples[0].IsSync) || IndexOf(track, samples[0]) != _next)
        {
            throw new InvalidDataException($"Track {track.Init.TrackId} has no key frame or sample at the start of segment {_next}.");
        }
        var end = count < 0 ? samples[^1].Presentation + samples[^1].Duration : track.Waiting[count].Presentation;
        track.Waiting.RemoveRange(0, samples.Count);
        var shift = originMilliseconds * track.Init.Timescale / 1000; // whole in the encoder's timescales, 90000 and 48000
        var placed = samples.ConvertAll(sample => sample with { Presentation = shift + sample.Presentation });
        var (content, _) = SegmentWriter.Write(
            LiveInit.TrackId,
            (uint)_next + 1,
            placed,
            placed.Select(sample => sample.Presentation).ToArray(),
            shift + end
        );
        return new(track.Init, samples[0].Presentation, end - samples[0].Presentation, content);
    }

    /// <summary>Index of the segment that a sample belongs to.</summary>
    private long IndexOf(Track track, Sample sample) =>
        (long)((Int128)(sample.Presentation + track.Slack) * VideoPlan.Timescale / ((Int128)_segmentTicks * track.Init.Timescale));

    /// <param name="Slack">Half a frame, the tolerance for times that were rounded because a frame is not a whole number of ticks.</param>
    private sealed record Track(TrackInit Init, bool IsPicture, long Slack)
    {
        public List<Sample> Waiting { get; } = [];
    }
}
