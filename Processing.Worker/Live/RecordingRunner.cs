using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Live;
using Processing.Worker.Tasks;

namespace Processing.Worker.Live;

/// <summary>Turns a finished broadcast into a video: joins its pieces into one source file, which is processed like any upload.</summary>
internal sealed partial class RecordingRunner(
    LiveSessionQueue queue,
    LiveRecordings recordings,
    RecordedParts recorded,
    RecordingJoiner joiner,
    ObjectStore objects,
    ScratchSpace scratch,
    FaultPoints faults,
    TimeProvider time,
    ILogger<RecordingRunner> logger
)
{
    private static readonly TimeSpan _endWithin = TimeSpan.FromSeconds(10);

    public async Task RunAsync(ClaimedSession session, long claimed, CancellationToken stopping)
    {
        await using var lease = SessionLease.Keep(session.StreamId, claimed, ct => recordings.RenewAsync(session, ct), time, logger);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(stopping, lease.Held);
        try
        {
            using var folder = scratch.Create(session.LeaseToken);
            RecordingLosses losses = new();
            var parts = await recorded.DownloadAsync(session, folder.Path, losses, stop.Token);
            if (parts.Count == 0)
            {
                await recordings.CloseEmptyAsync(session, losses.Describe(), stop.Token);
                return;
            }

            var path = await joiner.JoinAsync(parts, folder.Path, stop.Token);
            var bytes = new FileInfo(path).Length;
            var key = ObjectKeys.Source(session.VideoId);
            if (await objects.SizeAsync(key, stop.Token) is { } stored && stored != bytes)
            {
                await objects.DeleteAsync([key], stop.Token); // left by an earlier attempt that did not finish
            }

            await objects.PutFileAsync(key, path, "application/octet-stream", stop.Token);
            await faults.PassAsync(FaultPoint.LiveRecordingStored, stop.Token);
            var finished = await recordings.FinishAsync(session, bytes, Path.GetExtension(path), losses.Describe(), stop.Token);
            Log.Ended(logger, session.StreamId, session.VideoId, finished, bytes);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            await EndAsync(session, exception, lease.Held.IsCancellationRequested, stopping);
        }
    }

    private async Task EndAsync(ClaimedSession session, Exception exception, bool isLost, CancellationToken stopping)
    {
        if (isLost)
        {
            Log.Lost(logger, session.StreamId);
            return;
        }

        using CancellationTokenSource within = new(_endWithin, time);
        try
        {
            if (stopping.IsCancellationRequested)
            {
                await queue.GiveBackAsync(session, TimeSpan.Zero, within.Token);
                return;
            }

            Log.Failed(logger, exception, session.StreamId, session.Attempt);
            await recordings.FailAsync(
                session,
                exception.Message,
                spends: exception is not ScratchFullException && !Outages.IsOutage(exception),
                within.Token
            );
        }
        catch (Exception outage) when (outage is OperationCanceledException || Outages.IsOutage(outage))
        {
            Log.Lost(logger, session.StreamId); // the lease expires, and another worker starts again
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "Live stream {StreamId}: recording stored as video {VideoId}, {Bytes} bytes; committed: {Finished}"
        )]
        public static partial void Ended(ILogger logger, string streamId, Guid videoId, bool finished, long bytes);

        [LoggerMessage(LogLevel.Warning, "Live stream {StreamId}: the recording could not be turned into a video in attempt {Attempt}")]
        public static partial void Failed(ILogger logger, Exception exception, string streamId, int attempt);

        [LoggerMessage(LogLevel.Warning, "Live stream {StreamId}: the recording's lease was lost")]
        public static partial void Lost(ILogger logger, string streamId);
    }
}
