using System.Globalization;

namespace Lifecycle.Contracts.Media;

/// <summary>A stretch of the file that is left out, in seconds of the untrimmed video.</summary>
/// <param name="End">Exclusive.</param>
public sealed record SourceCut(double Start, double End)
{
    public const int MaxCount = 100;

    /// <summary>Less than a frame. A shorter rest beside a cut is cut too.</summary>
    public const double MinPartSeconds = 0.01;

    /// <summary>Far more than any video lasts, and small enough for milliseconds in 32 bits.</summary>
    private const double MaxSeconds = 1_000_000;

    /// <summary>Workers and replicas of 1.0.0 would show what was cut.</summary>
    public static GuardedFeature Feature { get; } = new("cuts", 5);

    /// <returns>Why a request with these cuts is refused, or <see langword="null"/>.</returns>
    public static string? Check(IReadOnlyList<SourceCut> cuts) =>
        cuts.Count > MaxCount ? $"There are {cuts.Count} cuts; at most {MaxCount} are allowed."
        : cuts.Index().FirstOrDefault(each => !each.Item.IsValid()) is (var index, not null)
            ? $"Cut {index + 1} needs a start and a later end, in seconds from 0."
        : null;

    /// <summary>Rounds cuts to milliseconds, orders them, and joins those that overlap or leave next to nothing between them.</summary>
    public static IReadOnlyList<SourceCut> Normalize(IEnumerable<SourceCut> cuts)
    {
        List<SourceCut> joined = [];
        foreach (var cut in cuts.Select(Rounded).Where(cut => cut.Start < cut.End).OrderBy(cut => cut.Start))
        {
            if (joined is [.., var last] && (cut.Start <= last.End || IsSliver(last.End, cut.Start)))
            {
                joined[^1] = last with { End = Math.Max(last.End, cut.End) };
            }
            else
            {
                joined.Add(cut);
            }
        }

        return joined;
    }

    /// <summary>Reads cuts as a query has them: <c>1.5-3,10-12.25</c>. <see cref="Check"/> refuses one that cannot be read.</summary>
    public static IReadOnlyList<SourceCut> Parse(string text) =>
        [
            .. text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Select(cut => cut.Split('-') is [var start, var end] ? new SourceCut(NumberOf(start), NumberOf(end)) : new(0, 0)),
        ];

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Start}-{End}");

    internal static bool IsSliver(double start, double end) => start <= end && Math.Round(end - start, 6) < MinPartSeconds;

    private static SourceCut Rounded(SourceCut cut) => new(Math.Round(cut.Start, 3), Math.Round(Math.Min(cut.End, MaxSeconds), 3));

    private static double NumberOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;

    private bool IsValid() => Rounded(this) is (>= 0 and var start, var end) && start < end;
}

/// <summary>A request for another range. What it leaves out is kept, so that nothing returns unasked.</summary>
/// <param name="Start">With <paramref name="End"/>, the trim. It is kept only if both are missing.</param>
public sealed record RangeChange(double? Start, double? End, IReadOnlyList<SourceCut>? Cuts)
{
    public SourceRange ApplyTo(SourceRange current) =>
        ((Start ?? End) is null ? current : new(Start ?? 0, End)) with
        {
            Cuts = Cuts is null ? current.Cuts : SourceCut.Normalize(Cuts),
        };
}
