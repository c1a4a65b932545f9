using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Rewriting;

/// <summary>The part of a track that a new version shows. Times are the old version's, in the track's timescale.</summary>
/// <param name="Groups">For each new segment, the indexes of the old ones that it is made of.</param>
internal sealed record TrackExcerpt(Track Track, long Start, long End, IReadOnlyList<List<int>> Groups)
{
    /// <summary>A shorter rest at a cut joins its neighbour. It is mostly key frame, and would inflate the peak bit rate.</summary>
    private const double MinRestSeconds = 2;

    /// <summary>Audio segments begin at the AAC frame that is nearest to the video's cut.</summary>
    private const double SameCutSeconds = 0.1;

    /// <summary>Whether the old track goes on after it.</summary>
    public bool IsEndCut => End < EndOf(Track.Segments[^1]);

    /// <param name="part">In seconds of the old version.</param>
    /// <param name="leader">The track whose cuts decide, so that all tracks get the same segments.</param>
    /// <exception cref="InvalidDataException">The track has nothing in this part.</exception>
    public static TrackExcerpt Of(Track track, SourceRange part, Track leader)
    {
        var start = (long)Math.Round(part.Start * track.Timescale);
        var end = (long)Math.Min(Math.Round((part.End ?? double.PositiveInfinity) * track.Timescale), EndOf(track.Segments[^1]));
        var jitter = track is VideoRendition ? FrameTimes.JitterTicks : 0;
        List<List<int>> groups = [];
        foreach (
            var (index, _) in track.Segments.Index().Where(each => EndOf(each.Item) > start + jitter && each.Item.Start < end - jitter)
        )
        {
            var own = SecondsOf(track, index);
            var cut =
                index < leader.Segments.Count && Math.Abs(SecondsOf(leader, index) - own) < SameCutSeconds ? SecondsOf(leader, index) : own;
            var isNearCut = (part.Start > 0 && cut - part.Start < MinRestSeconds) || part.End - cut < MinRestSeconds;
            if (groups.Count == 0 || !isNearCut)
            {
                groups.Add([]);
            }

            groups[^1].Add(index);
        }

        return groups is [.., [.., var last]]
            ? new(track, start, Math.Min(end, EndOf(track.Segments[last])), groups)
            : throw new InvalidDataException($"Track {track.Name} has nothing in the wanted part.");
    }

    public static long EndOf(Segment segment) => segment.Start + segment.Duration;

    /// <summary>Returns where a new segment begins in the new version. After the last one, that is the track's end.</summary>
    public long StartOf(int group) => group == 0 ? 0 : (group == Groups.Count ? End : Track.Segments[Groups[group][0]].Start) - Start;

    private static double SecondsOf(Track track, int index) => (double)track.Segments[index].Start / track.Timescale;
}
