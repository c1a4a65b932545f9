using System.Runtime.InteropServices;

namespace Lifecycle.Contracts.Media;

/// <summary>The part of its source that a version shows. Source time is the position in the untrimmed video, in seconds.</summary>
/// <param name="End">Exclusive, or <see langword="null"/> for the end of the source.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct SourceRange(double Start, double? End)
{
    public static SourceRange Whole => default;

    /// <summary>Converts a position in the version to source time.</summary>
    public double ToSource(double seconds) => seconds + Start;

    /// <summary>Whether it contains all of another range.</summary>
    public bool Covers(SourceRange inner) => Start <= inner.Start && (End is null || End >= inner.End);

    /// <summary>Converts a range within this one to positions in the version.</summary>
    public SourceRange PartOf(SourceRange inner) => new(inner.Start - Start, inner.End == End ? null : inner.End - Start);

    /// <summary>Converts an interval in source time to positions in the version, and cuts off what is outside.</summary>
    /// <returns><see langword="null"/> if the version shows nothing of it.</returns>
    public (double Start, double End)? Clip(double start, double end)
    {
        var (from, to) = (Math.Max(start, Start), Math.Min(end, End ?? double.PositiveInfinity));
        return from < to ? (from - Start, to - Start) : null;
    }
}
