using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    /// <summary>
    /// Uploads a file in parts. A later call for the same unchanged file and details, also by another process, sends only the missing parts
    /// and returns the same video, until the upload expires after a day.
    /// </summary>
    /// <param name="idempotencyKey">Identifies the file instead of its path, for example to upload it a second time.</param>
    /// <exception cref="InvalidDataException">The file is empty, or changed meanwhile.</exception>
    public async Task<Video> UploadAsync(
        string path,
        NewVideo? details = null,
        IProgress<TransferProgress>? progress = null,
        string? idempotencyKey = null,
        CancellationToken ct = default
    )
    {
        using var file = File.OpenHandle(path, share: FileShare.ReadWrite);
        var (size, written) = (RandomAccess.GetLength(file), File.GetLastWriteTimeUtc(file));
        var body = new
        {
            filename = details?.Filename ?? Path.GetFileName(path),
            totalSize = size > 0 ? size : throw new InvalidDataException("The file is empty."),
            details?.Title,
            details?.Description,
            details?.Tags,
            details?.Visibility,
        };
        idempotencyKey = Convert.ToHexString(
            SHA256.HashData(
                JsonSerializer.SerializeToUtf8Bytes(
                    new
                    {
                        body,
                        written,
                        name = idempotencyKey ?? Path.GetFullPath(path),
                    }
                )
            )
        );
        var upload = await SendAsync<UploadInfo>(new(Post, "/api/v1/uploads/initiate", body) { IdempotencyKey = idempotencyKey }, ct);
        for (var isRepeated = false; ; isRepeated = true)
        {
            try
            {
                if (upload.Status == "active" || isRepeated)
                {
                    upload = upload.UploadedBytes > 0 || isRepeated ? await GetUploadAsync(upload.Id, ct) : upload;
                    await SendPartsAsync(file, upload, progress, ct);
                }

                if ((size, written) != (RandomAccess.GetLength(file), File.GetLastWriteTimeUtc(file)))
                {
                    throw new InvalidDataException("The file changed during its upload.");
                }

                return await SendAsync<Video>(
                    new(Post, $"/api/v1/uploads/{upload.Id}/complete") { IsRepeatable = true, Timeout = _transferTimeout },
                    ct
                );
            }
            catch (VideoPlatformException lost) when (lost.Code == "upload-incomplete" && !isRepeated)
            {
                // The server's store has lost parts.
            }
            catch (Exception hopeless) when (hopeless is InvalidDataException or VideoPlatformException { Code: "not-media" })
            {
                await AbortUploadAsync(upload.Id, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // it counts towards quotas
                throw;
            }
        }
    }

    /// <summary>Writes the uploaded file. It continues after a lost connection.</summary>
    public Task DownloadSourceAsync(
        Guid videoId,
        Stream to,
        IProgress<TransferProgress>? progress = null,
        CancellationToken ct = default
    ) => DownloadAsync($"/api/v1/videos/{videoId}/source", to, progress, ct);

    public Task DownloadMp4Async(Guid videoId, Stream to, int? maxHeight = null, CancellationToken ct = default) =>
        DownloadAsync(WithQuery($"/api/v1/videos/{videoId}/download", new { maxHeight }), to, null, ct);

    public Task DownloadJobOutputAsync(Guid jobId, Stream to, CancellationToken ct = default) =>
        DownloadAsync($"/api/v1/jobs/{jobId}/output", to, null, ct);

    public Task DownloadPosterAsync(Guid videoId, Stream to, CancellationToken ct = default) =>
        DownloadWholeAsync($"/api/v1/videos/{videoId}/poster", to, ct);

    /// <summary>Writes WebVTT.</summary>
    public Task DownloadCaptionsAsync(Guid videoId, string language, Stream to, CancellationToken ct = default) =>
        DownloadWholeAsync($"/api/v1/videos/{videoId}/captions/{Segment(language)}", to, ct);

    private Task SendPartsAsync(SafeFileHandle file, UploadInfo upload, IProgress<TransferProgress>? progress, CancellationToken ct)
    {
        var stored = upload.Parts ?? [];
        var (sent, gate) = (stored.Sum(part => part.Size), new Lock());
        progress?.Report(new(sent, upload.TotalSize));
        return Parallel.ForEachAsync(
            Enumerable.Range(1, upload.TotalParts).Except(stored.Select(part => part.PartNumber)),
            new ParallelOptions { MaxDegreeOfParallelism = settings.ParallelParts, CancellationToken = ct },
            async (number, stop) =>
            {
                var offset = (number - 1L) * upload.PartSize;
                var size = Math.Min(upload.PartSize, upload.TotalSize - offset);
                using FileRangeContent part = new(file, offset, size, settings.Timeout);
                await RunAsync(new(Put, $"/api/v1/uploads/{upload.Id}/parts/{number}", part), stop);
                lock (gate)
                {
                    progress?.Report(new(sent += size, upload.TotalSize));
                }
            }
        );
    }

    /// <summary>For small files, whose routes have no ranges.</summary>
    private async Task DownloadWholeAsync(string path, Stream to, CancellationToken ct)
    {
        using var response = await SendAsync(new(Get, path), ct);
        await response.Content.CopyToAsync(to, ct);
    }

    private async Task DownloadAsync(string path, Stream to, IProgress<TransferProgress>? progress, CancellationToken ct)
    {
        var (buffer, received, backoff) = (new byte[80_000], 0L, new Backoff(settings.RetryFor, _time));
        EntityTagHeaderValue? tag = null;
        while (true)
        {
            var before = received;
            using var response = await SendAsync(
                new(Get, path) { IsStreamed = true, Prepare = message => message.Headers.Range = before > 0 ? new(before, null) : null },
                ct
            );
            if (before > 0 && (response.StatusCode != HttpStatusCode.PartialContent || tag?.Equals(response.Headers.ETag) != true))
            {
                throw new IOException("The download was interrupted and cannot be continued. Start it again.");
            }

            tag = response.Headers.ETag;
            var body = await response.Content.ReadAsStreamAsync(ct);
            int? read;
            while ((read = await TryReadAsync(body, buffer, ct)) is > 0 and { } count)
            {
                await to.WriteAsync(buffer.AsMemory(0, count), ct);
                received += count;
                progress?.Report(new(received, before + response.Content.Headers.ContentLength ?? received));
            }

            if (read == 0)
            {
                return;
            }

            HttpRequestException lost = new("The connection was lost during a download.");
            backoff = received > before ? new(settings.RetryFor, _time) : backoff;
            await Task.Delay(backoff.After(lost) ?? throw lost, _time, ct);
        }
    }

    /// <returns><see langword="null"/> if the connection was lost or is silent.</returns>
    private async Task<int?> TryReadAsync(Stream body, byte[] buffer, CancellationToken ct)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
        timeout.CancelAfter(settings.Timeout);
        try
        {
            return await body.ReadAsync(buffer, timeout.Token);
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            return null;
        }
    }
}
