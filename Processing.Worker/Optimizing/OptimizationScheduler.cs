using Lifecycle.Store.Optimizing;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;

namespace Processing.Worker.Optimizing;

/// <summary>Starts an optimisation when this worker has unused slots.</summary>
internal sealed partial class OptimizationScheduler(
    OptimizationJobs jobs,
    PoolSlots slots,
    WorkerFitness fitness,
    EncodingOptions options,
    TimeProvider time,
    ILogger<OptimizationScheduler> logger
)
{
    /// <summary>A search that finds nothing reads every candidate. The pause after it is this many times as long.</summary>
    private const int PauseFactor = 100;

    private (long Since, TimeSpan Length) _pause;

    public async Task PassAsync(CancellationToken ct)
    {
        if (fitness.Fault is not null || slots.FreeForIdleWork <= 0 || time.GetElapsedTime(_pause.Since) < _pause.Length)
        {
            return;
        }

        OptimizationPolicy policy = options.Optimize switch
        {
            "all" => new(0, TimeSpan.Zero),
            "watched" => new(options.WatchedViews, TimeSpan.FromMinutes(options.WatchedDelayMinutes)),
            _ => new(null, TimeSpan.Zero),
        };
        var began = time.GetTimestamp();
        if (await jobs.StartNextAsync(policy, fitness.AllEncoders, ct) is { } videoId)
        {
            Log.Started(logger, videoId);
            return;
        }

        _pause = (began, PauseFactor * time.GetElapsedTime(began));
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Video {VideoId} will be optimised in idle time")]
        public static partial void Started(ILogger logger, Guid videoId);
    }
}
