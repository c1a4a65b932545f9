using System.Net;
using Amazon.S3;

namespace Lifecycle.Store.Objects;

/// <summary>Finds multipart uploads that were neither completed nor aborted.</summary>
public sealed partial class ObjectStore
{
    private const string ProbeFolder = "probes/";
    private const string ProbeKey = $"{ProbeFolder}listing";

    private bool? _listsByPrefix;

    /// <summary>Aborts all uploads of a key, because a crash can have lost the id of one.</summary>
    public async Task AbortUploadsAsync(string key, CancellationToken ct)
    {
        foreach (var (_, id) in await UploadsOfAsync(key, ct))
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
        var byPrefix = (_listsByPrefix ??= await ProbeListingAsync(ct)) == true;
        var listed = await RequestUploadsAsync(byPrefix ? prefix : "", ct);
        listed.RemoveAll(upload => upload.Key == ProbeKey || !upload.Key.StartsWith(prefix, StringComparison.Ordinal));
        if (byPrefix)
        {
            return listed;
        }

        List<(string Key, string Id)> confirmed = [];
        foreach (var key in listed.Select(upload => upload.Key).Distinct().Take(1000))
        {
            confirmed.AddRange(await UploadsOfAsync(key, ct));
        }

        return confirmed;
    }

    /// <summary>Begins an upload and looks for it by a prefix. Also removes the probes of killed processes.</summary>
    /// <returns>Null if another process has removed the upload meanwhile, or the store refuses writes.</returns>
    private async Task<bool?> ProbeListingAsync(CancellationToken ct)
    {
        try
        {
            var id = await BeginUploadAsync(ProbeKey, ct);
            bool? isFound =
                (await RequestUploadsAsync(ProbeFolder, ct)).Count > 0 ? true
                : await ListPartsAsync(ProbeKey, id, ct) is null ? null
                : false;
            await AbortUploadsAsync(ProbeKey, ct);
            return isFound;
        }
        catch (AmazonS3Exception exception) when (exception.StatusCode != HttpStatusCode.NotFound)
        {
            return null; // a full store must still be cleaned up
        }
    }

    private async Task<List<(string Key, string Id)>> UploadsOfAsync(string key, CancellationToken ct) =>
        (await RequestUploadsAsync(key, ct)).FindAll(upload => upload.Key == key);

    private async Task<List<(string Key, string Id)>> RequestUploadsAsync(string prefix, CancellationToken ct)
    {
        var listed = await s3.ListMultipartUploadsAsync(bucket.Name, prefix, ct);
        return [.. (listed.MultipartUploads ?? []).Select(upload => (upload.Key, upload.UploadId))];
    }
}
