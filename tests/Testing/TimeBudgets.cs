namespace Testing;

/// <summary>Judges the durations of a run's assemblies on machines of different speeds (ADR 92).</summary>
public static class TimeBudgets
{
    /// <summary>A budget is a third above the duration on the machine that it was set on.</summary>
    private const double UsualShare = 0.75;

    private const double MaxSlowness = 4;

    /// <summary>A slow machine delays all assemblies, and a slow test only its own. So the third highest share shows the machine.</summary>
    /// <param name="shares">Each assembly's duration over its budget.</param>
    /// <returns>The highest share that is allowed.</returns>
    public static double Allowed(IEnumerable<double> shares) =>
        Math.Clamp(shares.OrderDescending().ElementAtOrDefault(2) / UsualShare, 1, MaxSlowness);
}
