using System.Security.Cryptography;
using Lifecycle.Store.Chunks;
using Microsoft.AspNetCore.Http.Features;
using Upload.Api.Chunks;
using Upload.Api.Uploads.Tokens;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Uploads.Forms;

/// <summary>Receives a video as multipart/form-data. Reports success only after the bytes are durable and the row is committed.</summary>
internal sealed partial class FormUpload(
    SourceUpload source,
    UploadStore uploads,
    IdempotencyStore keys,
    UploadTokens tokens,
    ChunkUploads chunkUploads,
    VideoStore videos,
    UploadInspection inspection,
    UploadConcurrencyLimit limit,
    Credentials credentials,
    IOptions<UploadOptions> options,
    ILogger<FormUpload> logger
)
{
    /// <summary>Allowance for everything besides the file: boundaries, part headers, a few form fields.</summary>
    private const long FormOverheadBytes = 1 << 20;

    /// <summary>How much of a refused body is still read, so that its sender sees the answer.</summary>
    private const long RefusedBytes = 32 << 20;

    /// <summary>Allows 1/64 of the body for chunked framing, which Kestrel counts as body: 7 bytes for each chunk of 512.</summary>
    private const int FramingShare = 64;

    /// <summary>Admits the request, and answers it after its file was stored.</summary>
    /// <param name="uploader">Null without a credential.</param>
    /// <param name="apis">The APIs at this address. Without a file the first one answers.</param>
    public async Task<IResult> ReceiveAsync(
        HttpContext context,
        Uploader? uploader,
        IReadOnlyList<FormApi> apis,
        Guid videoId,
        CancellationToken ct
    )
    {
        var request = context.Request;
        var maxFileBytes = options.Value.MaxBytesOf(uploader?.Token);
        var maxBytes = maxFileBytes + FormOverheadBytes; // the file's own size is checked separately
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize =
            maxBytes + (maxBytes / FramingShare) + RefusedBytes;
        if (
            DigestHeader.Parse(request.Headers["Content-Digest"]) is not { } content
            || DigestHeader.Parse(request.Headers["Repr-Digest"]) is not { } representation
        )
        {
            return Problems.MalformedHeader.ToResult(
                "Content-Digest and Repr-Digest must be dictionaries of byte sequences (RFC 9530), for example sha-256=:BASE64:"
            );
        }

        if (request.ContentLength > maxBytes)
        {
            return Problems.TooLarge.ToResult(UploadOptions.SizeRule(maxFileBytes));
        }

        if (!IdempotencyHeader.TryRead(request, out var key))
        {
            return Problems.MalformedHeader.ToResult(IdempotencyHeader.Rule);
        }

        var client = uploader?.Client ?? ClientKey.Of(context);
        using var place = limit.TryEnter(client);
        if (place is null)
        {
            return Refusals.Busy;
        }

        try
        {
            if (
                options.Value.BudgetBytes is var budget and > 0
                && await uploads.StoredBytesAsync(ct) + (request.ContentLength ?? 0) > budget
            )
            {
                return Problems.InsufficientStorage.ToResult();
            }

            IncomingVideo video = new(
                videoId,
                uploader?.OwnerId,
                uploader is null ? credentials.PseudonymOf(client) : null,
                // An upload token is its own key. Keys of its owner must not lead to the owner's videos.
                key is null
                || uploader?.Token is not null
                    ? null
                    : new($"{uploader?.OwnerId.ToString() ?? client} {apis[0].Scope}", key),
                uploader?.Token,
                maxFileBytes
            );
            using UploadForm form = new(request, maxBytes, content, representation);
            return await ReadAsync(form, apis, video, ct);
        }
        catch (BodyException exception)
        {
            return exception.Problem.ToResult(
                exception.Problem == Problems.TooLarge ? UploadOptions.SizeRule(maxFileBytes) : exception.Message
            );
        }
        catch (Exception exception)
            when (exception is IOException
                || Outages.IsOutage(exception)
                || (exception is OperationCanceledException && !ct.IsCancellationRequested)
            )
        {
            Log.StorageFailed(logger, exception);
            return apis[0].StorageFailure.ToResult();
        }
    }

    private async Task<IResult> ReadAsync(UploadForm form, IReadOnlyList<FormApi> apis, IncomingVideo video, CancellationToken ct)
    {
        using var file = await form.FindFileAsync(apis, ct);
        if (file is null)
        {
            return apis[0].NoFile.ToResult();
        }

        if (file.Api == FormApi.VStack && !ChunkUploadRules.IsSupported(file.Name))
        {
            return Problems.UnsupportedFormat.ToResult();
        }

        var held =
            video.Token is { } token ? await tokens.FindVideoAsync(token.Id, ct)
            : video.Key is { } key ? await keys.ClaimAsync(key.Scope, key.Value, video.Id, ct)
            : null;
        var problem = held switch
        {
            { Outcome: KeyOutcome.InFlight } => Problems.IdempotencyInFlight,
            { Outcome: KeyOutcome.Answered, Source: var first } => await CompareAsync(form, file, video, first, ct),
            _ => await source.StoreAsync(form, file, video, ct),
        };
        if (held is { Outcome: KeyOutcome.Answered })
        {
            form.Fields.Discard();
        }

        return problem is null
            ? await AnswerAsync(file.Api, video.Token?.Replaces ?? held?.VideoId ?? video.Id, form.Request, ct)
            : problem.ToResult();
    }

    /// <summary>Reads the body of a repeated request, because only the same body gets the first answer again.</summary>
    private static async Task<Problem?> CompareAsync(
        UploadForm form,
        UploadedFile file,
        IncomingVideo video,
        SourceHashes? first,
        CancellationToken ct
    )
    {
        var isSame = await HasBytesOfAsync(file, first, ct);
        return file.Digests.Bytes > video.MaxBytes ? Problems.TooLarge
            : await form.VerifyAsync(file, ct) is { } problem ? problem
            : isSame ? null
            : video.Token is null ? Problems.IdempotencyReused
            : Problems.UploadTokenUsed;
    }

    /// <summary>Reads the file to its end, and returns whether it has the bytes of this source.</summary>
    private static async Task<bool> HasBytesOfAsync(UploadedFile file, SourceHashes? first, CancellationToken ct)
    {
        if (first?.Xxh128 is not { } checksum)
        {
            // A source that was sent in parts, or to an older version of this service, has only a SHA-256.
            return (await SHA256.HashDataAsync(file.Body, ct)).SequenceEqual(first?.Sha256);
        }

        await file.Body.CopyToAsync(Stream.Null, ct);
        return checksum.SequenceEqual(file.Hashes.Xxh128);
    }

    /// <summary>Answers as the API defines. A repeated request gets the same, unless the video was deleted.</summary>
    private async Task<IResult> AnswerAsync(FormApi api, Guid videoId, HttpRequest request, CancellationToken ct)
    {
        if (api == FormApi.External)
        {
            return TypedResults.Created($"/video/{videoId}/status", new UploadAccepted(videoId));
        }

        if (api == FormApi.VStack)
        {
            return await chunkUploads.FindByVideoAsync(videoId, ct) is { } upload
                ? PlainJson.Answer(ChunkUploadAccepted.Of(upload), ChunkUploadJson.Default.ChunkUploadAccepted)
                : Problems.UnknownVideo.ToResult();
        }

        return await videos.FindAsync(videoId, ct) is { } video
            ? PlainJson.Answer(await inspection.AnswerAsync(video, request, ct), VideoJson.Default.VideoBody, statusCode: Status201Created)
            : Problems.UnknownVideo.ToResult();
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "An upload could not be stored")]
        public static partial void StorageFailed(ILogger logger, Exception exception);
    }
}
