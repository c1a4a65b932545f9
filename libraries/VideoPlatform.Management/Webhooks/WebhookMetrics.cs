using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace VideoPlatform.Management.Webhooks;

/// <summary>Metrics of the deliveries that this replica sends.</summary>
public sealed class WebhookMetrics(IMeterFactory factory)
{
    public const string Name = "VideoPlatform.Webhooks";

    public static readonly ActivitySource Source = new(Name);

    private readonly Counter<long> _attempts = factory
        .Create(Name)
        .CreateCounter<long>(
            "webhooks.attempts",
            "{attempt}",
            "Delivery attempts by outcome: accepted, refused (will be retried), exhausted (last attempt failed), receivergone (410)."
        );

    private readonly Histogram<double> _latency = factory
        .Create(Name)
        .CreateHistogram<double>(
            "webhooks.attempt.duration",
            "ms",
            "Duration of an attempt by outcome, from the DNS lookup to the response."
        );

    private readonly Counter<long> _disabled = factory
        .Create(Name)
        .CreateCounter<long>("webhooks.disabled", "{webhook}", "Webhooks that were disabled after repeated failures or a 410.");

    public void Attempted(string outcome, double milliseconds)
    {
        KeyValuePair<string, object?> tag = new("outcome", outcome);
        _attempts.Add(1, tag);
        _latency.Record(milliseconds, tag);
    }

    public void Disabled() => _disabled.Add(1);
}
