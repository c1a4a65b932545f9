using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Rewriting;

/// <summary>A stretch of an old track, in its timescale.</summary>
/// <param name="Skipped">How much earlier the new version shows it.</param>
internal sealed record ExcerptPart(long Start, long End, long Skipped);

/// <summary>The parts of a track that a new version shows, and its new segments. Times are in the track's timescale.</summary>
/// <param name="Starts">Where each segment begins in the new version.</param>
internal sealed record TrackExcerpt(Track Track, IReadOnlyList<ExcerptPart> Parts, IReadOnlyList<long> Starts)
{
    /// <summary>A shorter rest at a cut joins its neighbour. It is mostly key frame, and would inflate the peak bit rate.</summary>
    private const long MinRestTicks = 2 * VideoPlan.Timescale;

    /// <summary>Audio segments begin at the AAC frame that is nearest to the video's cut.</summary>
    private const long SameCutTicks = VideoPlan.Timescale / 10;

    private const int Jitter = FrameTimes.JitterTicks;

    private readonly long[] _oldStarts = [.. Track.Segments.Select(each => each.Start)];

    /// <param name="range">In seconds of the old version.</param>
    /// <param name="leader">The track whose cuts decide, so that all tracks get the same segments.</param>
    /// <param name="limit">Where the old track ends at the latest.</param>
    /// <exception cref="InvalidDataException">The track has nothing in this range.</exception>
    public static TrackExcerpt Of(Track track, SourceRange range, Track leader, long limit = long.MaxValue)
    {
        var (end, jitter) = (Math.Min(limit, EndOf(track.Segments[^1])), JitterOf(track));
        List<ExcerptPart> parts =
        [
            .. from part in range.InUnits(track.Timescale).Parts()
            where part.Start + jitter < end
            select new ExcerptPart((long)part.Start, (long)Math.Min(part.End, end), (long)part.Skipped),
        ];
        if (parts is not [.., var last] || track.Segments.LastOrDefault(each => each.Start < last.End - jitter) is not { } final)
        {
            throw new InvalidDataException($"Track {track.Name} has nothing in the wanted part.");
        }

        parts[^1] = last with { End = Math.Min(last.End, EndOf(final)) };
        return new(track, parts, StartsOf(track, parts, range.InUnits(VideoPlan.Timescale), leader));
    }

    public static long EndOf(Segment segment) => segment.Start + segment.Duration;

    /// <summary>Whether the old track goes on after a part.</summary>
    public bool IsEndCut(ExcerptPart part) => part.End < EndOf(Track.Segments[^1]);

    /// <summary>Returns where a new segment begins in the new version. After the last one, that is the track's end.</summary>
    public long StartOf(int segment) => segment == Starts.Count ? Parts[^1].End - Parts[^1].Skipped : Starts[segment];

    /// <summary>Returns what a new segment is made of: in order, each old segment's index with the part that needs it.</summary>
    public IEnumerable<(ExcerptPart Part, int Index)> PiecesOf(int segment) =>
        from part in Parts
        let start = Math.Max(part.Start, StartOf(segment) + part.Skipped) + JitterOf(Track)
        let end = Math.Min(part.End, StartOf(segment + 1) + part.Skipped) - JitterOf(Track)
        where start < end
        from index in Enumerable.Range(IndexAt(start), IndexAt(end - 1) - IndexAt(start) + 1)
        select (part, index);

    private static int JitterOf(Track track) => track is VideoRendition ? Jitter : 0;

    /// <summary>A segment can begin where an old one did, and at a join. Both have a key frame.</summary>
    /// <param name="ticks">The range in the video's timescale.</param>
    private static List<long> StartsOf(Track track, List<ExcerptPart> parts, SourceRange ticks, Track leader)
    {
        var shown = ticks.Parts();
        var length = ticks.SecondsOf(TicksOf(leader, EndOf(leader.Segments[^1])));
        var endsNearCut = ticks.End is not null || (shown.Count > 1 && length - shown[^1].Position < MinRestTicks);
        var latest = parts[^1].End - parts[^1].Skipped - (track is VideoRendition ? Jitter : 2 * AudioPart.FrameSamples);
        var (begun, lastCut) = (0.0, shown[0].Start > 0 ? 0 : -1.0);
        List<long> starts = [0];
        foreach (var (part, timed) in parts.Zip(shown))
        {
            if (timed.Position > 0)
            {
                Offer(lastCut = timed.Position, part.Start - part.Skipped);
            }

            foreach (var (index, segment) in track.Segments.Index().Skip(1))
            {
                var own = TicksOf(track, segment.Start);
                var leading = index < leader.Segments.Count ? TicksOf(leader, leader.Segments[index].Start) : own;
                var time = Math.Abs(leading - own) < SameCutTicks ? leading : own;
                if (time > timed.Start + Jitter && time < timed.End - Jitter)
                {
                    Offer(time - timed.Skipped, segment.Start - part.Skipped);
                }
            }
        }

        return starts;

        void Offer(double position, long start)
        {
            var isShort = (lastCut >= begun && position - begun < MinRestTicks) || (endsNearCut && length - position < MinRestTicks);
            if (!isShort && start > starts[^1] && start < latest)
            {
                starts.Add(start);
                begun = position;
            }
        }
    }

    private static long TicksOf(Track track, long time) => time * VideoPlan.Timescale / track.Timescale;

    private int IndexAt(long time) => Array.BinarySearch(_oldStarts, time) is var found && found < 0 ? Math.Max(0, ~found - 1) : found;
}
