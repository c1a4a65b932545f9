using System.Net;
using Amazon.S3;
using Amazon.S3.Model;

namespace Lifecycle.Store.Objects;

/// <param name="Number">1 to 10,000.</param>
public sealed record UploadedPart(int Number, string ETag, long Bytes);

/// <summary>Multipart uploads: of clients, whose parts can arrive in any order, and of large outputs.</summary>
public sealed partial class ObjectStore
{
    /// <summary>With a timeout of 30 s per request (Clients.cs), a store that accepts 0.5 MiB per second still works.</summary>
    private const int PartBytes = 16 << 20;

    private static readonly TimeSpan _abortTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Begins a multipart upload. The content type is generic, because only the probe detects what a source is.</summary>
    public async Task<string> BeginUploadAsync(string key, CancellationToken ct) =>
        (
            await s3.InitiateMultipartUploadAsync(
                new InitiateMultipartUploadRequest
                {
                    BucketName = bucket.Name,
                    Key = key,
                    ContentType = "application/octet-stream",
                },
                ct
            )
        ).UploadId;

    /// <summary>A later part with the same number replaces an earlier one.</summary>
    /// <param name="number">1 to 10,000.</param>
    /// <param name="body">Seekable, because a failed request is sent again. It may be disposed.</param>
    public async Task<UploadedPart> PutPartAsync(string key, string uploadId, int number, Stream body, long bytes, CancellationToken ct)
    {
        var response = await s3.UploadPartAsync(
            new UploadPartRequest
            {
                BucketName = bucket.Name,
                Key = key,
                UploadId = uploadId,
                PartNumber = number,
                InputStream = body,
                PartSize = bytes,
                UseChunkEncoding = false,
            },
            ct
        );
        _written.Add(bytes);
        return new(number, response.ETag, bytes);
    }

    /// <summary>Copies a range of another object as a part, inside the store.</summary>
    /// <param name="from">First byte in the source.</param>
    /// <param name="bytes">5 MiB to 5 GiB, by S3's limits; the last part can be smaller.</param>
    public async Task<UploadedPart> CopyPartAsync(
        string key,
        string uploadId,
        int number,
        string sourceKey,
        long from,
        long bytes,
        CancellationToken ct
    )
    {
        var response = await s3.CopyPartAsync(
            new CopyPartRequest
            {
                SourceBucket = bucket.Name,
                SourceKey = sourceKey,
                DestinationBucket = bucket.Name,
                DestinationKey = key,
                UploadId = uploadId,
                PartNumber = number,
                FirstByte = from,
                LastByte = from + bytes - 1,
            },
            ct
        );
        return new(number, response.ETag, bytes);
    }

    public async Task<UploadedPart> PutPartAsync(string key, string uploadId, int number, byte[] buffer, int bytes, CancellationToken ct)
    {
        using MemoryStream body = new(buffer, 0, bytes, writable: false);
        return await PutPartAsync(key, uploadId, number, body, bytes, ct);
    }

    /// <summary>
    /// Writes or overwrites an object of any length. If <paramref name="content"/> cannot be read to its end, nothing is stored.
    /// </summary>
    /// <param name="bytes">The expected length, which limits the memory that is used, or <see langword="null"/> if it is unknown.</param>
    public async Task PutStreamAsync(string key, Stream content, long? bytes, CancellationToken ct)
    {
        var buffer = new byte[Math.Min(PartBytes, bytes + 1 ?? PartBytes)];
        var filled = await content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct);
        if (filled == buffer.Length)
        {
            Array.Resize(ref buffer, PartBytes);
            filled += await content.ReadAtLeastAsync(buffer.AsMemory(filled), PartBytes - filled, throwOnEndOfStream: false, ct);
            await PutPartsAsync(key, content, buffer, filled, ct);
            return;
        }

        using MemoryStream body = new(buffer, 0, filled, writable: false);
        await PutAsync(key, body, ct);
    }

    /// <summary>Completes a multipart upload. Can be repeated if the response was lost.</summary>
    /// <returns>False if the store has neither the upload nor the object.</returns>
    public async Task<bool> CompleteUploadAsync(string key, string uploadId, IReadOnlyList<UploadedPart> parts, CancellationToken ct)
    {
        try
        {
            await s3.CompleteMultipartUploadAsync(
                new CompleteMultipartUploadRequest
                {
                    BucketName = bucket.Name,
                    Key = key,
                    UploadId = uploadId,
                    PartETags = [.. parts.OrderBy(part => part.Number).Select(part => new PartETag(part.Number, part.ETag))],
                },
                ct
            );
            return true;
        }
        catch (AmazonS3Exception exception) when (exception.ErrorCode == "NoSuchUpload" || exception.StatusCode == HttpStatusCode.NotFound)
        {
            return await SizeAsync(key, ct) is not null;
        }
    }

    /// <returns>Null if there is no such upload.</returns>
    public async Task<IReadOnlyList<UploadedPart>?> ListPartsAsync(string key, string uploadId, CancellationToken ct)
    {
        List<UploadedPart> parts = [];
        ListPartsRequest request = new()
        {
            BucketName = bucket.Name,
            Key = key,
            UploadId = uploadId,
        };
        try
        {
            ListPartsResponse page;
            do
            {
                page = await s3.ListPartsAsync(request, ct);
                parts.AddRange((page.Parts ?? []).Select(part => new UploadedPart(part.PartNumber ?? 0, part.ETag, part.Size ?? 0)));
                request.PartNumberMarker = page.NextPartNumberMarker?.ToString();
            } while (page.IsTruncated == true);
        }
        catch (AmazonS3Exception exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }

        return parts;
    }

    /// <summary>Aborts all uploads of a key, because a crash can have lost the id of one.</summary>
    public async Task AbortUploadsAsync(string key, CancellationToken ct)
    {
        foreach (var id in (await RequestUploadsAsync(key, ct)).Where(upload => upload.Key == key).Select(upload => upload.Id))
        {
            await AbortUploadAsync(key, id, ct);
        }
    }

    /// <summary>
    /// Unfinished uploads, at most 1,000 (S3's limit). MinIO finds none by a prefix. Without one, it lists those of all buckets that began
    /// since its start, so each is confirmed by its key. It removes older ones itself.
    /// </summary>
    public async Task<IReadOnlyList<(string Key, string Id)>> ListUploadsAsync(string prefix, CancellationToken ct)
    {
        var found = prefix is "" ? [] : await RequestUploadsAsync(prefix, ct);
        if (found.Count == 0)
        {
            var keys = (await RequestUploadsAsync("", ct)).Select(upload => upload.Key).Distinct();
            foreach (var key in keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Take(1000))
            {
                found.AddRange((await RequestUploadsAsync(key, ct)).Where(upload => upload.Key == key));
            }
        }

        return found;
    }

    private async Task<List<(string Key, string Id)>> RequestUploadsAsync(string prefix, CancellationToken ct)
    {
        var listed = await s3.ListMultipartUploadsAsync(bucket.Name, prefix, ct);
        return [.. (listed.MultipartUploads ?? []).Select(upload => (upload.Key, upload.UploadId))];
    }

    /// <summary>A missing upload is ignored.</summary>
    public async Task AbortUploadAsync(string key, string uploadId, CancellationToken ct)
    {
        try
        {
            await s3.AbortMultipartUploadAsync(bucket.Name, key, uploadId, ct);
        }
        catch (AmazonS3Exception exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            // Already removed.
        }
    }

    /// <param name="buffer">Has room for a part, and contains the first <paramref name="filled"/> bytes.</param>
    private async Task PutPartsAsync(string key, Stream content, byte[] buffer, int filled, CancellationToken ct)
    {
        var uploadId = await BeginUploadAsync(key, ct);
        try
        {
            List<UploadedPart> parts = [];
            for (; filled > 0; filled = await content.ReadAtLeastAsync(buffer, PartBytes, throwOnEndOfStream: false, ct))
            {
                parts.Add(await PutPartAsync(key, uploadId, parts.Count + 1, buffer, filled, ct));
            }

            if (!await CompleteUploadAsync(key, uploadId, parts, ct))
            {
                // Aborted by a process that considered the lease expired.
                throw new IOException($"The object store no longer has the multipart upload of {key}.");
            }
        }
        catch
        {
            await TryAbortAsync(key, uploadId);
            throw;
        }
    }

    /// <summary>Does not hide the failure that led here. Object cleanup aborts what is left.</summary>
    private async Task TryAbortAsync(string key, string uploadId)
    {
        using CancellationTokenSource within = new(_abortTimeout);
        try
        {
            await AbortUploadAsync(key, uploadId, within.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            // Left to object cleanup.
        }
    }
}
