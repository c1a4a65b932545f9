using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Objects;
using Upload.Api.Uploads.Tus;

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
    PartCopies copies,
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
        var isAborted = upload.State switch
        {
            VideoState.Completing => !await FinishAsync(upload, ct)
                && await uploads.AbandonLostAsync(upload.VideoId, upload.Token, ct) == TransitionOutcome.Moved,
            VideoState.Aborting => true,
            _ => await uploads.AbandonAsync(upload.VideoId, upload.Token, ct) == TransitionOutcome.Moved,
        };
        if (isAborted)
        {
            await removal.RemoveAsync(upload.VideoId, upload.Token, ct);
        }
    }

    /// <returns>False if the bytes are lost, and the client must begin a new upload.</returns>
    private async Task<bool> FinishAsync(ExpiredUpload upload, CancellationToken ct)
    {
        var session = await sessions.FindByVideoAsync(upload.VideoId, ct);
        if (await CompleteAsync(upload, session, ct))
        {
            return true;
        }

        // MinIO can drop the parts without making the object, if it stops during the completion (ADR 94).
        Log.PartsLost(logger, upload.VideoId);
        switch (session)
        {
            case { Kind: UploadKind.Parts, SourceKey: var key }:
                await objects.AbortUploadAsync(key, upload.S3UploadId!, ct);
                await sessions.ReopenAsync(upload.VideoId, upload.Token, await objects.BeginUploadAsync(key, ct), ct);
                return true;
            case { HasCopies: true } when await copies.RestoreAsync(session, upload.Token, ct) is { } restored:
                await CompleteAsync(upload with { S3UploadId = restored }, session, ct); // after another loss, the next lease tries again
                return true;
            default:
                return false;
        }
    }

    /// <returns>False if the store has neither the object nor all of its parts.</returns>
    private async Task<bool> CompleteAsync(ExpiredUpload upload, UploadSession? session, CancellationToken ct)
    {
        if (upload.Bytes is not { } bytes || !await completion.CompleteObjectAsync(upload.VideoId, upload.S3UploadId, bytes, ct))
        {
            return false;
        }

        await uploads.VerifiedAsync(upload.VideoId, ct);
        await objects.DeleteAsync(session is null ? [] : PartCopies.KeysOf(session), ct);
        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Upload of video {VideoId} was interrupted in state {State}; recovering it")]
        public static partial void Recovering(ILogger logger, Guid videoId, VideoState state);

        [LoggerMessage(LogLevel.Error, "The object store has lost the parts of video {VideoId}")]
        public static partial void PartsLost(ILogger logger, Guid videoId);

        [LoggerMessage(LogLevel.Error, "Upload of video {VideoId} could not be recovered")]
        public static partial void NotRecovered(ILogger logger, Exception exception, Guid videoId);
    }
}
