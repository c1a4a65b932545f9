using System.Buffers;
using System.Diagnostics.Metrics;
using System.Net;
using Amazon.S3;
using Amazon.S3.Model;

namespace Lifecycle.Store.Objects;

public static class ObjectServices
{
    /// <summary>Adds the object store. Requires an IAmazonS3 and a <see cref="Bucket"/>.</summary>
    public static IServiceCollection AddObjectStore(this IServiceCollection services) => services.AddStore<ObjectStore>();

    /// <summary>Adds what removes unneeded objects, also from a CDN.</summary>
    public static IServiceCollection AddObjectCleanup(this IServiceCollection services)
    {
        services.AddOptions<CdnOptions>().BindConfiguration(CdnOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        services.AddHttpClient(nameof(Cdn));
        return services.AddLifecycleDatabase().AddObjectStore().AddStore<Cdn>().AddStore<ObjectCleanup>();
    }
}

/// <summary>The bucket for all objects: <c>Bucket</c> in the connection string, by default <c>videoplatform</c>.</summary>
public sealed record Bucket(string Name);

public readonly record struct ListedObject(string Key, long Bytes);

/// <summary>
/// The platform's operations on S3. Outputs never overwrite an object. Reads request a range, because the SDK hashes a plain GET's body
/// again, in managed MD5.
/// </summary>
public sealed partial class ObjectStore(IAmazonS3 s3, Bucket bucket)
{
    private const int DeletesAtATime = 16;

    private static readonly Counter<long> _written = new Meter("VideoPlatform.Objects").CreateCounter<long>(
        "videoplatform.object.written",
        "By",
        "Bytes written to the store: of uploads in Upload.Api, of outputs in a worker."
    );

    /// <summary>False once the store has refused <c>If-None-Match</c> on a PUT, as Backblaze B2 does.</summary>
    public bool PutsConditionally { get; private set; } = true;

    /// <summary>False once the store has refused DeleteObjects or its checksum.</summary>
    public bool DeletesInBatches { get; private set; } = true;

    /// <summary>A download fails when it receives no data for this long.</summary>
    public TimeSpan ReadTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Creates the bucket only if it is missing: a key for one bucket usually cannot create any.</summary>
    public async Task EnsureBucketAsync(CancellationToken ct)
    {
        ListObjectsV2Request look = new() { BucketName = bucket.Name, MaxKeys = 1 };
        try
        {
            await s3.ListObjectsV2Async(look, ct);
        }
        catch (AmazonS3Exception missing) when (missing.StatusCode == HttpStatusCode.NotFound)
        {
            try
            {
                await s3.PutBucketAsync(bucket.Name, ct);
            }
            catch (AmazonS3Exception taken) when (taken.StatusCode == HttpStatusCode.Conflict)
            {
                await s3.ListObjectsV2Async(look, ct); // succeeds if another replica was first, and fails if another account was
            }
        }
    }

    /// <returns>The object's size in bytes, or <see langword="null"/> if it does not exist.</returns>
    public async Task<long?> SizeAsync(string key, CancellationToken ct)
    {
        try
        {
            return (await s3.GetObjectMetadataAsync(bucket.Name, key, ct)).ContentLength;
        }
        catch (AmazonS3Exception exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    /// <summary>Writes a file as a new object. Keys contain lease tokens, so an existing object was written by the same run.</summary>
    public async Task PutFileAsync(string key, string path, string contentType, CancellationToken ct)
    {
        var bytes = new FileInfo(path).Length;
        if (bytes <= PartBytes && PutsConditionally)
        {
            try
            {
                await PutWholeAsync("*");
                return;
            }
            catch (AmazonS3Exception exception) when (exception.StatusCode == HttpStatusCode.PreconditionFailed)
            {
                return; // the SDK repeated a PUT after its response was lost
            }
            catch (AmazonS3Exception exception) when (IsUnsupported(exception))
            {
                PutsConditionally = false;
            }
        }

        if (await SizeAsync(key, ct) is not null)
        {
            return;
        }

        if (bytes <= PartBytes)
        {
            await PutWholeAsync(null);
            return;
        }

        await using FileStream file = new(
            path,
            new FileStreamOptions { BufferSize = 0, Options = FileOptions.Asynchronous | FileOptions.SequentialScan }
        );
        await PutPartsAsync(key, contentType, file, new byte[PartBytesOf(bytes, PartBytes)], 0, ct);

        async Task PutWholeAsync(string? ifNoneMatch)
        {
            await s3.PutObjectAsync(
                new PutObjectRequest
                {
                    BucketName = bucket.Name,
                    Key = key,
                    FilePath = path,
                    ContentType = contentType,
                    IfNoneMatch = ifNoneMatch,
                    UseChunkEncoding = false,
                },
                ct
            );
            _written.Add(bytes);
        }
    }

    /// <summary>Writes a small object, or overwrites it.</summary>
    /// <param name="body">Seekable, because a failed request is sent again. It stays open.</param>
    public Task PutAsync(string key, Stream body, CancellationToken ct) =>
        s3.PutObjectAsync(
            new PutObjectRequest
            {
                BucketName = bucket.Name,
                Key = key,
                InputStream = body,
                AutoCloseStream = false,
                ContentType = AnyContent,
                UseChunkEncoding = false,
            },
            ct
        );

    /// <summary>Reads from byte <paramref name="from"/> to the end. The caller disposes the stream.</summary>
    /// <returns>Null if the object does not exist.</returns>
    public Task<Stream?> OpenReadAsync(string key, long from, CancellationToken ct) => OpenReadAsync(key, from, last: null, ct);

    /// <summary>The same, up to and including byte <paramref name="last"/>.</summary>
    public async Task<Stream?> OpenReadAsync(string key, long from, long? last, CancellationToken ct)
    {
        try
        {
            var response = await s3.GetObjectAsync(
                new GetObjectRequest
                {
                    BucketName = bucket.Name,
                    Key = key,
                    ByteRange = new ByteRange($"bytes={from}-{last}"),
                },
                ct
            );
            return response.ResponseStream;
        }
        catch (AmazonS3Exception exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
        catch (AmazonS3Exception exception) when (from == 0 && exception.StatusCode == HttpStatusCode.RequestedRangeNotSatisfiable)
        {
            return Stream.Null; // an empty object has no range
        }
    }

    /// <returns>False if the object does not exist.</returns>
    /// <exception cref="TimeoutException">
    /// The store sent nothing for <see cref="ReadTimeout"/>. The SDK's own timeout only covers the headers.
    /// </exception>
    public async Task<bool> DownloadAsync(string key, string path, CancellationToken ct)
    {
        await using FileStream target = new(
            path,
            new FileStreamOptions
            {
                Mode = FileMode.Create,
                Access = FileAccess.Write,
                BufferSize = 0,
                Options = FileOptions.Asynchronous,
            }
        );
        return await CopyToAsync(key, target, ct);
    }

    /// <summary>Copies bytes from <paramref name="start"/> up to <paramref name="end"/> to the same place in an existing file.</summary>
    /// <exception cref="HttpIOException">The object ended too early.</exception>
    /// <exception cref="TimeoutException">The store sent nothing for <see cref="ReadTimeout"/>.</exception>
    /// <returns>False if the object does not exist.</returns>
    public async Task<bool> DownloadAsync(string key, string path, long start, long end, CancellationToken ct)
    {
        await using var source = await OpenReadAsync(key, start, end - 1, ct);
        if (source is null)
        {
            return false;
        }

        await using FileStream target = new(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, 0, FileOptions.Asynchronous);
        target.Position = start;
        await CopyAsync(source, target, ct);
        if (target.Position != end)
        {
            throw new HttpIOException(HttpRequestError.ResponseEnded, $"The download of {key} ended too early.");
        }

        return true;
    }

    /// <summary>Appends an object to a stream, up to and including byte <paramref name="last"/>.</summary>
    /// <returns>False if the object does not exist.</returns>
    /// <exception cref="TimeoutException">The store sent nothing for <see cref="ReadTimeout"/>.</exception>
    public async Task<bool> CopyToAsync(string key, Stream target, CancellationToken ct, long? last = null)
    {
        if (await OpenReadAsync(key, 0, last, ct) is not { } source)
        {
            return false;
        }

        await using (source)
        {
            await CopyAsync(source, target, ct);
        }

        return true;
    }

    public async IAsyncEnumerable<ListedObject> ListAsync(
        string prefix,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken ct
    )
    {
        ListObjectsV2Request request = new() { BucketName = bucket.Name, Prefix = prefix };
        ListObjectsV2Response page;
        do
        {
            page = await s3.ListObjectsV2Async(request, ct);
            foreach (var entry in page.S3Objects ?? [])
            {
                yield return new(entry.Key, entry.Size ?? 0);
            }

            request.ContinuationToken = page.NextContinuationToken;
        } while (page.IsTruncated == true);
    }

    /// <summary>Deletes objects. Missing ones are ignored.</summary>
    public async Task DeleteAsync(IEnumerable<string> keys, CancellationToken ct)
    {
        // S3 accepts at most 1,000 keys per request.
        foreach (var batch in keys.Chunk(1000))
        {
            if (!DeletesInBatches || !await TryDeleteBatchAsync(batch, ct))
            {
                ParallelOptions parallel = new() { MaxDegreeOfParallelism = DeletesAtATime, CancellationToken = ct };
                await Parallel.ForEachAsync(batch, parallel, DeleteOneAsync);
            }
        }
    }

    /// <summary>Whether the store lacks an operation or a header. Stores differ in the status with which they say so.</summary>
    private static bool IsUnsupported(AmazonS3Exception exception) =>
        exception.StatusCode is HttpStatusCode.NotImplemented or HttpStatusCode.MethodNotAllowed
        || exception.ErrorCode is "NotImplemented" or "InvalidArgument" or "InvalidRequest" or "MissingContentMD5";

    private async Task<bool> TryDeleteBatchAsync(string[] batch, CancellationToken ct)
    {
        try
        {
            await s3.DeleteObjectsAsync(
                new DeleteObjectsRequest
                {
                    BucketName = bucket.Name,
                    Objects = [.. batch.Select(key => new KeyVersion { Key = key })],
                    Quiet = true,
                },
                ct
            );
            return true;
        }
        catch (AmazonS3Exception exception) when (IsUnsupported(exception))
        {
            DeletesInBatches = false;
            return false;
        }
    }

    private async ValueTask DeleteOneAsync(string key, CancellationToken ct)
    {
        try
        {
            await s3.DeleteObjectAsync(bucket.Name, key, ct);
        }
        catch (AmazonS3Exception exception) when (exception.ErrorCode == "NoSuchKey")
        {
            // Unlike S3, some stores report a missing object.
        }
    }

    private async Task CopyAsync(Stream source, Stream target, CancellationToken ct)
    {
        using var buffer = MemoryPool<byte>.Shared.Rent(1 << 20);
        while (true)
        {
            int read;
            using var patience = ct.Within(ReadTimeout);
            try
            {
                read = await source.ReadAsync(buffer.Memory, patience.Token);
            }
            catch (Exception exception) when (patience.IsCancellationRequested && !ct.IsCancellationRequested)
            {
                throw new TimeoutException($"The object store sent no data for {ReadTimeout.TotalSeconds:0} s.", exception);
            }

            if (read == 0)
            {
                return;
            }

            await target.WriteAsync(buffer.Memory[..read], ct);
        }
    }
}
