using System.Diagnostics.Metrics;

namespace VideoPlatform.Management.Limiting;

/// <summary>Counts the videos that this replica refused because of a quota.</summary>
public sealed class QuotaMetrics(IMeterFactory factory)
{
    private readonly Counter<long> _refused = factory
        .Create(RateLimitMetrics.Meter)
        .CreateCounter<long>("videoplatform.quota.refused", "{video}", "Videos refused because of a daily quota.");

    private readonly Counter<long> _exceeded = factory
        .Create(RateLimitMetrics.Meter)
        .CreateCounter<long>(
            "videoplatform.quota.exceeded",
            "{account}",
            "Accounts that used up their daily quota, counted once per account and day."
        );

    public void QuotaRefused(bool isFirst)
    {
        _refused.Add(1);
        if (isFirst)
        {
            _exceeded.Add(1);
        }
    }
}
