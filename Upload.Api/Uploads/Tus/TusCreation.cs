using Microsoft.AspNetCore.Http.Features;
using Upload.Api.Uploads.Sessions;
using Upload.Api.Uploads.Tokens;

namespace Upload.Api.Uploads.Tus;

/// <summary>Handles POST to <c>/files</c>.</summary>
internal sealed class TusCreation(
    SessionOpening opening,
    TusAppending appending,
    TusConcatenation concatenation,
    UploadCompletion completion
)
{
    public async Task<IResult> CreateAsync(HttpContext context, Uploader uploader, CancellationToken ct)
    {
        var request = context.Request;
        SentFields sent = new(context);
        if (!TusHeaders.TryMetadata(request, sent, out var metadata, out var fileName))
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

        if (!TusHeaders.TryNumber(request, TusHeaders.UploadLength, out var length) || request.Headers.ContainsKey(TusHeaders.DeferLength))
        {
            return Problems.MalformedHeader.ToResult(
                $"{TusHeaders.UploadLength} must be the upload's size in bytes. {TusHeaders.DeferLength} is not supported."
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
                        metadata,
                        fileName,
                        fields,
                        ct
                    )
                )
                : Problems.MalformedHeader.ToResult($"Omit {TusHeaders.UploadLength} for a final upload.");
        }

        if (length is not { } bytes)
        {
            return Problems.MalformedHeader.ToResult($"{TusHeaders.UploadLength} is required.");
        }

        if (bytes == 0)
        {
            return Problems.EmptyFile.ToResult();
        }

        var hasBody =
            request.ContentLength is > 0
            || (request.ContentLength is null && context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true);
        if (hasBody && !TusAppending.HasOffsetType(request))
        {
            return Problems.UnsupportedMediaType.ToResult($"Send Content-Type: {TusHeaders.OffsetOctetStream}, or no body.");
        }

        var kind = pieces is null ? UploadKind.Tus : UploadKind.Partial;
        var opened = await opening.OpenAsync(
            new(uploader.OwnerId, kind, fileName, bytes, fields, metadata, pieces is null ? null : "partial", Token: uploader.Token),
            ct
        );
        if (opened.Session is { } found && await completion.WaitIfCompletingAsync(found, ct) is { } unfinished)
        {
            return unfinished;
        }

        // The body has the file's first bytes, which a continued upload may have already. The answer says where to go on.
        return opened is { Session: { } session, IsContinued: false } && hasBody
            ? await appending.AppendFirstAsync(context, uploader, session, checksum, ct)
            : Answer(context.Response, opened);
    }

    private static IResult Answer(HttpResponse response, OpenedSession opened)
    {
        if (opened.Session is not { } session)
        {
            return opened.Refusal!;
        }

        response.Headers.Location = $"/files/{session.Id}";
        if (opened.IsContinued)
        {
            response.Headers[TusHeaders.UploadOffset] = session.Received.ToString();
        }

        TusRoutes.Describe(response, session);
        return TypedResults.StatusCode(Status201Created);
    }
}
