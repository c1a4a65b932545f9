using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads;

/// <summary>Removes unfinished uploads, so that nothing of them remains.</summary>
internal sealed partial class UploadRemoval(UploadStore uploads, ObjectStore objects, TimeProvider time, ILogger<UploadRemoval> logger)
{
    /// <summary>Aborts an upload. From COMPLETING on it does nothing, because recovery completes the upload.</summary>
    /// <returns><see langword="true"/> if the upload is aborted. Upload cleanup deletes remaining objects.</returns>
    public async Task<bool> AbortAsync(Guid videoId, long token)
    {
        using CancellationTokenSource within = new(UploadCompletion.Within, time);
        var isAborted = false;
        try
        {
            isAborted = await uploads.AbandonAsync(videoId, token, within.Token) == TransitionOutcome.Moved;
            if (isAborted)
            {
                await RemoveAsync(videoId, token, within.Token);
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            Log.LeftToCleanup(logger, videoId, exception.Message);
        }

        return isAborted;
    }

    /// <summary>Deletes the objects of an ABORTING upload, and then its row.</summary>
    public async Task RemoveAsync(Guid videoId, long token, CancellationToken ct)
    {
        var keys = await objects.ListAsync(ObjectKeys.Video(videoId), ct).Select(entry => entry.Key).ToListAsync(ct);
        if (!await uploads.RenewAsync(videoId, token, ct))
        {
            return; // another process has taken over, and a client may already have used the id for a new upload
        }

        await objects.AbortUploadsAsync(await uploads.SourceKeyAsync(videoId, ct), ct);
        await objects.DeleteAsync(keys, ct);
        await uploads.DeleteRowAsync(videoId, ct);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Upload of video {VideoId} is left to upload cleanup: {Reason}")]
        public static partial void LeftToCleanup(ILogger logger, Guid videoId, string reason);
    }
}
