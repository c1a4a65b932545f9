using System.Diagnostics;
using Processing.Worker.Tasks;
using Storage.Protocol.Chunks;

namespace Processing.Worker.Pool;

/// <summary>Runs a claimed task under its lease, and records how the run ended: committed, failed, postponed or released.</summary>
public sealed partial class TaskRunner(
    TaskHandlers handlers,
    TaskQueue queue,
    TaskOutcomes outcomes,
    ScratchSpace scratch,
    WorkerFitness fitness,
    FaultPoints faults,
    TaskMetrics metrics,
    WorkerOptions options,
    TimeProvider time,
    ILogger<TaskRunner> logger
)
{
    private static readonly ActivitySource _activities = new("VideoPlatform.Worker");

    /// <summary>Timeout for recording the end of a run. After it, the lease is left to expire.</summary>
    private static readonly TimeSpan _endWithin = TimeSpan.FromSeconds(20);

    public async Task RunAsync(ClaimedTask task, CancellationToken stopping)
    {
        using var activity = Start(task);
        using var scope = logger.BeginScope(
            new Dictionary<string, object>
            {
                ["VideoId"] = task.VideoId,
                ["JobId"] = task.JobId,
                ["TaskId"] = task.TaskId,
                ["Attempt"] = task.Attempt,
            }
        );
        if (!task.Job.IsIdle)
        {
            metrics.Claimed(task.Kind, task.Waited);
        }

        var started = time.GetTimestamp();
        LatestProgress progress = new();
        var response = HeartbeatResponse.Continue;
        await using LeaseKeeper lease = new(
            queue.HeartbeatInterval,
            queue.Lease,
            started,
            async ct => (response = await queue.RenewAsync(task, progress.Value, ct)) == HeartbeatResponse.Continue,
            reason => Log.BeatMissed(logger, task.TaskId, reason),
            time
        );
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(stopping, lease.Held);
        try
        {
            using var folder = scratch.Create(task.LeaseToken);
            var end = await handlers.Of(task).RunAsync(new(task, folder.Path, progress, stop.Token));
            await faults.PassAsync(FaultPoint.TaskAfterCommit, CancellationToken.None);
            Log.Ended(logger, task.Kind, task.Ordinal, task.VideoId, end, time.GetElapsedTime(started).TotalSeconds);
            if (end == RunEnd.LeaseLost)
            {
                await SweepAsync(task);
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            activity?.SetStatus(ActivityStatusCode.Error, exception.Message);
            var isStopped = response == HeartbeatResponse.Stop;
            await EndAsync(
                task,
                exception,
                isLost: lease.Held.IsCancellationRequested && !isStopped,
                isReleased: exception is OperationCanceledException && (isStopped || stopping.IsCancellationRequested)
            );
        }
        finally
        {
            metrics.Ended(task.Kind, time.GetElapsedTime(started));
        }
    }

    private async Task EndAsync(ClaimedTask task, Exception exception, bool isLost, bool isReleased)
    {
        using CancellationTokenSource within = new(_endWithin, time);
        try
        {
            if (isLost || await WriteEndAsync(task, exception, isReleased, within.Token) == RunEnd.LeaseLost)
            {
                Log.LeaseLost(logger, task.Kind, task.Ordinal, task.VideoId);
                await SweepAsync(task);
            }
        }
        catch (Exception outage) when (outage is OperationCanceledException || Outages.IsOutage(outage))
        {
            Log.LeftToRescuer(logger, task.Kind, task.Ordinal, task.VideoId, outage.Message);
        }
    }

    private async Task<RunEnd> WriteEndAsync(ClaimedTask task, Exception exception, bool isReleased, CancellationToken ct)
    {
        if (isReleased)
        {
            Log.GivenBack(logger, task.Kind, task.Ordinal, task.VideoId);
            return await outcomes.PreemptAsync(task, ct);
        }

        var failure = FailureOf(exception);
        if (
            exception is ScratchFullException or ScratchTooSmallException
            || IsOutage(exception)
            || await fitness.CheckAsync(ct) is not null
        )
        {
            // Not the video's fault: the task can succeed later or on another worker.
            Log.PutOff(logger, task.Kind, task.Ordinal, task.VideoId, exception.Message);
            var delay = TimeSpan.FromSeconds(options.SnoozeSeconds * (0.75 + Random.Shared.NextDouble() / 2));
            return await outcomes.SnoozeAsync(task, delay, failure, ct);
        }

        Log.Failed(logger, exception, task.Kind, task.Ordinal, task.VideoId, failure.CategoryName, failure.Reason);
        return await (
            exception is ChunksDifferException ? outcomes.RepeatChunksAsync(task, failure, ct) : outcomes.FailAsync(task, failure, ct)
        );
    }

    /// <summary>
    /// Asks object cleanup to check the video soon. The worker deletes nothing itself: a run that seems to have lost its lease may have
    /// committed, if the commit's response was lost or the process was suspended after it.
    /// </summary>
    private async Task SweepAsync(ClaimedTask task)
    {
        using CancellationTokenSource within = new(_endWithin, time);
        try
        {
            await outcomes.SweepAsync(task.VideoId, within.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            Log.LeftToLaterSweep(logger, task.VideoId, exception.Message);
        }
    }

    private static Activity? Start(ClaimedTask task)
    {
        _ = ActivityContext.TryParse(task.TraceParent, null, out var parent);
        return _activities
            .StartActivity($"task {TaskLifecycle.NameOf(task.Kind)}", ActivityKind.Consumer, parent)
            ?.SetTag("video.id", task.VideoId)
            .SetTag("job.id", task.JobId)
            .SetTag("task.id", task.TaskId)
            .SetTag("task.attempt", task.Attempt);
    }

    private static bool IsOutage(Exception exception) =>
        exception is ChunkUnavailableException || (exception is not MediaFailureException && Outages.IsOutage(exception));

    private static TaskFailure FailureOf(Exception exception)
    {
        if (exception is MediaFailureException { Failure: var media })
        {
            return new(media.Category, media.Message, media.StderrTail, media.IsPermanent);
        }

        var (category, reason, detail) = exception switch
        {
            ScratchFullException => (FailureCategory.Resources, "The worker has too little disk space for this video.", exception.Message),
            ScratchTooSmallException => (
                FailureCategory.Resources,
                "The workers' scratch disks are too small for this video.",
                exception.Message
            ),
            _ when IsOutage(exception) => (
                FailureCategory.Storage,
                "A service that the task needs was unavailable for too long.",
                exception.ToString()
            ),
            IOException => (FailureCategory.Storage, "The worker could not read or write a file.", exception.ToString()),
            _ => (FailureCategory.Unknown, "The worker failed unexpectedly.", exception.ToString()),
        };
        return new(category, reason, detail, IsPermanent: false);
    }

    /// <summary>The last reported progress, for the next heartbeat.</summary>
    private sealed class LatestProgress : IProgress<double>
    {
        private double _value;

        public double Value => Volatile.Read(ref _value);

        public void Report(double value) => Volatile.Write(ref _value, Math.Clamp(value, 0, 1));
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Task {TaskId}: a heartbeat failed: {Reason}")]
        public static partial void BeatMissed(ILogger logger, Guid taskId, string reason);

        [LoggerMessage(LogLevel.Information, "{Kind} {Ordinal} of video {VideoId}: {End} after {Seconds:0.0} s")]
        public static partial void Ended(ILogger logger, TaskKind kind, int ordinal, Guid videoId, RunEnd end, double seconds);

        [LoggerMessage(LogLevel.Warning, "{Kind} {Ordinal} of video {VideoId}: the lease was lost; the results of this run are discarded")]
        public static partial void LeaseLost(ILogger logger, TaskKind kind, int ordinal, Guid videoId);

        [LoggerMessage(LogLevel.Information, "{Kind} {Ordinal} of video {VideoId}: released")]
        public static partial void GivenBack(ILogger logger, TaskKind kind, int ordinal, Guid videoId);

        [LoggerMessage(LogLevel.Warning, "{Kind} {Ordinal} of video {VideoId}: postponed: {Reason}")]
        public static partial void PutOff(ILogger logger, TaskKind kind, int ordinal, Guid videoId, string reason);

        [LoggerMessage(LogLevel.Warning, "{Kind} {Ordinal} of video {VideoId} failed ({Category}): {Reason}")]
        public static partial void Failed(
            ILogger logger,
            Exception exception,
            TaskKind kind,
            int ordinal,
            Guid videoId,
            string category,
            string reason
        );

        [LoggerMessage(
            LogLevel.Warning,
            "{Kind} {Ordinal} of video {VideoId}: the result could not be committed, the lease will expire: {Reason}"
        )]
        public static partial void LeftToRescuer(ILogger logger, TaskKind kind, int ordinal, Guid videoId, string reason);

        [LoggerMessage(LogLevel.Warning, "Outputs of a lost lease of video {VideoId} will be cleaned up later: {Reason}")]
        public static partial void LeftToLaterSweep(ILogger logger, Guid videoId, string reason);
    }
}
