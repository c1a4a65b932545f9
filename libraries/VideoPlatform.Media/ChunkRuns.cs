namespace VideoPlatform.Media;

/// <summary>Divides the renditions of a chunk among several runs, so that a viewer waits for one rendition only (ADR 54).</summary>
public static class ChunkRuns
{
    /// <summary>Returns the plan for a run that a viewer may be waiting for.</summary>
    public static MediaPlan Awaited(this MediaPlan plan, bool isAwaited) =>
        plan with
        {
            Settings = plan.Settings with { IsAwaited = isAwaited },
        };

    /// <summary>Returns the plan for the next run. It makes the wanted renditions that are missing, or else all missing ones.</summary>
    /// <param name="earlier">The joined results of the runs before.</param>
    public static (MediaPlan Plan, bool IsLast) Next(MediaPlan plan, int index, ChunkResult? earlier, IReadOnlyList<string> wanted)
    {
        var chunk = plan.Chunks[index];
        var all = plan.For(chunk).Video!.Renditions.Select(rendition => rendition.Name).ToList();
        var missing = all.Except(earlier?.Renditions.Select(part => part.Name) ?? []).ToList();
        var now = missing.Intersect(wanted).ToList() is [_, ..] some ? some : missing;
        var isLast = now.Count == missing.Count;
        chunk = isLast ? chunk : chunk with { TileTicks = [], PosterTick = null };
        chunk = now.Count < all.Count ? chunk with { Renditions = now } : chunk;
        return (plan with { Chunks = [.. plan.Chunks.Select(each => each.Index == index ? chunk : each)] }, isLast);
    }

    public static ChunkResult Join(MediaPlan plan, ChunkResult? earlier, ChunkResult latest)
    {
        var parts = latest.Renditions.Concat(earlier?.Renditions ?? []);
        return latest with
        {
            Renditions = [.. plan.Video!.Renditions.Join(parts, rendition => rendition.Name, part => part.Name, (_, part) => part)],
        };
    }
}
