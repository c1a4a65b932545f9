using Amazon.Runtime;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads;

/// <summary>
/// Turns uploads with all their bytes into videos, exactly once. The request that moves the video to COMPLETING completes it. All others
/// wait for that request, or for recovery if it died.
/// </summary>
internal sealed partial class UploadCompletion(
    UploadStore uploads,
    UploadSessions sessions,
    ObjectStore objects,
    FaultPoints faults,
    IOptions<UploadOptions> options,
    TimeProvider time,
    ILogger<UploadCompletion> logger
)
{
    /// <summary>
    /// Time limit for an upload's completion or removal in a request. It is below the lease, after which upload cleanup does it.
    /// </summary>
    public static readonly TimeSpan Within = TimeSpan.FromSeconds(20);

    /// <summary>Longer than a dead request's lease plus one pass of upload cleanup.</summary>
    private static readonly TimeSpan _waitFor = TimeSpan.FromSeconds(45);

    private static readonly TimeSpan _pollEvery = TimeSpan.FromMilliseconds(250);

    /// <summary>How many missing parts an error message lists.</summary>
    private const int NamedParts = 20;

    /// <summary>Completes an upload in parts.</summary>
    /// <returns>The refusal, or <see langword="null"/> if the video is complete.</returns>
    public async Task<ProblemResult?> CompleteAsync(UploadSession session, CancellationToken ct)
    {
        // S3's list decides: a replica can die between storing a part and writing its row.
        if (
            session is { IsOpen: true, S3UploadId: { } s3Upload }
            && await ListPartsAsync(session.VideoId, session.SourceKey, s3Upload, ct) is { } stored
        )
        {
            if (MissingOf(session, stored) is { } missing)
            {
                return Problems.UploadIncomplete.ToResult(missing);
            }

            if (await sessions.PartsSentAsync(session, stored, options.Value.SessionLife, ct) == TransitionOutcome.Moved)
            {
                return (await FinishAsync(session.VideoId, s3Upload, session.TotalBytes))?.ToResult();
            }
        }

        return await WaitAsync(session.Id, ct);
    }

    /// <summary>A tus client takes an offset at the file's end to mean that the video exists, so none is reported before then.</summary>
    /// <returns>The refusal, or <see langword="null"/> if the session's offset can be reported.</returns>
    public async Task<ProblemResult?> WaitIfCompletingAsync(UploadSession session, CancellationToken ct) =>
        session.State == VideoState.Completing ? await WaitAsync(session.Id, ct) : null;

    /// <summary>Waits until another request or recovery has completed the upload.</summary>
    /// <returns>The refusal, or <see langword="null"/> if the video is complete.</returns>
    public async Task<ProblemResult?> WaitAsync(Guid sessionId, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        while (time.GetElapsedTime(started) < _waitFor)
        {
            switch ((await sessions.FindAsync(sessionId, ct))?.State)
            {
                case null:
                    return Problems.UnknownUpload.ToResult();
                case VideoState.Uploading: // its parts have disappeared: it is being aborted, or its recovery failed
                    return Problems.Unavailable.ToResult();
                case VideoState.Completing:
                    await Task.Delay(_pollEvery, time, ct);
                    break;
                default:
                    return null;
            }
        }

        return Problems.Unavailable.ToResult();
    }

    /// <summary>Completes a video that this process has just moved to COMPLETING, even if the client disconnects.</summary>
    /// <param name="parts">All parts, or <see langword="null"/> to list them.</param>
    /// <returns>Null on success, and <see cref="Problems.Unavailable"/> if the completion is left to recovery.</returns>
    public async Task<Problem?> FinishAsync(Guid videoId, string? s3UploadId, long bytes, IReadOnlyList<UploadedPart>? parts = null)
    {
        await faults.PassAsync(FaultPoint.UploadBeforeCompleteObject, CancellationToken.None);
        using CancellationTokenSource within = new(Within, time);
        try
        {
            var isWhole = parts is null
                ? await CompleteObjectAsync(videoId, s3UploadId, bytes, within.Token)
                : await objects.CompleteUploadAsync(await uploads.SourceKeyAsync(videoId, within.Token), s3UploadId!, parts, within.Token);
            if (!isWhole)
            {
                return Problems.Unavailable;
            }

            await faults.PassAsync(FaultPoint.UploadAfterCompleteObject, CancellationToken.None);
            return await uploads.VerifiedAsync(videoId, within.Token) is not (TransitionOutcome.Moved or TransitionOutcome.AlreadyThere)
                    ? Problems.Unavailable
                : await uploads.HasReplacedNothingAsync(videoId, within.Token) ? Problems.NothingReplaced
                : null;
        }
        catch (Exception exception) when (exception is OperationCanceledException or AmazonServiceException || Outages.IsOutage(exception))
        {
            // S3 also refuses the completion if a late part has just replaced a listed one. Recovery reads the list again.
            Log.LeftToRecovery(logger, videoId, exception.Message);
            return Problems.Unavailable;
        }
    }

    /// <summary>Completes the source object from the parts in S3, unless it exists already.</summary>
    /// <returns><see langword="true"/> if the object exists and has <paramref name="bytes"/> bytes.</returns>
    public async Task<bool> CompleteObjectAsync(Guid videoId, string? s3UploadId, long bytes, CancellationToken ct)
    {
        var key = await uploads.SourceKeyAsync(videoId, ct);
        if (
            s3UploadId is not null
            && await ListPartsAsync(videoId, key, s3UploadId, ct) is { Count: > 0 } listed
            && PartsWithin(listed, bytes) is var parts
            && parts.Sum(part => part.Bytes) == bytes
        )
        {
            return await objects.CompleteUploadAsync(key, s3UploadId, parts, ct);
        }

        // After the parts, because an earlier request can turn them into the object at any moment. In the other order, neither is found.
        return await objects.SizeAsync(key, ct) == bytes;
    }

    /// <summary>An upload of unknown length can end before a part that was stored, but whose offset was never committed.</summary>
    private static List<UploadedPart> PartsWithin(IReadOnlyList<UploadedPart> listed, long bytes)
    {
        var partBytes = listed.MinBy(part => part.Number)!.Bytes;
        return [.. listed.Where(part => (part.Number - 1) * partBytes < bytes)];
    }

    private Task<IReadOnlyList<UploadedPart>?> ListPartsAsync(Guid videoId, string key, string s3UploadId, CancellationToken ct) =>
        objects.ListPartsAsync(key, s3UploadId, number => sessions.ETagOfPartAsync(videoId, number, ct), ct);

    /// <returns>A text about the missing parts, or <see langword="null"/> if all parts are stored.</returns>
    private static string? MissingOf(UploadSession session, IReadOnlyList<UploadedPart> stored)
    {
        var sizes = stored.ToDictionary(part => part.Number, part => part.Bytes);
        var missing = Enumerable
            .Range(1, session.TotalParts)
            .Where(number => sizes.GetValueOrDefault(number) != session.BytesOfPart(number))
            .ToList();
        return missing.Count switch
        {
            0 => null,
            > NamedParts => $"{missing.Count} parts are missing; the first are {string.Join(", ", missing.Take(NamedParts))}.",
            _ => $"{missing.Count} parts are missing: {string.Join(", ", missing)}.",
        };
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Upload of video {VideoId} is left to recovery: {Reason}")]
        public static partial void LeftToRecovery(ILogger logger, Guid videoId, string reason);
    }
}
