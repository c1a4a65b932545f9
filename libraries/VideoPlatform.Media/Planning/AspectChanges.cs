namespace VideoPlatform.Media.Planning;

/// <summary>Collects the source times at which the shape of the pixels changes.</summary>
internal sealed class AspectChanges
{
    /// <summary>Each is in the filter graph up to four times, and an argument has at most 128 KiB.</summary>
    public const int Max = 500;

    private readonly List<AspectRun> _runs = [];

    public bool AreTooMany => _runs.Count > Max;

    public void Add(long tick, double aspect)
    {
        if (!AreTooMany && (_runs is not [.., var last] || last.Aspect != aspect))
        {
            _runs.Add(new(tick, aspect));
        }
    }

    /// <param name="kept">The first of these frames is shown from the origin on.</param>
    /// <returns><see langword="null"/> if there are too many.</returns>
    public IReadOnlyList<AspectRun>? Plan(long origin, KeptFrames kept, bool isTransposed) =>
        _runs.Count is 0 or > Max
            ? null
            :
            [
                .. _runs
                    .OrderBy(run => run.Start)
                    .Skip(_runs.Count(run => run.Start <= kept.First) - 1)
                    .Select(run => new AspectRun(kept.PlannedTimeOf(run.Start) - origin, isTransposed ? 1 / run.Aspect : run.Aspect)),
            ];
}
