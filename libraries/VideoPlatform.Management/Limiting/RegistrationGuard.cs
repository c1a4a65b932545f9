using Lifecycle.Store.Limiting;

namespace VideoPlatform.Management.Limiting;

/// <summary>Limits new accounts per client address: hashing takes a tenth of a second, and every account has its own quota.</summary>
internal sealed class RegistrationGuard(RateBuckets buckets, RateLimits limits, RateLimitMetrics metrics)
{
    /// <returns>The refusal, or <see langword="null"/> if the registration is allowed.</returns>
    public async Task<IResult?> RefuseAsync(HttpContext context, CancellationToken ct)
    {
        var decision = await buckets.TakeAsync($"registration {ClientKey.Of(context.Connection.RemoteIpAddress)}", limits.Registration, ct);
        if (decision.Admitted)
        {
            return null;
        }

        metrics.Refused(decision.Limit.Policy);
        return decision.ToRefusal();
    }
}
