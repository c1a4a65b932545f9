using Lifecycle.Store.Limiting;
using Microsoft.AspNetCore.Diagnostics;

namespace VideoPlatform.Management.Limiting;

/// <summary>Answers requests that exceed a daily quota or a storage quota, for all routes.</summary>
internal sealed partial class QuotaRefusals(QuotaMetrics metrics, TimeProvider time, ILogger<QuotaRefusals> logger) : IExceptionHandler
{
    public async ValueTask<bool> TryHandleAsync(HttpContext httpContext, Exception exception, CancellationToken cancellationToken)
    {
        if (exception is StorageQuotaException)
        {
            await Problems.StorageQuotaExceeded.ToResult(exception.Message).ExecuteAsync(httpContext);
            return true;
        }

        if (exception is not QuotaExceededException refusal)
        {
            return false;
        }

        var use = refusal.Use;
        metrics.QuotaRefused(refusal.IsFirst);
        if (refusal.IsFirst)
        {
            Log.UsedUp(logger, refusal.UserId, use.Limit, use.ResetsAt);
        }

        var wait = Math.Max(1, Math.Ceiling((use.ResetsAt - time.GetUtcNow()).TotalSeconds));
        await Problems
            .QuotaExceeded.ToResult(
                $"The quota is {refusal.Bound} per day. It resets at {use.ResetsAt.UtcDateTime:yyyy-MM-ddTHH:mm:ssZ}.",
                (int)wait
            )
            .ExecuteAsync(httpContext);
        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Account {UserId} has used up its quota of {Limit} videos per day, which resets at {ResetsAt}")]
        public static partial void UsedUp(ILogger logger, Guid userId, int limit, DateTimeOffset resetsAt);
    }
}
