using System.Globalization;
using System.Net;
using System.Text;

namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    /// <summary>What is kept in memory, so that it can be sent again.</summary>
    private const int StreamChunkBytes = 5 << 20;

    /// <summary>
    /// Uploads a stream of unknown length with tus, while it is read. Lost connections are retried. A stream cannot be read again, so any
    /// other failure removes the upload.
    /// </summary>
    /// <param name="progress">Its total is the bytes sent so far.</param>
    /// <exception cref="InvalidDataException">The stream is empty.</exception>
    public async Task<Video> UploadStreamAsync(
        Stream content,
        NewVideo? details = null,
        IProgress<TransferProgress>? progress = null,
        CancellationToken ct = default
    )
    {
        var buffer = new byte[StreamChunkBytes];
        var filled = await FillAsync() is > 0 and var first ? first : throw new InvalidDataException("The stream is empty.");
        using var created = await SendAsync(
            Tus(Post, "/files", null, ("Upload-Defer-Length", 1), ("Upload-Metadata", MetadataOf(details))),
            ct
        );
        var path = created.Headers.Location?.OriginalString;
        if (path is null || !Guid.TryParse(HeaderOf(created, "X-Video-Id"), out var videoId))
        {
            throw new VideoPlatformException(HttpStatusCode.BadGateway, "The response is not the API's. Check the address.");
        }

        try
        {
            for (var offset = 0L; ; filled = await FillAsync())
            {
                var isLast = filled < buffer.Length;
                await AppendAsync(path, offset, buffer.AsMemory(0, filled), isLast, ct);
                offset += filled;
                progress?.Report(new(offset, offset));
                if (isLast)
                {
                    break;
                }
            }
        }
        catch
        {
            // An unfinished upload counts towards quotas.
            using CancellationTokenSource within = new(TimeSpan.FromSeconds(5), _time);
            await RunAsync(Tus(Delete, path, null), within.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        return await GetVideoAsync(videoId, ct);

        ValueTask<int> FillAsync() => content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct);
    }

    private static PlatformRequest Tus(HttpMethod method, string path, HttpContent? body, params (string Name, object? Value)[] headers) =>
        new(method, path, body)
        {
            IsRepeatable = true, // a creation whose response was lost leaves an empty upload, which expires
            Prepare = message =>
            {
                message.Headers.Add("Tus-Resumable", "1.0.0");
                foreach (var (name, value) in headers.Where(header => header.Value is not (null or "")))
                {
                    message.Headers.Add(name, Convert.ToString(value, CultureInfo.InvariantCulture));
                }
            },
        };

    private static string MetadataOf(NewVideo? details)
    {
        (string Key, string? Value)[] pairs =
        [
            ("filename", details?.Filename),
            ("title", details?.Title),
            ("description", details?.Description),
            ("tags", details?.Tags is { } tags ? JsonSerializer.Serialize(tags) : null),
            ("visibility", details?.Visibility),
        ];
        return string.Join(
            ',',
            pairs
                .Where(pair => pair.Value is not null)
                .Select(pair => $"{pair.Key} {Convert.ToBase64String(Encoding.UTF8.GetBytes(pair.Value!))}")
        );
    }

    private static string? HeaderOf(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values) ? values.First() : null;

    /// <summary>Sends a chunk. A retry gets 409 if the platform has kept bytes of the first attempt, and then sends the others.</summary>
    private async Task AppendAsync(string path, long start, ReadOnlyMemory<byte> chunk, bool isLast, CancellationToken ct)
    {
        var (offset, end) = (start, start + chunk.Length);
        while (true)
        {
            using ReadOnlyMemoryContent body = new(chunk[(int)(offset - start)..]);
            body.Headers.ContentType = new("application/offset+octet-stream");
            var request = Tus(Patch, path, body, ("Upload-Offset", offset), ("Upload-Length", isLast ? end : null));
            using var response = await SendAsync(request with { Accepts = HttpStatusCode.Conflict }, ct);
            var stored = long.TryParse(HeaderOf(response, "Upload-Offset"), CultureInfo.InvariantCulture, out var number) ? number : -1;
            if (stored == end && response.IsSuccessStatusCode)
            {
                return;
            }

            offset =
                stored > offset && stored <= end ? stored : throw await VideoPlatformException.ReadAsync(response, _time.GetUtcNow(), ct);
        }
    }
}
