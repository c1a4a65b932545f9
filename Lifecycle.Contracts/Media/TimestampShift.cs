namespace Lifecycle.Contracts.Media;

/// <summary>How far cuts have moved some of a description's timestamps.</summary>
/// <param name="From">It holds from this timestamp, as written and in seconds, until that of the next entry.</param>
/// <param name="Seconds">What to add. A sum after the next entry's first one lies in a cut, and means that first one.</param>
public sealed record TimestampShift(double From, double Seconds)
{
    /// <summary>Returns an entry for each stretch that two ranges of a file both show.</summary>
    public static IReadOnlyList<TimestampShift> Between(SourceRange written, SourceRange shown)
    {
        var parts = shown.Parts();
        var shifts =
            from old in written.Parts()
            from part in parts
            let start = Math.Max(old.Start, part.Start)
            where start < Math.Min(old.End, part.End)
            select new TimestampShift(Math.Round(start - old.Skipped, 3), Math.Round(old.Skipped - part.Skipped, 3));
        return [.. shifts];
    }
}
