using Microsoft.Extensions.DependencyInjection;
using Polly;
using Polly.Retry;

namespace VideoPlatform.Data;

/// <summary>
/// Retries of idempotent store calls, as keyed <see cref="ResiliencePipeline"/>s. Tasks, webhooks and outbox rows keep theirs in the
/// database.
/// </summary>
public static class StoreRetries
{
    /// <summary>
    /// Three attempts within half a second. After a database restart each pooled connection fails once, which is not yet an outage.
    /// </summary>
    public const string Read = "store-read";

    public static IServiceCollection AddStoreRetries(this IServiceCollection services) =>
        services.AddResiliencePipeline(Read, static (pipeline, context) =>
        {
            pipeline.TimeProvider = context.ServiceProvider.GetRequiredService<TimeProvider>();
            pipeline.AddRetry(
                new RetryStrategyOptions
                {
                    ShouldHandle = static attempt =>
                        ValueTask.FromResult(attempt.Outcome.Exception is { } exception && Outages.IsOutage(exception)),
                    MaxRetryAttempts = 2,
                    BackoffType = DelayBackoffType.Linear,
                    Delay = TimeSpan.FromMilliseconds(100),
                }
            );
        });
}
