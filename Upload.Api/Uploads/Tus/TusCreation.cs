using Upload.Api.Uploads.Sessions;
using Upload.Api.Uploads.Tokens;

namespace Upload.Api.Uploads.Tus;

/// <summary>Handles POST to <c>/files</c>.</summary>
internal sealed class TusCreation(
    SessionOpening opening,
    TusAppending appending,
    TusConcatenation concatenation,
    TusRecordings recordings,
    UploadCompletion completion,
    UploadReservations reservations,
    UploadRemoval removal,
    IOptions<UploadOptions> options,
    TimeProvider time
)
{
    public async Task<IResult> CreateAsync(HttpContext context, Uploader uploader, CancellationToken ct)
    {
        var request = context.Request;
        SentFields sent = new(context);
        if (!TusHeaders.TryMetadata(request, sent, out var metadata))
        {
            return Problems.MalformedHeader.ToResult(
                $"{TusHeaders.UploadMetadata} must be a comma-separated list of different keys with base64 values."
            );
        }

        if (!TusHeaders.TryConcat(request, out var pieces))
        {
            return Problems.MalformedHeader.ToResult(
                $"{TusHeaders.UploadConcat} must be partial, or final; followed by at most {TusHeaders.MaxPieces} different "
                    + "/files addresses separated by spaces."
            );
        }

        if (!TusHeaders.TryNumber(request, TusHeaders.UploadLength, out var length))
        {
            return Problems.MalformedHeader.ToResult(TusHeaders.LengthRule);
        }

        var isDeferred = request.Headers.TryGetValue(TusHeaders.DeferLength, out var defer);
        if (isDeferred && (defer != "1" || length is not null || pieces is { Count: > 0 }))
        {
            return Problems.MalformedHeader.ToResult(
                $"{TusHeaders.DeferLength} must be 1. Omit it with {TusHeaders.UploadLength}, and for a final upload."
            );
        }

        if (!TusHeaders.TryChecksum(request, out var checksum))
        {
            return Problems.MalformedHeader.ToResult(TusHeaders.ChecksumRule);
        }

        if (pieces is not null && uploader.Caller is null)
        {
            return Problems.Forbidden.ToResult($"An upload token makes one upload. Send the file without {TusHeaders.UploadConcat}.");
        }

        if (TusRecordings.Refuse(metadata, uploader, isDeferred, isConcatenated: pieces is not null) is { } unfit)
        {
            return unfit;
        }

        if (metadata.IsRecording)
        {
            sent.KeepPrivate();
        }

        if (sent.Read(uploader.Token, out var fields) is { } refusal)
        {
            return Problems.InvalidField.ToResult(refusal);
        }

        if (pieces is [])
        {
            sent.Discard(); // by the protocol, a final upload does not inherit the metadata of its partial uploads
        }

        if (pieces is { Count: > 0 })
        {
            return length is null
                ? Answer(
                    context.Response,
                    await concatenation.CreateAsync(
                        uploader.Caller!,
                        pieces,
                        request.Headers[TusHeaders.UploadConcat].ToString(),
                        metadata.Header,
                        metadata.FileName,
                        fields,
                        ct
                    )
                )
                : Problems.MalformedHeader.ToResult($"Omit {TusHeaders.UploadLength} for a final upload.");
        }

        if (length is null && !isDeferred)
        {
            return Problems.MalformedHeader.ToResult($"{TusHeaders.UploadLength} or {TusHeaders.DeferLength} is required.");
        }

        if (length == 0)
        {
            return Problems.EmptyFile.ToResult();
        }

        if (TusHeaders.HasBody(request) && !TusAppending.HasOffsetType(request))
        {
            return Problems.UnsupportedMediaType.ToResult($"Send Content-Type: {TusHeaders.OffsetOctetStream}, or no body.");
        }

        var (kind, concat) = pieces is null ? (UploadKind.Tus, null) : (UploadKind.Partial, "partial");
        SessionRequest wanted = new(uploader.OwnerId, kind, metadata.FileName, length ?? 0, fields, metadata.Header, concat)
        {
            Token = uploader.Token,
            IsDeferred = isDeferred,
            IsRecording = metadata.IsRecording,
        };
        var opened = metadata.Continues is { } ended ? await recordings.OpenAsync(wanted, ended, ct) : await opening.OpenAsync(wanted, ct);
        return opened.Session is null ? opened.Refusal! : await BeginAsync(context, uploader, opened, checksum, ct);
    }

    private async Task<IResult> BeginAsync(
        HttpContext context,
        Uploader uploader,
        OpenedSession opened,
        Digest? checksum,
        CancellationToken ct
    )
    {
        var session = opened.Session!;
        if (await completion.WaitIfCompletingAsync(session, ct) is { } unfinished)
        {
            return unfinished;
        }

        var room = session.IsDeferred ? await reservations.RoomAsync(session, options.Value.LimitsOf(uploader.Token), ct) : null;
        if (room?.MaxBytes <= session.CopiedBytes)
        {
            await removal.AbortAsync(session.VideoId, session.UploadToken ?? 0);
            return TusAnswers.Refusal(room, time);
        }

        if (session.CopiedBytes > 0)
        {
            return Answer(context.Response, await recordings.CopyAsync(uploader, session, ct), room);
        }

        // The body has the file's first bytes, which a continued upload may have already. The answer says where to go on.
        return !opened.IsContinued && TusHeaders.HasBody(context.Request)
            ? await appending.AppendFirstAsync(context, uploader, session, room, checksum, ct)
            : Answer(context.Response, opened, room);
    }

    private static IResult Answer(HttpResponse response, OpenedSession opened, UploadRoom? room = null)
    {
        if (opened.Session is not { } session)
        {
            return opened.Refusal!;
        }

        response.Headers.Location = $"/files/{session.Id}";
        if (opened.IsContinued || session.IsDeferred)
        {
            response.Headers[TusHeaders.UploadOffset] = session.Received.ToString();
        }

        TusAnswers.Describe(response, session, room);
        return TypedResults.StatusCode(Status201Created);
    }
}
