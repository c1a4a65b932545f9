using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads.Forms;

internal sealed record IdempotencyKey(string Scope, string Value);

/// <param name="OwnerId">The account that owns the video, or <see langword="null"/> if the upload is anonymous.</param>
/// <param name="Client">The client for the daily quota of anonymous uploads, otherwise <see langword="null"/>.</param>
/// <param name="Key">Renewed while the upload runs.</param>
/// <param name="Token">The upload token, or <see langword="null"/> if the account itself uploads.</param>
/// <param name="MaxBytes">The largest accepted file.</param>
internal sealed record IncomingVideo(Guid Id, Guid? OwnerId, string? Client, IdempotencyKey? Key, UploadToken? Token, long MaxBytes);

/// <summary>
/// Stores one file, from its first byte until the video is UPLOADED: row, multipart upload, parts, COMPLETING, object, commit. An upload
/// that fails leaves nothing behind: this process removes it, or upload cleanup does when its lease has expired.
/// </summary>
internal sealed class SourceUpload(
    UploadStore uploads,
    IdempotencyStore keys,
    ChunkUploads chunkUploads,
    ObjectStore objects,
    UploadCompletion completion,
    UploadRemoval removal,
    FaultPoints faults,
    IOptions<UploadOptions> options,
    TimeProvider time
)
{
    private static readonly TimeSpan _releaseWithin = TimeSpan.FromSeconds(5);

    /// <summary>Transfers the file to S3, verifies it together with the rest of the form, and completes the upload.</summary>
    /// <param name="ct">Cancelled when the client disconnects.</param>
    /// <returns>The problem, or <see langword="null"/> if the video is UPLOADED.</returns>
    public async Task<Problem?> StoreAsync(UploadForm form, UploadedFile file, IncomingVideo video, CancellationToken ct)
    {
        var (token, isStored) = (0L, false);
        try
        {
            var early = FieldsOf(form, file, video); // refuses before the transfer, if the fields precede the file
            await uploads.CheckRoomAsync(video.OwnerId, form.Length, ct);
            var use = video.Token is { } issued ? new UploadTokenUse(issued.Id, TimeSpan.Zero, issued.Replaces) : null;
            token = await uploads.BeginAsync(
                video.Id,
                video.OwnerId,
                video.Client,
                file.Name,
                isPartial: false,
                use,
                new(Visibility: early.Visibility),
                ct
            );
            await using Heartbeat heartbeat = new(uploads.HeartbeatInterval, stop => RenewAsync(video, token, stop), time);
            using var lasting = CancellationTokenSource.CreateLinkedTokenSource(ct, heartbeat.Lost);
            ct = lasting.Token;

            // A request that claimed the key before this row existed could not fence this upload.
            if (video.Key is { } key && !await keys.RenewAsync(key.Scope, key.Value, video.Id, ct))
            {
                return file.Api.StorageFailure;
            }

            var objectKey = ObjectKeys.Upload(video.Id, use?.Replaces);
            var s3Upload = await objects.BeginUploadAsync(objectKey, ct);
            if (!await uploads.NoteS3UploadAsync(video.Id, token, s3Upload, ct))
            {
                await objects.AbortUploadsAsync(objectKey, ct); // upload cleanup has claimed the video and does not know this S3 upload
                return file.Api.StorageFailure;
            }

            await faults.PassAsync(FaultPoint.UploadMidBody, ct);
            await using PartWriter writer = new(objects, objectKey, s3Upload, options.Value.PartBytes(form.Length));
            var parts = await writer.WriteAsync(file.Body, video.MaxBytes, ct);
            if (parts is not { Count: > 0 })
            {
                return parts is null ? Problems.TooLarge : Problems.EmptyFile;
            }

            if (await form.VerifyAsync(file, ct) is { } problem)
            {
                return problem;
            }

            var fields = FieldsOf(form, file, video);
            if (file.Api == FormApi.VStack)
            {
                await chunkUploads.OpenAsync(Guid.NewGuid(), video.Id, form.Fields.Title!, ct);
            }

            // The first step fails if the lease has expired: upload cleanup or a retry with the same key has claimed the upload.
            var bytes = file.Digests.Bytes;
            var refusal =
                await uploads.BytesSentAsync(video.Id, token, bytes, file.Hashes, fields, ct) == TransitionOutcome.Moved
                    ? await completion.FinishAsync(video.Id, s3Upload, bytes, parts)
                    : Problems.Unavailable;
            isStored = refusal is null;
            return refusal == Problems.Unavailable ? file.Api.StorageFailure : refusal;
        }
        finally
        {
            if (!isStored)
            {
                await RemoveAsync(video, token);
            }
        }
    }

    /// <exception cref="BodyException">The video cannot have the visibility that the form asks for.</exception>
    private static UploadFields FieldsOf(UploadForm form, UploadedFile file, IncomingVideo video)
    {
        var refusal = form.Fields.Read(video.Token, out var fields)
            ?? (
                fields.Visibility is not { } visibility || !visibility.NeedsToken() ? null
                : video.OwnerId is null
                    ? $"visibility can be {visibility.Name()} only with an account: the owner's keys sign the playback tokens."
                : file.Api == FormApi.VStack
                    ? $"visibility cannot be {visibility.Name()}, because storage nodes serve everyone. Name the file's field 'file'."
                : null
            );
        return refusal is null ? fields : throw new BodyException(Problems.InvalidField, refusal);
    }

    /// <returns><see langword="false"/> if the upload's lease is lost, which ends the transfer.</returns>
    private async Task<bool> RenewAsync(IncomingVideo video, long token, CancellationToken ct)
    {
        var isHeld = await uploads.RenewAsync(video.Id, token, ct);
        if (isHeld && video.Key is { } key)
        {
            await keys.RenewAsync(key.Scope, key.Value, video.Id, ct);
        }

        return isHeld;
    }

    /// <param name="token">0 if the video has no row.</param>
    private async Task RemoveAsync(IncomingVideo video, long token)
    {
        if (token != 0)
        {
            await removal.AbortAsync(video.Id, token);
        }

        if (video.Key is { } key)
        {
            using CancellationTokenSource within = new(_releaseWithin, time);
            // If this fails, the key's lease expires.
            await keys.ReleaseAsync(key.Scope, key.Value, video.Id, within.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
