using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.Management.Webhooks;

/// <summary>Section <c>webhooks</c>, named as in the Transcoding API.</summary>
public sealed class WebhookOptions
{
    public const string Section = "webhooks";

    private static readonly double[] _defaultDelays = [60, 300, 900, 3600, 4 * 3600, 12 * 3600];

    /// <summary>Seconds for one attempt, from the DNS lookup to the response.</summary>
    [ConfigurationKeyName("timeout"), Range(0.1, 300, ErrorMessage = "webhooks:timeout must be between 0.1 and 300 seconds.")]
    public double TimeoutSeconds { get; set; } = 30;

    /// <summary>Attempts after the first.</summary>
    [Range(0, 100, ErrorMessage = "webhooks:maxRetries must be between 0 and 100.")]
    public int MaxRetries { get; set; } = 6;

    /// <summary>Seconds before each retry; the last value applies to all later ones. Default: 1, 5 and 15 min, 1, 4 and 12 h.</summary>
    [Delays(ErrorMessage = "webhooks:retryDelaysSeconds must each be between 0 and 604800 (a week).")]
    public IList<double> RetryDelaysSeconds { get; } = [];

    /// <summary>Concurrent deliveries of one replica.</summary>
    [Range(1, 1024, ErrorMessage = "webhooks:maxConcurrent must be between 1 and 1024.")]
    public int MaxConcurrent { get; set; } = 32;

    /// <summary>Concurrent deliveries to one webhook, so that a slow receiver does not delay the others.</summary>
    [Range(1, 1024, ErrorMessage = "webhooks:maxConcurrentPerWebhook must be between 1 and 1024.")]
    public int MaxConcurrentPerWebhook { get; set; } = 2;

    /// <summary>Concurrent deliveries of one account: half of all, but at least one more than a single webhook can have.</summary>
    public int MaxConcurrentPerOwner => Math.Max(MaxConcurrentPerWebhook + 1, MaxConcurrent / 2);

    /// <summary>Seconds between two progress reports of a job.</summary>
    [Range(0.1, 3600, ErrorMessage = "webhooks:progressSeconds must be between 0.1 and 3600.")]
    public double ProgressSeconds { get; set; } = 10;

    /// <summary>Days for which ended deliveries are kept.</summary>
    [Range(1, 3650, ErrorMessage = "webhooks:keepDays must be between 1 and 3650.")]
    public int KeepDays { get; set; } = 30;

    /// <summary>Consecutive permanently failed deliveries after which a webhook is disabled.</summary>
    [Range(1, 10_000, ErrorMessage = "webhooks:disableAfterFailures must be between 1 and 10000.")]
    public int DisableAfterFailures { get; set; } = 5;

    /// <summary>Days without a success after which a single permanently failed delivery disables the webhook.</summary>
    [Range(0.01, 365, ErrorMessage = "webhooks:disableAfterDays must be between 0.01 and 365.")]
    public double DisableAfterDays { get; set; } = 3;

    /// <summary>Internal, because the configuration binder would otherwise bind the setting <c>timeout</c> to it.</summary>
    internal TimeSpan Timeout => TimeSpan.FromSeconds(TimeoutSeconds);

    internal DisablePolicy DisablePolicy => new(DisableAfterFailures, TimeSpan.FromDays(DisableAfterDays));

    /// <returns>The delay after <paramref name="attempt"/> (1 for the first), or <see langword="null"/> if it was the last.</returns>
    internal TimeSpan? DelayAfter(int attempt)
    {
        IList<double> delays = RetryDelaysSeconds is { Count: > 0 } own ? own : _defaultDelays;
        return attempt > MaxRetries ? null : TimeSpan.FromSeconds(delays[Math.Min(attempt, delays.Count) - 1]);
    }
}

/// <summary>Accepts lists of delays in seconds, each at most a week.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DelaysAttribute : ValidationAttribute
{
    private const double MaxSeconds = 7 * 24 * 3600;

    public override bool IsValid(object? value) =>
        value is IEnumerable<double> delays && delays.All(seconds => seconds is >= 0 and <= MaxSeconds);
}
