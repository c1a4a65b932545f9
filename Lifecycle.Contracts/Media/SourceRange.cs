using System.Runtime.InteropServices;

namespace Lifecycle.Contracts.Media;

/// <summary>
/// What a version shows of its source, and the one mapping between their times (ADR 88). Source time is the position in the untrimmed
/// video, in seconds.
/// </summary>
/// <param name="End">Exclusive, or <see langword="null"/> for the end of the source.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct SourceRange(double Start, double? End)
{
    /// <summary>Sums of times differ by less than this from the time that they mean.</summary>
    private const double Rounding = 1e-7;

    public static SourceRange Whole => default;

    /// <summary>In order, and apart. Those outside the range have no effect until it is widened.</summary>
    public IReadOnlyList<SourceCut> Cuts
    {
        get => field ?? [];
        init;
    }

    /// <summary>Returns the stretches between the cuts, in order.</summary>
    public IReadOnlyList<ShownPart> Parts()
    {
        List<ShownPart> parts = [];
        var (from, end) = (Start, End ?? double.PositiveInfinity);
        foreach (var cut in Cuts.Append(new(end, end)))
        {
            if (from < Math.Min(cut.Start, end))
            {
                parts.Add(new(from, Math.Min(cut.Start, end), PositionOf(from)));
            }

            from = Math.Max(from, cut.End);
        }

        return parts;
    }

    /// <summary>Converts source time to a position in the version. A time within a cut gives its join.</summary>
    /// <returns>Outside the version for a time outside the range.</returns>
    public double PositionOf(double time)
    {
        var position = time - Start;
        foreach (var cut in Cuts)
        {
            position -= Math.Max(0, Math.Min(cut.End, time) - Math.Max(cut.Start, Start));
        }

        return position;
    }

    /// <summary>Converts a position in the version to source time. A join gives the end of its cut.</summary>
    public double ToSource(double seconds)
    {
        var time = seconds + Start;
        foreach (var cut in Cuts)
        {
            var from = Math.Max(cut.Start, Start);
            time += from < cut.End && from <= time + Rounding ? cut.End - from : 0;
        }

        return time;
    }

    /// <summary>Converts an interval of the version to the stretches of the source that it shows.</summary>
    public IEnumerable<(double Start, double End)> ToSource(double start, double end) =>
        from part in Parts()
        let first = Math.Max(part.Start, start + part.Skipped)
        let next = Math.Min(part.End, end + part.Skipped)
        where next - first > Rounding
        select (first, next);

    /// <summary>Returns the version's length, for a source of this length.</summary>
    public double SecondsOf(double sourceSeconds) => PositionOf(End ?? sourceSeconds);

    /// <summary>Whether it shows all that another range does.</summary>
    public bool Covers(SourceRange inner)
    {
        var own = Parts();
        return inner.Parts().All(part => own.Any(each => each.Start <= part.Start && each.End >= part.End));
    }

    /// <summary>Converts a range that this one covers to positions in the version. The result has only cuts between its parts.</summary>
    public SourceRange PartOf(SourceRange inner)
    {
        var (outer, parts) = (this, inner.Parts());
        var cuts = parts.Zip(parts.Skip(1), (before, after) => new SourceCut(At(before.End), At(after.Start)));
        return new(At(parts[0].Start), parts[^1].End == Parts()[^1].End ? null : At(parts[^1].End))
        {
            Cuts = [.. cuts.Where(cut => cut.Start < cut.End)],
        };

        double At(double time) => Math.Round(outer.PositionOf(time), 6);
    }

    /// <summary>Converts an interval in source time to positions in the version, and cuts off what is outside.</summary>
    /// <returns><see langword="null"/> if the version shows nothing of it.</returns>
    public (double Start, double End)? Clip(double start, double end)
    {
        var (from, to) = (PositionOf(Math.Max(start, Start)), PositionOf(Math.Min(end, End ?? double.PositiveInfinity)));
        return to - from > Rounding ? (from, to) : null;
    }

    /// <summary>Returns the same range in whole units, of which a second has this many.</summary>
    public SourceRange InUnits(double perSecond)
    {
        return new(Of(Start), End is { } end ? Of(end) : null)
        {
            Cuts = [.. Cuts.Select(cut => new SourceCut(Of(cut.Start), Of(cut.End)))],
        };

        double Of(double seconds) => Math.Round(seconds * perSecond);
    }

    /// <summary>
    /// Returns the range as it is stored for a source of this length. It has an end only if that is before the source's, or a cut reaches
    /// it. So its last part is never empty.
    /// </summary>
    public SourceRange FittedTo(double sourceSeconds)
    {
        var (start, length) = (Start, Math.Round(sourceSeconds, 3));
        var end = Math.Min(End ?? length, length);
        var cuts = SourceCut
            .Normalize(Cuts.Select(cut => cut with { End = Math.Min(cut.End, length) }))
            .Select(cut => new SourceCut(
                SourceCut.IsSliver(start, cut.Start) ? Math.Min(start, cut.Start) : cut.Start,
                SourceCut.IsSliver(cut.End, end) ? Math.Max(end, cut.End) : cut.End
            ))
            .ToList();
        return new(start, end < length || (cuts is [.., var last] && last.End >= length) ? end : null) { Cuts = cuts };
    }

    public bool Equals(SourceRange other) => (Start, End) == (other.Start, other.End) && Cuts.SequenceEqual(other.Cuts);

    public override int GetHashCode() => HashCode.Combine(Start, End, Cuts.Count);
}

/// <summary>A stretch of the source that a version shows without a cut.</summary>
/// <param name="End">Infinite for the end of the source.</param>
/// <param name="Position">Where it begins in the version.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct ShownPart(double Start, double End, double Position)
{
    /// <summary>How much of the source before it is not shown.</summary>
    public double Skipped => Start - Position;
}
