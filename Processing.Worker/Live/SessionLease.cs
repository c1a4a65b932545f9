using Lifecycle.Contracts.Live;
using Processing.Worker.Tasks;
using VideoPlatform.Portability;

namespace Processing.Worker.Live;

internal static partial class SessionLease
{
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(1);

    /// <summary>A starved worker that gave up would discard input that only it has. Its writes are fenced, so continuing is safe.</summary>
    private static readonly TimeSpan _grace = TimeSpan.FromMinutes(1);

    /// <summary>Longer on a busy machine: a takeover from a worker that is only slow would lose what it has not recorded yet.</summary>
    public static TimeSpan Length(WorkerOptions options) =>
        MachineLoad.IsHigh() ? TimeSpan.FromSeconds(options.BusyLiveLeaseSeconds) : LiveSessionLifecycle.Lease;

    /// <summary>Renews a live session's lease until disposed.</summary>
    /// <param name="claimed">When the claim began, as a timestamp of the time provider.</param>
    /// <param name="beat">Renews the lease. Returns false if this worker no longer holds the session.</param>
    public static LeaseKeeper Keep(
        string streamId,
        long claimed,
        Func<CancellationToken, Task<bool>> beat,
        TimeProvider time,
        ILogger logger
    ) => new(_interval, LiveSessionLifecycle.Lease, claimed, beat, reason => BeatMissed(logger, streamId, reason), time, _grace);

    [LoggerMessage(LogLevel.Warning, "Live stream {StreamId}: a heartbeat failed: {Reason}")]
    private static partial void BeatMissed(ILogger logger, string streamId, string reason);
}
