namespace VideoPlatform.Management.Progress;

/// <summary>In the player's seconds.</summary>
public sealed record PlayedRange(double Start, double End)
{
    private const int MaxRanges = 1000;

    /// <returns>Null if the report is valid.</returns>
    internal static string? RuleBrokenBy(IReadOnlyList<PlayedRange>? played, double? duration, double? age) =>
        (played ?? [], duration, age) is ({ Count: <= MaxRanges } ranges, > 0 and < int.MaxValue, null or (>= 0 and < int.MaxValue))
        && ranges.All(range => range is { Start: >= 0 } && range.Start <= range.End)
            ? null
            : $"played must be up to {MaxRanges} ranges with 0 <= start <= end, and needs a duration. age cannot be negative.";
}
