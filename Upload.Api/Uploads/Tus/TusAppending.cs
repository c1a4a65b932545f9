using Microsoft.AspNetCore.Http.Features;
using Upload.Api.Uploads.Tokens;

namespace Upload.Api.Uploads.Tus;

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

        if (!TusHeaders.TryNumber(request, TusHeaders.UploadLength, out var length))
        {
            return Problems.MalformedHeader.ToResult(TusHeaders.LengthRule);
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

        if (now is { IsRecording: true, IsOpen: false } && (TusHeaders.HasBody(request) || length > now.TotalBytes))
        {
            TusAnswers.Describe(context.Response, now, null);
            return Problems.StateConflict.ToResult("The recording has ended. Send further bytes in one that continues it.");
        }

        var limits = stores.Options.Value.LimitsOf(uploader.Token);
        var written = length is { } bytes ? await SetLengthAsync(now, held, bytes, limits, ct) : new(now);
        if (written.Refusal is null && held is not null && now.IsOpen && !now.HasAllBytes)
        {
            var appended = await AppendAsync(context, written.Session, held, limits, checksum);
            written = appended is { Refusal: null, Room: null } ? appended with { Room = written.Room } : appended;
        }
        else if (written.Refusal is null && request.ContentLength > 0)
        {
            return Problems.TooLarge.ToResult();
        }

        return Answer(context.Response, written, Status204NoContent);
    }

    /// <summary>
    /// Appends the bytes that came with an upload's creation. The upload exists even if they are not stored; the answer has the offset.
    /// </summary>
    public async Task<IResult> AppendFirstAsync(
        HttpContext context,
        Uploader uploader,
        UploadSession session,
        UploadRoom? room,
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
            ? await AppendAsync(context, now, held!, stores.Options.Value.LimitsOf(uploader.Token), checksum)
            : new(now ?? session);
        var refusal = written.Refusal?.Problem == Problems.ChecksumMismatch ? written.Refusal : null;
        return refusal ?? Answer(context.Response, new(written.Session, Room: written.Room ?? room), Status201Created);
    }

    public static bool HasOffsetType(HttpRequest request) =>
        request.ContentType?.Split(';')[0].Trim().Equals(TusHeaders.OffsetOctetStream, StringComparison.OrdinalIgnoreCase) == true;

    private static IResult Answer(HttpResponse response, TusWritten written, int status)
    {
        // A refusal at a limit says what was kept. After any other, the client must ask.
        if (written.Refusal is null || written.Room is not null)
        {
            response.Headers[TusHeaders.UploadOffset] = written.Session.Received.ToString();
            TusAnswers.Describe(response, written.Session, written.Room);
        }

        return written.Refusal ?? (IResult)TypedResults.StatusCode(status);
    }

    /// <summary>Gives an upload the length that a PATCH names.</summary>
    private async Task<TusWritten> SetLengthAsync(
        UploadSession session,
        TusLock? held,
        long length,
        UploadLimits limits,
        CancellationToken ct
    )
    {
        if (!session.IsDeferred)
        {
            var rule = $"{TusHeaders.UploadLength} is {session.TotalBytes}, and cannot change.";
            return new(session, length == session.TotalBytes ? null : Problems.MalformedHeader.ToResult(rule));
        }

        if (length < session.Received)
        {
            return new(session, Problems.MalformedHeader.ToResult($"{TusHeaders.UploadLength} is less than {TusHeaders.UploadOffset}."));
        }

        if (length == 0)
        {
            return new(session, Problems.EmptyFile.ToResult());
        }

        // A length that equals the offset is committed with the video, because a client takes it to mean that the video exists.
        var known = session with { TotalBytes = length, IsDeferred = false };
        if (length == session.Received)
        {
            return new(known, Room: new(length, UploadBound.FileSize));
        }

        return await stores.Reservations.ReserveAsync(session, held!.Token, length, isLength: true, limits, ct) switch
        {
            null => new(session, Problems.UploadLocked.ToResult()),
            var (room, _) when length <= room.MaxBytes => new(known, Room: room),
            // A recording goes on until its bytes reach the limit.
            var (room, _) => new(session, session.IsRecording ? null : TusAnswers.Refusal(room, stores.Time), room),
        };
    }

    private async Task<TusWritten> AppendAsync(
        HttpContext context,
        UploadSession session,
        TusLock held,
        UploadLimits limits,
        Digest? checksum
    )
    {
        var room = session.IsDeferred ? long.MaxValue : session.TotalBytes - session.Received;
        if (context.Request.ContentLength > room)
        {
            return new(session, Problems.TooLarge.ToResult());
        }

        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = null; // the size is checked here
        if (checksum is null)
        {
            return await TusPatch.WriteAsync(session, held, context.Request.Body, limits, stores);
        }

        if (context.Request.ContentLength > StagedBytes)
        {
            return new(session, Problems.TooLarge.ToResult());
        }

        using PartBody staged = new(Math.Min(context.Request.ContentLength ?? StagedBytes, room));
        return await StageAsync(new(context.Request.Body, held.Stop), staged, checksum) is { } problem
            ? new(session, problem.ToResult())
            : await TusPatch.WriteAsync(session, held, staged.Open(), limits, stores);
    }

    private static async Task<Problem?> StageAsync(ArrivingBody body, PartBody staged, Digest checksum)
    {
        using RunningDigests digests = new([checksum]);
        await staged.FillAsync(new HashingStream(body, digests), CancellationToken.None);
        return staged.IsFull && await body.ReadAsync(new byte[1], CancellationToken.None) > 0 ? Problems.TooLarge
            : body.End != BodyEnd.Whole ? Problems.UploadLocked // an incomplete body cannot be verified, so none of it is kept
            : digests.Match([checksum]) ? null
            : Problems.ChecksumMismatch;
    }
}
