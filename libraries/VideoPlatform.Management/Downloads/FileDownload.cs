using Lifecycle.Store.Archiving;
using Microsoft.Net.Http.Headers;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Downloads;

public sealed class DownloadConcurrencyLimit() : ConcurrencyLimit(256);

/// <summary>Sends a file with Range, If-Range, ETag and HEAD, within the replica's limit of downloads.</summary>
/// <param name="name">Null if the browser need not save it.</param>
internal sealed class FileDownload(Stream content, string contentType, string? name, string tag, DateTimeOffset? changedAt = null) : IResult
{
    public static ProblemResult Busy =>
        Problems.Unavailable.ToResult("This server has reached its limit of concurrent downloads. Try again later.");

    public string CacheControl { get; init; } = "private, no-cache";

    /// <summary>The video whose use this is.</summary>
    public Guid? VideoId { get; init; }

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        using var place = httpContext.RequestServices.GetRequiredService<DownloadConcurrencyLimit>().TryEnter(ClientKey.Of(httpContext));
        if (place is null)
        {
            await Busy.ExecuteAsync(httpContext);
            return;
        }

        var (request, response) = (httpContext.Request, httpContext.Response);
        if (VideoId is { } used && HttpMethods.IsGet(request.Method) && !VideoUses.IsCrawler(request.Headers.UserAgent))
        {
            await httpContext.RequestServices.GetRequiredService<VideoUses>().NoteAsync(used, isPlayed: false, httpContext.RequestAborted);
        }

        response.Headers.CacheControl = CacheControl;
        await TypedResults
            .Stream(content, contentType, name, changedAt, new($"\"{tag}\""), enableRangeProcessing: true)
            .ExecuteAsync(httpContext);
        if (response is { HasStarted: false, StatusCode: Status416RangeNotSatisfiable })
        {
            (response.ContentType, response.ContentLength) = (null, null);
            response.Headers.Remove(HeaderNames.ContentDisposition);
            await Problems.RangeNotSatisfiable.ToResult().ExecuteAsync(httpContext);
        }
    }
}

internal static class DownloadDocs
{
    public static OperationDoc ReturnsFile(this OperationDoc operation, string mediaType) =>
        operation
            .Reads(Parameters.Range, Parameters.IfRange, Parameters.IfNoneMatch)
            .Returns(200, "The whole file.", new(mediaType))
            .WithHeaders(Headers.ETag)
            .Returns(206, "The requested range.", new(mediaType))
            .WithHeaders(Headers.ETag, Headers.ContentRange)
            .Returns(304, "The client's copy is current.")
            .WithHeaders(Headers.ETag);
}
