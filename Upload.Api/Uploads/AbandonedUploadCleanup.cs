using Lifecycle.Contracts.Videos;

namespace Upload.Api.Uploads;

/// <summary>
/// Recovers uploads after a crash of the process that received them. An upload with missing bytes is removed; one with all its bytes is
/// completed. Any number of replicas can run this: each upload is claimed with a new token.
/// </summary>
internal sealed partial class AbandonedUploadCleanup(
    UploadStore uploads,
    UploadSessions sessions,
    IdempotencyStore keys,
    UploadTokens tokens,
    UploadCompletion completion,
    UploadRemoval removal,
    ILogger<AbandonedUploadCleanup> logger
)
{
    private const int Batch = 20;

    public async Task PassAsync(CancellationToken ct)
    {
        foreach (var upload in await uploads.TakeOverExpiredAsync(Batch, ct))
        {
            try
            {
                await RecoverAsync(upload, ct);
            }
            catch (Exception exception) when (!ct.IsCancellationRequested && !Outages.IsOutage(exception))
            {
                Log.NotRecovered(logger, exception, upload.VideoId); // it is claimed again when its new lease expires
            }
        }

        await keys.DeleteExpiredAsync(ct);
        await sessions.DeleteExpiredAsync(ct);
        await tokens.DeleteExpiredAsync(ct);
    }

    private async Task RecoverAsync(ExpiredUpload upload, CancellationToken ct)
    {
        Log.Recovering(logger, upload.VideoId, upload.State);
        if (upload.State == VideoState.Completing)
        {
            if (upload.Bytes is { } bytes && await completion.CompleteObjectAsync(upload.VideoId, upload.S3UploadId, bytes, ct))
            {
                await uploads.VerifiedAsync(upload.VideoId, ct);
                return;
            }

            await uploads.ObjectMissingAsync(upload.VideoId, upload.Token, ct);
        }

        if (upload.State == VideoState.Aborting || await uploads.AbandonAsync(upload.VideoId, upload.Token, ct) == TransitionOutcome.Moved)
        {
            await removal.RemoveAsync(upload.VideoId, upload.Token, ct);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Upload of video {VideoId} was interrupted in state {State}; recovering it")]
        public static partial void Recovering(ILogger logger, Guid videoId, VideoState state);

        [LoggerMessage(LogLevel.Error, "Upload of video {VideoId} could not be recovered")]
        public static partial void NotRecovered(ILogger logger, Exception exception, Guid videoId);
    }
}
