using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Upload.Api.Uploads;
using VideoPlatform.Management.Webhooks;

namespace Upload.Api.Imports;

/// <summary>
/// Makes one attempt to copy a remote file into its video's source. S3 cannot fence, so each version of the file has its own multipart
/// upload: a replica that has lost its lease can only write the same bytes again.
/// </summary>
internal sealed class ImportTransfer(
    ImportLeases leases,
    UploadStore uploads,
    UploadCompletion completion,
    ObjectStore objects,
    ImportConnector connect,
    WebhookSecrets secrets,
    IOptions<ImportOptions> options,
    IOptions<UploadOptions> limits,
    TimeProvider time
)
{
    /// <summary>Also how soon a cancellation is noticed.</summary>
    private static readonly TimeSpan _progressEvery = TimeSpan.FromSeconds(1);

    private TimeSpan Patience => TimeSpan.FromSeconds(options.Value.TimeoutSeconds);

    /// <exception cref="OperationCanceledException">The lease was lost, or the replica is stopping.</exception>
    public async Task RunAsync(ClaimedImport import, CancellationToken ct)
    {
        var (copy, parts) = await FetchAsync(import, ct);
        var bytes = parts.Sum(part => part.Bytes);
        if (
            await uploads.BytesSentAsync(import.VideoId, import.Token, bytes, new(null), ct) == TransitionOutcome.Moved
            && await completion.FinishAsync(import.VideoId, copy.S3UploadId, bytes, parts) is null
        )
        {
            await objects.AbortUploadsAsync(ObjectKeys.Source(import.VideoId), ct); // of attempts that were killed while they began
            await leases.CompleteAsync(import, ct);
        }
    }

    private async Task<(ImportCopy Copy, List<UploadedPart> Parts)> FetchAsync(ClaimedImport import, CancellationToken ct)
    {
        var position = -1L;
        await using Heartbeat heartbeat = new(
            _progressEvery,
            stop => leases.RenewAsync(import, Volatile.Read(ref position) is >= 0 and var known ? known : null, stop),
            time
        );
        using var lasting = CancellationTokenSource.CreateLinkedTokenSource(ct, heartbeat.Lost);
        ct = lasting.Token;

        using RemoteFile file = new(connect, Patience);
        var (copy, parts) = await OpenAsync(import, file, ct);
        position = parts.Sum(part => part.Bytes);
        await using ImportStream body = new(file, Patience, limits.Value.MinBytesPerSecond, AdvanceAsync, time);
        await using PartWriter writer = new(objects, ObjectKeys.Source(import.VideoId), copy.S3UploadId, copy.PartBytes, parts.Count + 1);
        var added = await writer.WriteAsync(
            position == 0 ? new MediaStream(body) : body,
            (copy.TotalBytes ?? limits.Value.MaxBytes) - position,
            ct
        );
        if (added is null || await file.HasExcessAsync(ct))
        {
            throw copy.TotalBytes is { } declared
                ? new ImportException($"The server sent more than the {declared:N0} bytes that it declared.", isPermanent: true)
                : TooLarge();
        }

        if (position == 0 || position < copy.TotalBytes)
        {
            throw position == 0
                ? new ImportException(Problems.EmptyFile.Title, isPermanent: true)
                : new("The server sent less than it declared.");
        }

        return (copy, [.. parts, .. added]);

        // A file of unknown size is reserved part by part.
        Task AdvanceAsync(int read) =>
            Interlocked.Add(ref position, read) % copy.PartBytes < read && copy.TotalBytes is null
                ? ReserveAsync(import, position, ct)
                : Task.CompletedTask;
    }

    /// <summary>Continues after the stored parts if the server proves that the file is unchanged, and otherwise begins again.</summary>
    private async Task<(ImportCopy Copy, List<UploadedPart> Parts)> OpenAsync(ClaimedImport import, RemoteFile file, CancellationToken ct)
    {
        Uri url = new(
            secrets.Decrypt(import.Id, import.Url) ?? throw new ImportException("The URL can no longer be decrypted.", isPermanent: true)
        );
        var (key, earlier) = (ObjectKeys.Source(import.VideoId), import.Copy);
        var parts = await StoredPartsAsync(key, earlier, ct);
        var offset = parts.Sum(part => part.Bytes);
        await file.OpenAsync(url, offset, earlier?.Validator, ct);
        if (!file.IsWhole && !file.Continues(offset, earlier?.Validator, earlier?.TotalBytes))
        {
            await file.OpenAsync(url, 0, null, ct);
        }

        await ReserveAsync(import, Math.Max(1, file.TotalBytes ?? 0), ct);
        var copy = file.IsWhole
            ? new(await objects.BeginUploadAsync(key, ct), limits.Value.PartBytes(file.TotalBytes), file.Validator, file.TotalBytes)
            : earlier! with
            {
                TotalBytes = file.TotalBytes,
            };
        var isHeld = await leases.BeginAsync(import, copy, file.IsWhole ? 0 : offset, file.Name, ct);
        if (file.IsWhole && (isHeld ? earlier : copy) is { } unused)
        {
            await objects.AbortUploadAsync(key, unused.S3UploadId, ct);
        }

        return isHeld ? (copy, file.IsWhole ? [] : parts) : throw new OperationCanceledException();
    }

    /// <summary>Lists the whole parts before the first gap, except the file's last. A restored backup has none.</summary>
    private async Task<List<UploadedPart>> StoredPartsAsync(string key, ImportCopy? copy, CancellationToken ct) =>
        copy?.Validator is not null && await objects.ListPartsAsync(key, copy.S3UploadId, ct) is { } stored
            ?
            [
                .. stored
                    .OrderBy(part => part.Number)
                    .TakeWhile(
                        (part, index) =>
                            part.Number == index + 1 && part.Bytes == copy.PartBytes && part.Number * part.Bytes != copy.TotalBytes
                    ),
            ]
            : [];

    private async Task ReserveAsync(ClaimedImport import, long bytes, CancellationToken ct)
    {
        if (bytes > limits.Value.MaxBytes)
        {
            throw TooLarge();
        }

        await leases.ReserveAsync(import, bytes, ct);
        if (limits.Value.BudgetBytes is var budget and > 0 && await uploads.StoredBytesAsync(ct) > budget)
        {
            throw new ImportException(Problems.InsufficientStorage.Title, isPermanent: true);
        }
    }

    private ImportException TooLarge() => new(UploadOptions.SizeRule(limits.Value.MaxBytes), isPermanent: true);
}
