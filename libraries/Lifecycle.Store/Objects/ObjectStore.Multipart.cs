using System.Net;
using Amazon.S3;
using Amazon.S3.Model;

namespace Lifecycle.Store.Objects;

/// <param name="Number">1 to 10,000.</param>
public sealed record UploadedPart(int Number, string ETag, long Bytes);

/// <summary>Multipart uploads: of clients, whose parts can arrive in any order, and of large outputs.</summary>
public sealed partial class ObjectStore
{
    /// <summary>With a timeout of 30 s per request (S3Settings.cs), a store that accepts 0.5 MiB per second still works.</summary>
    private const int PartBytes = 16 << 20;

    private const string AnyContent = "application/octet-stream";

    private static readonly TimeSpan _abortTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The part size for an object: <paramref name="minimum"/>, or more whole MiB if 10,000 parts would not suffice.</summary>
    public static int PartBytesOf(long total, int minimum)
    {
        var needed = (total + Limits.S3MaximumParts - 1) / Limits.S3MaximumParts;
        return needed <= minimum ? minimum : (int)((needed + 0xfffff) & ~0xfffffL);
    }

    /// <summary>Begins a multipart upload. The content type is generic, because only the probe detects what a source is.</summary>
    public Task<string> BeginUploadAsync(string key, CancellationToken ct) => BeginUploadAsync(key, AnyContent, ct);

    private async Task<string> BeginUploadAsync(string key, string contentType, CancellationToken ct) =>
        (
            await s3.InitiateMultipartUploadAsync(
                new InitiateMultipartUploadRequest
                {
                    BucketName = bucket.Name,
                    Key = key,
                    ContentType = contentType,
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

    public async Task<UploadedPart> PutPartAsync(string key, string uploadId, int number, byte[] buffer, int bytes, CancellationToken ct)
    {
        using MemoryStream body = new(buffer, 0, bytes, writable: false);
        return await PutPartAsync(key, uploadId, number, body, bytes, ct);
    }

    /// <summary>
    /// Writes or overwrites an object of any length. If <paramref name="content"/> cannot be read to its end, nothing is stored.
    /// </summary>
    /// <param name="bytes">The expected length, which decides the part size. Without it, an object can have 156 GiB.</param>
    public async Task PutStreamAsync(string key, Stream content, long? bytes, CancellationToken ct)
    {
        var buffer = new byte[Math.Min(PartBytes, bytes + 1 ?? PartBytes)];
        var filled = await content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct);
        if (filled == buffer.Length)
        {
            Array.Resize(ref buffer, PartBytesOf(bytes ?? 0, PartBytes));
            await PutPartsAsync(key, AnyContent, content, buffer, filled, ct);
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
    public Task<IReadOnlyList<UploadedPart>?> ListPartsAsync(string key, string uploadId, CancellationToken ct) =>
        ListPartsAsync(key, uploadId, _ => Task.FromResult<string?>(null), ct);

    /// <summary>SeaweedFS also lists replaced parts, in any order and with whole seconds. A part that is in doubt is left out.</summary>
    /// <param name="acknowledged">Returns the ETag that was acknowledged last for a part's number, if it is known.</param>
    /// <returns>Null if there is no such upload.</returns>
    public async Task<IReadOnlyList<UploadedPart>?> ListPartsAsync(
        string key,
        string uploadId,
        Func<int, Task<string?>> acknowledged,
        CancellationToken ct
    )
    {
        List<PartDetail> parts = [];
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
                parts.AddRange(page.Parts ?? []);
                request.PartNumberMarker = page.NextPartNumberMarker?.ToString();
            } while (page.IsTruncated == true);
        }
        catch (AmazonS3Exception exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }

        List<UploadedPart> current = [];
        foreach (var versions in parts.GroupBy(part => part.PartNumber ?? 0))
        {
            var last = versions.Max(part => part.LastModified);
            var newest = versions.Where(part => part.LastModified == last).DistinctBy(part => part.ETag).ToList();
            if (newest.Count > 1)
            {
                var etag = await acknowledged(versions.Key);
                newest.RemoveAll(part => part.ETag.Trim('"') != etag);
            }

            current.AddRange(newest.Select(part => new UploadedPart(versions.Key, part.ETag, part.Size ?? 0)));
        }

        return current;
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
    private async Task PutPartsAsync(string key, string contentType, Stream content, byte[] buffer, int filled, CancellationToken ct)
    {
        filled += await content.ReadAtLeastAsync(buffer.AsMemory(filled), buffer.Length - filled, throwOnEndOfStream: false, ct);
        var uploadId = await BeginUploadAsync(key, contentType, ct);
        try
        {
            List<UploadedPart> parts = [];
            for (; filled > 0; filled = await content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct))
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
