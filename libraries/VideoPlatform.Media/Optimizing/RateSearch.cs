namespace VideoPlatform.Media.Optimizing;

internal sealed record RateTrial(double Crf, SampleScore Score)
{
    public double Decibels => RateSearch.DecibelsOf(Score.Ssim);
}

/// <summary>Finds the highest rate factor that reaches a quality. SSIM in decibels is nearly linear in it, so few trials suffice.</summary>
/// <param name="maxBytes">The samples' size above which the rendition is of no use.</param>
internal sealed class RateSearch(RenditionFamily family, double ssim, double maxBytes)
{
    public const int MaxTrials = 4;

    /// <summary>In decibels: about 1 % of the bytes.</summary>
    private const double Shortfall = 0.05;

    /// <summary>In decibels. A closer result is not worth another trial.</summary>
    private const double Surplus = 0.2;

    private readonly double _goal = DecibelsOf(ssim);
    private readonly List<RateTrial> _trials = [];

    /// <summary>The smallest trial that has the quality.</summary>
    public RateTrial? Best => _trials.Where(IsGood).MinBy(trial => trial.Score.Bytes);

    /// <summary>The trial to encode. HDR is wanted even where its cap keeps it from the quality.</summary>
    public RateTrial? Choice =>
        (Best ?? (family == RenditionFamily.Hdr ? _trials.MaxBy(each => each.Decibels) : null)) is { } trial
        && trial.Score.Bytes <= maxBytes
            ? trial
            : null;

    public static double DecibelsOf(double ssim) => -10 * Math.Log10(Math.Max(1 - ssim, 1e-6));

    public void Add(RateTrial trial) => _trials.Add(trial);

    /// <returns>The rate factor to try, or <see langword="null"/> if the search has ended.</returns>
    public double? Next()
    {
        if (_trials.Count == 0)
        {
            return family.First.Crf;
        }

        if (
            _trials.Count == MaxTrials
            || _trials.Exists(trial => IsGood(trial) ? trial.Decibels <= _goal + Surplus : trial.Score.Bytes > maxBytes)
        )
        {
            return null;
        }

        var nearest = _trials.OrderBy(trial => Math.Abs(trial.Decibels - _goal)).ToList();
        var usual = family.DecibelsPerCrf;
        var slope = nearest is [var a, var b, ..] ? Math.Clamp((a.Decibels - b.Decibels) / (b.Crf - a.Crf), usual / 4, usual * 4) : usual;

        // The last trial must not fall short as well.
        var aim = _goal + (_trials.Count == MaxTrials - 1 && Best is null ? Surplus : 0);
        var steps = Math.Floor((nearest[0].Crf + ((nearest[0].Decibels - aim) / slope)) / family.Step);
        var crf = Math.Clamp(steps * family.Step, family.MinCrf, family.MaxCrf);
        return _trials.Exists(trial => trial.Crf == crf) ? null : crf;
    }

    private bool IsGood(RateTrial trial) => trial.Decibels >= _goal - Shortfall;
}
