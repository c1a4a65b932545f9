using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live;

/// <summary>Collects one track of the encoder's output, and writes its fragments on the stream's timeline.</summary>
internal sealed class TrackCutter(TrackInit init, bool isCopied, long originMilliseconds)
{
    /// <summary>How far one track can be ahead of another. With more, the other track has stopped.</summary>
    private const int MaxAheadSeconds = 60;

    private readonly AvcConfiguration? _copied = isCopied ? AvcConfiguration.Parse(init) : null;
    private long? _decode;
    private long _duration = 1;

    /// <summary>When the frames are shown that were written before the B-frames that precede them.</summary>
    private List<long> _ahead = [];
    private uint _fragments;

    public TrackInit Init => init;

    public bool IsVideo { get; } = !init.Codecs.StartsWith("mp4a", StringComparison.Ordinal);

    public CaptionInserter Captions { get; } = new(isCopied);

    /// <summary>In decode order.</summary>
    public List<Sample> Waiting { get; } = [];

    public void Add(IReadOnlyList<Sample> samples)
    {
        foreach (var sample in samples)
        {
            if (Waiting is [.., var last] && sample.Decode <= last.Decode)
            {
                throw new InvalidDataException($"The timestamps of track {init.TrackId} go back in time.");
            }

            Waiting.Add(_copied is { } avc ? sample with { Data = avc.SlicesOf(sample.Data.Span) } : sample);
        }

        if (Waiting is [var oldest, .., var newest] && newest.Decode - oldest.Decode > (long)MaxAheadSeconds * init.Timescale)
        {
            throw new InvalidDataException($"Track {init.TrackId} is too far ahead of the others.");
        }
    }

    /// <summary>Counts the samples that begin before a time, in ticks of the video.</summary>
    public int CountBefore(long ticks) =>
        Waiting.FindIndex(sample => sample.Presentation * VideoPlan.Timescale >= ticks * init.Timescale) is >= 0 and var count
            ? count
            : Waiting.Count;

    /// <summary>Whether the durations of the first samples are known: no frame to come is shown before the one that follows them.</summary>
    public bool IsSettled(int count)
    {
        if (count >= Waiting.Count || Waiting[count].IsSync)
        {
            return count < Waiting.Count;
        }

        var last = Waiting.Take(count).Select(sample => sample.Presentation).DefaultIfEmpty().Max();
        return Waiting
            .Skip(count)
            .Any(sample => sample.Presentation > last && (sample.IsSync || sample.Presentation <= Waiting[^1].Decode));
    }

    /// <param name="zeroTicks">The time at which the generation's first frame is decoded.</param>
    public CutSegment Cut(int count, long zeroTicks)
    {
        Captions.Insert(Waiting, count);
        var zero = zeroTicks * init.Timescale / VideoPlan.Timescale;
        var origin = originMilliseconds * init.Timescale / 1000; // whole in the encoder's timescales, 90000 and 48000
        var placed = Waiting.ConvertAll(sample => sample with { Presentation = origin + sample.Presentation - zero });
        var last = placed.Select(sample => sample.Presentation).Concat(_ahead).Max();
        _duration = placed.LastOrDefault(sample => sample.Duration > 0, new() { Duration = _duration }).Duration; // the very last has none
        var decode = DecodeTimes.Assign(
            [.. placed.Select(sample => sample.Presentation), last + _duration],
            _decode ?? (isCopied ? origin : placed[0].Presentation),
            [.. _ahead]
        );
        var end = decode[count];
        _ahead = [.. _ahead.Concat(placed.Take(count).Select(sample => sample.Presentation)).Where(time => time > end)];
        _decode = end;
        Waiting.RemoveRange(0, count);
        var (content, _) = SegmentWriter.Write(LiveInit.TrackId, ++_fragments, placed[..count], decode.AsSpan(0, count), end);
        return new(init, decode[0] - origin, end - decode[0], content) { IsIndependent = placed[0].IsSync };
    }
}
