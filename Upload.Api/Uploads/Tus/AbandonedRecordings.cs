namespace Upload.Api.Uploads.Tus;

/// <summary>Makes videos of recordings whose client has disappeared. Each is ended under its lock, by any replica.</summary>
internal sealed partial class AbandonedRecordings(
    UploadSessions sessions,
    Recordings recordings,
    TusLocks locks,
    TusStores stores,
    UploadRemoval removal,
    ILogger<AbandonedRecordings> logger
)
{
    private const int Batch = 20;

    public async Task PassAsync(CancellationToken ct)
    {
        for (var i = 0; i < Batch && await stores.Locks.ClaimAbandonedAsync(ct) is var (id, token); i++)
        {
            await using var held = locks.Hold(id, token);
            try
            {
                await EndAsync(id, held, ct);
            }
            catch (Exception exception) when (!ct.IsCancellationRequested && !Outages.IsOutage(exception))
            {
                Log.NotEnded(logger, exception, id);
            }
        }
    }

    private async Task EndAsync(Guid id, TusLock held, CancellationToken ct)
    {
        if (await sessions.FindAsync(id, ct) is not { IsOpen: true } session)
        {
            return;
        }

        var hasLostVideo = session.Replaces is not null && !await recordings.HasVideoAsync(session, ct);
        if (session.Received <= session.CopiedBytes || hasLostVideo)
        {
            await removal.AbortAsync(session.VideoId, session.UploadToken ?? 0);
        }
        else if (await TusPatch.InterruptAsync(session, held, stores) is { Refusal: null })
        {
            Log.Ended(logger, session.TargetId, session.Received);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "The recording of video {VideoId} was abandoned, and is kept with {Bytes} bytes")]
        public static partial void Ended(ILogger logger, Guid videoId, long bytes);

        [LoggerMessage(LogLevel.Error, "Ending the abandoned recording {UploadId} failed and will be retried")]
        public static partial void NotEnded(ILogger logger, Exception exception, Guid uploadId);
    }
}
