using Microsoft.Extensions.Primitives;
using Streaming.Api.Segments;

namespace Streaming.Api.Delivery;

/// <summary>Sends the bytes of a stored object. Handles conditional requests, ranges and HEAD.</summary>
public sealed class ObjectAnswer(SegmentCache segments, StreamingMetrics metrics)
{
    private const int RetryAfterSeconds = 2;

    private static readonly StringValues _bytes = "bytes";

    public async Task SendAsync(HttpContext context, ServedObject wanted, Caching caching)
    {
        var etag = wanted.ETag.ToString();
        var status = Preconditions.Evaluate(context.Request.Headers, etag);
        if (status == Status412PreconditionFailed)
        {
            await Problems.PreconditionFailed.ToResult().ExecuteAsync(context);
            return;
        }

        var range = Preconditions.Range(context.Request, etag, wanted.Bytes);
        if (status != Status304NotModified && range.Kind == RangeKind.Unsatisfiable)
        {
            context.Response.Headers.ContentRange = $"bytes */{wanted.Bytes}";
            await Problems.RangeNotSatisfiable.ToResult().ExecuteAsync(context);
            return;
        }

        if (status == Status304NotModified || range.Length == 0 || HttpMethods.IsHead(context.Request.Method))
        {
            WriteHead(context.Response, status, wanted, range, caching);
            return;
        }

        try
        {
            using var opened = segments.Open(wanted);
            if (opened.Fetch is { } fetch && await FirstFailureAsync(fetch, range.Start, context) is { } failure)
            {
                await failure.ExecuteAsync(context);
                return;
            }

            WriteHead(context.Response, status, wanted, range, caching);
            metrics.Sent(range.Length);
            await SegmentSender.WriteAsync(context, opened, range.Start, range.Length);
            if (range.Length == wanted.Bytes)
            {
                segments.ReadAhead(wanted);
            }
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client has disconnected.
        }
    }

    private static void WriteHead(HttpResponse response, int status, ServedObject wanted, ByteRange range, Caching caching)
    {
        var headers = response.Headers;
        headers.ETag = wanted.ETag;
        caching.WriteTo(headers);
        headers.AcceptRanges = _bytes;
        response.StatusCode = status;
        if (status == Status304NotModified)
        {
            return;
        }

        headers.ContentType = wanted.ContentType;
        response.ContentLength = range.Length;
        if (range.Kind == RangeKind.Part)
        {
            response.StatusCode = Status206PartialContent;
            headers.ContentRange = $"bytes {range.Start}-{range.Start + range.Length - 1}/{wanted.Bytes}";
        }
    }

    /// <summary>Waits for the first byte, while the status code can still report a failure.</summary>
    private static async ValueTask<ProblemResult?> FirstFailureAsync(SegmentFetch fetch, long start, HttpContext context)
    {
        try
        {
            await fetch.AvailableAsync(start, context.RequestAborted);
            return null;
        }
        catch (FetchFailedException exception)
        {
            return exception.Failure == FetchFailure.Missing
                ? Problems.UnknownSegment.ToResult()
                : Problems.Unavailable.ToResult(retryAfterSeconds: RetryAfterSeconds);
        }
    }
}
