namespace VideoPlatform.Media.Planning;

/// <summary>Leaves out the renditions that no viewer of a title needs.</summary>
internal static class RungFilter
{
    /// <summary>A rung that is closer to the top rendition's size saves less than a fifth of its bytes.</summary>
    private const double MinStep = 1.15;

    /// <summary>A rung is for connections near its cap. Those can play a better rendition that needs only this part of it.</summary>
    private const double AffordablePart = 0.6;

    /// <param name="renditions">Of one codec, the best first.</param>
    /// <param name="peakKbps">The highest bit rate that is expected of the first one.</param>
    public static IReadOnlyList<RenditionPlan> Needed(IReadOnlyList<RenditionPlan> renditions, double peakKbps)
    {
        var top = renditions[0];
        var lower = renditions.Where(each => each.ShortSide * MinStep <= top.ShortSide).ToList();
        List<RenditionPlan> needed = [top];
        foreach (var rendition in lower)
        {
            // One small rendition always stays, for early playback and weak decoders.
            if (
                rendition == RenditionPlan.Quickest(lower)
                || peakKbps * needed[^1].ShortSide / top.ShortSide > AffordablePart * rendition.MaxKbps
            )
            {
                needed.Add(rendition);
            }
        }
        return needed;
    }
}
