using Microsoft.AspNetCore.Http.Features;
using Upload.Api.Uploads.Tokens;

namespace Upload.Api.Uploads.Tus;

/// <summary>The result of a PATCH.</summary>
/// <param name="Offset">Durable, even if there is a problem.</param>
internal readonly record struct TusWritten(long Offset, Problem? Problem);

/// <summary>Handles PATCH, and the bytes in the body of a creation.</summary>
internal sealed class TusAppending(UploadSessions sessions, TusLocks locks, TusStores stores, PartConcurrencyLimit limit)
{
    /// <summary>
    /// The largest PATCH with a checksum, which is buffered until it is verified. Clients that send checksums send a few MiB at a time.
    /// </summary>
    private const long StagedBytes = 256 << 20;

    public async Task<IResult> PatchAsync(HttpContext context, Uploader uploader, UploadSession session, CancellationToken ct)
    {
        var request = context.Request;
        if (!HasOffsetType(request))
        {
            return Problems.UnsupportedMediaType.ToResult($"Send Content-Type: {TusHeaders.OffsetOctetStream}.");
        }

        if (!TusHeaders.TryNumber(request, TusHeaders.UploadOffset, out var offset) || offset is null)
        {
            return Problems.MalformedHeader.ToResult($"{TusHeaders.UploadOffset} is required: the number of bytes uploaded so far.");
        }

        if (!TusHeaders.TryChecksum(request, out var checksum))
        {
            return Problems.MalformedHeader.ToResult(TusHeaders.ChecksumRule);
        }

        if (session.Kind == UploadKind.Final)
        {
            return Problems.Forbidden.ToResult("A final upload accepts no PATCH: it consists of its partial uploads.");
        }

        using var place = limit.TryEnter(uploader.Client);
        if (place is null)
        {
            return Refusals.Busy;
        }

        await using var held = session.IsOpen ? await locks.AcquireAsync(session.Id, ct) : null;
        if (await sessions.FindAsync(session.Id, ct) is not { } now)
        {
            return Problems.UnknownUpload.ToResult();
        }

        if (await stores.Completion.WaitIfCompletingAsync(now, ct) is { } unfinished)
        {
            return unfinished;
        }

        if (offset != now.Received)
        {
            context.Response.Headers[TusHeaders.UploadOffset] = now.Received.ToString();
            return Problems.OffsetConflict.ToResult($"The upload's offset is {now.Received}. Continue from there.");
        }

        if (held is null && now.IsOpen)
        {
            return Problems.UploadLocked.ToResult();
        }

        return Answer(context.Response, now, await AppendAsync(context, now, held, checksum), Status204NoContent);
    }

    /// <summary>
    /// Appends the bytes that came with an upload's creation. The upload exists even if they are not stored; the answer has the offset.
    /// </summary>
    public async Task<IResult> AppendFirstAsync(
        HttpContext context,
        Uploader uploader,
        UploadSession session,
        Digest? checksum,
        CancellationToken ct
    )
    {
        context.Response.Headers.Location = $"/files/{session.Id}";
        using var place = limit.TryEnter(uploader.Client);
        await using var held = place is null ? null : await locks.AcquireAsync(session.Id, ct);
        // A retry of this request can have found the upload and sent more while this one waited.
        var now = held is null ? null : await sessions.FindAsync(session.Id, ct);
        if (now is not null && await stores.Completion.WaitIfCompletingAsync(now, ct) is { } unfinished)
        {
            return unfinished;
        }

        var written = now is { IsOpen: true, Received: 0 }
            ? await AppendAsync(context, now, held, checksum)
            : new(now?.Received ?? 0, null);
        return Answer(
            context.Response,
            session,
            written.Problem == Problems.ChecksumMismatch ? written : written with { Problem = null },
            Status201Created
        );
    }

    public static bool HasOffsetType(HttpRequest request) =>
        request.ContentType?.Split(';')[0].Trim().Equals(TusHeaders.OffsetOctetStream, StringComparison.OrdinalIgnoreCase) == true;

    private static IResult Answer(HttpResponse response, UploadSession session, TusWritten written, int status)
    {
        if (written.Problem is { } problem)
        {
            return problem.ToResult();
        }

        response.Headers[TusHeaders.UploadOffset] = written.Offset.ToString();
        TusRoutes.Describe(response, session with { Received = written.Offset });
        return TypedResults.StatusCode(status);
    }

    /// <param name="held">The lock, or <see langword="null"/> if the upload already has all its bytes.</param>
    private async Task<TusWritten> AppendAsync(HttpContext context, UploadSession session, TusLock? held, Digest? checksum)
    {
        var room = session.TotalBytes - session.Received;
        if (context.Request.ContentLength is { } length && length > room)
        {
            return new(session.Received, Problems.TooLarge);
        }

        if (held is null || room == 0)
        {
            return new(session.Received, null);
        }

        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = null; // the size is checked here
        return checksum is null
            ? await WriteAsync(session, held, context.Request.Body)
            : await StagedAsync(context.Request, session, held, checksum);
    }

    private async Task<TusWritten> StagedAsync(HttpRequest request, UploadSession session, TusLock held, Digest checksum)
    {
        if (request.ContentLength > StagedBytes)
        {
            return new(session.Received, Problems.TooLarge);
        }

        using RunningDigests digests = new([checksum]);
        using PartBody staged = new(Math.Min(request.ContentLength ?? StagedBytes, session.TotalBytes - session.Received));
        ArrivingBody body = new(request.Body, held.Stop);
        await staged.FillAsync(new HashingStream(body, digests), CancellationToken.None);
        if (staged.IsFull && await body.ReadAsync(new byte[1], CancellationToken.None) > 0)
        {
            return new(session.Received, Problems.TooLarge);
        }

        if (body.End != BodyEnd.Whole)
        {
            return new(session.Received, Problems.UploadLocked); // an incomplete body cannot be verified, so none of it is kept
        }

        return digests.Match([checksum])
            ? await WriteAsync(session, held, staged.Open())
            : new(session.Received, Problems.ChecksumMismatch);
    }

    private async Task<TusWritten> WriteAsync(UploadSession session, TusLock held, Stream source)
    {
        ArrivingBody body = new(source, held.Stop);
        using var within = CancellationTokenSource.CreateLinkedTokenSource(held.Lost);
        await using TusPatch patch = new(session, held.Token, stores, within);
        try
        {
            var problem = await patch.WriteAsync(body);
            var isStopped = body.End == BodyEnd.Stopped && patch.Offset < session.TotalBytes;
            return new(patch.Offset, problem ?? (isStopped ? Problems.UploadLocked : null));
        }
        catch (LockLostException)
        {
            return new(patch.Offset, Problems.UploadLocked);
        }
        catch (OperationCanceledException) when (within.IsCancellationRequested)
        {
            return new(patch.Offset, held.Lost.IsCancellationRequested ? Problems.UploadLocked : Problems.Unavailable);
        }
    }
}
