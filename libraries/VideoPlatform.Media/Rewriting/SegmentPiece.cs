using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Rewriting;

/// <summary>
/// The frames of an old video segment that a part shows. Those from <paramref name="Reused"/> until <paramref name="Lost"/> keep their
/// bytes, and the others refer to frames that are cut off. Numbers count in presentation order.
/// </summary>
/// <param name="Samples">All, in decode order, with the new version's times.</param>
/// <param name="Times">Their times in order.</param>
internal sealed record SegmentPiece(List<Sample> Samples, long[] Times, int First, int Reused, int Lost, int Next)
{
    /// <summary>The runs of frames that must be encoded, before and after the others. Either can be empty.</summary>
    public (int First, int Count)[] Encoded => [(First, Reused - First), (Lost, Next - Lost)];

    public static async Task<SegmentPiece> ReadAsync(
        RewriteRun run,
        TrackExcerpt excerpt,
        ExcerptPart part,
        int index,
        int oldDelay,
        CancellationToken ct
    )
    {
        var segment = excerpt.Track.Segments[index];
        var samples = await run.ReadAsync(segment, oldDelay + part.Skipped, ct);
        long[] times = [.. samples.Select(each => each.Presentation).Order()];
        var (start, end) = (part.Start - part.Skipped, part.End - part.Skipped);
        var kept = new FrameTimes(times, 0, 0).Within(part.Start > 0 ? start : long.MinValue, excerpt.IsEndCut(part) ? end : long.MaxValue);
        var first = Array.IndexOf(times, kept.First);
        var next = first + kept.Count;

        // A last frame that is held until the join would keep its B-frames waiting for longer than the delay allows.
        var held = end - (next < times.Length ? times[next] : TrackExcerpt.EndOf(segment) - part.Skipped);
        var limit = held is > 0 and <= FrameTimes.JitterTicks ? next - 1 : next;
        if (first == 0 && limit == times.Length)
        {
            return new(samples, times, 0, 0, next, next);
        }

        // Frames that come first in both orders need no later one. But those of AV1 can hide later ones within them.
        var isH264 = CutEncoder.IsH264(excerpt.Track);
        List<int> closed = [0];
        var latest = long.MinValue;
        foreach (var (at, sample) in samples.Index())
        {
            latest = Math.Max(latest, sample.Presentation);
            closed.AddRange(latest == times[at] ? [at + 1] : []);
        }

        var reused = closed.Where(at => at >= first && at < limit && IsKey(at)).DefaultIfEmpty(next).First();
        var lost = closed.Where(at => at >= reused && at <= limit && (isH264 || IsKey(at))).DefaultIfEmpty(reused).Last();
        return new(samples, times, first, reused, lost, next);

        // A segment marks only its first key frame, but a copied one can have more.
        bool IsKey(int at) => at == 0 || at == times.Length || (isH264 && NalUnits.IsIdr(samples[at].Data.Span));
    }
}
