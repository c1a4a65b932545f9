using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live;

/// <summary>Collects one track of the encoder's output, and writes its fragments on the stream's timeline.</summary>
internal sealed class TrackCutter(TrackInit init, bool isCopied, long originMilliseconds)
{
    /// <summary>How far one track can be ahead of another. With more, the other track has stopped.</summary>
    private const int MaxAheadSeconds = 60;

    private readonly AvcConfiguration? _copied = isCopied ? AvcConfiguration.Parse(init) : null;
    private long _written;
    private uint _fragments;

    public TrackInit Init => init;

    public bool IsVideo { get; } = !init.Codecs.StartsWith("mp4a", StringComparison.Ordinal);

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

    /// <param name="zeroTicks">The time of the generation's first frame.</param>
    public CutSegment Cut(int count, long zeroTicks)
    {
        var zero = zeroTicks * init.Timescale / VideoPlan.Timescale;
        var origin = originMilliseconds * init.Timescale / 1000; // whole in the encoder's timescales, 90000 and 48000
        var end = (count < Waiting.Count ? Waiting[count].Decode : Waiting[^1].Decode + Waiting[^1].Duration) - zero;

        // With B-frames, decoding begins before the first frame is shown. It must not reach into the previous generation.
        long[] decode = [.. Waiting.Take(count).Select((sample, i) => origin + Math.Max(sample.Decode - zero, _written + i))];
        var placed = Waiting[..count].ConvertAll(sample => sample with { Presentation = origin + sample.Presentation - zero });
        Waiting.RemoveRange(0, count);
        _written += count;
        var (content, _) = SegmentWriter.Write(LiveInit.TrackId, ++_fragments, placed, decode, origin + Math.Max(end, _written));
        return new(init, decode[0] - origin, origin + end - decode[0], content) { IsIndependent = placed[0].IsSync };
    }
}
