using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Objects;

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
    ObjectStore objects,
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

            // MinIO can drop the parts without making the object, if it stops during the completion.
            Log.PartsLost(logger, upload.VideoId);
            if (await sessions.FindByVideoAsync(upload.VideoId, ct) is { Kind: UploadKind.Parts } session)
            {
                await ReopenAsync(upload, session.SourceKey, ct);
                return;
            }

            await uploads.ObjectMissingAsync(upload.VideoId, upload.Token, ct);
        }

        if (upload.State == VideoState.Aborting || await uploads.AbandonAsync(upload.VideoId, upload.Token, ct) == TransitionOutcome.Moved)
        {
            await removal.RemoveAsync(upload.VideoId, upload.Token, ct);
        }
    }

    /// <summary>Lets the client send the parts again. A tus offset cannot go back, so those clients begin a new upload.</summary>
    private async Task ReopenAsync(ExpiredUpload upload, string key, CancellationToken ct)
    {
        await objects.AbortUploadAsync(key, upload.S3UploadId!, ct);
        await sessions.ReopenAsync(upload.VideoId, upload.Token, await objects.BeginUploadAsync(key, ct), ct);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Upload of video {VideoId} was interrupted in state {State}; recovering it")]
        public static partial void Recovering(ILogger logger, Guid videoId, VideoState state);

        [LoggerMessage(LogLevel.Error, "The object store has lost the parts of video {VideoId}; the file must be sent again")]
        public static partial void PartsLost(ILogger logger, Guid videoId);

        [LoggerMessage(LogLevel.Error, "Upload of video {VideoId} could not be recovered")]
        public static partial void NotRecovered(ILogger logger, Exception exception, Guid videoId);
    }
}
