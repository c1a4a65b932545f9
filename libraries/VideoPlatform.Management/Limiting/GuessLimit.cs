using Lifecycle.Store.Limiting;

namespace VideoPlatform.Management.Limiting;

/// <summary>
/// Limits wrong guesses of a password or a code. A guess takes a token before it is checked, which bounds parallel guesses too, and
/// returns it if it was right.
/// </summary>
internal sealed class GuessLimit(RateBuckets buckets, RateLimitMetrics metrics)
{
    /// <param name="wrong">The problem of a wrong guess.</param>
    /// <returns>A refusal, or null if the guess was right.</returns>
    public async Task<IResult?> CheckAsync(
        string bucket,
        RateLimit limit,
        Func<Task<bool>> isRight,
        Problem wrong,
        HttpResponse response,
        CancellationToken ct
    )
    {
        var decision = await buckets.TakeAsync(bucket, limit, ct);
        if (!decision.Admitted)
        {
            metrics.Refused(limit.Policy);
            response.Show(decision);
            return decision.ToRefusal();
        }

        if (!await isRight())
        {
            return wrong.ToResult();
        }

        await buckets.ReturnAsync(bucket, limit, ct);
        return null;
    }
}
