using System.Security.Cryptography;
using Amazon.S3;
using Lifecycle.Store.Objects;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Caching.Memory;

namespace Upload.Api.Uploads.Sessions;

/// <summary>
/// Receives one part. The whole part is read and checked before it is sent to S3, so that an invalid part replaces nothing.
/// </summary>
internal sealed class PartReceiver(UploadSessions sessions, ObjectStore objects, FaultPoints faults) : IDisposable
{
    /// <summary>
    /// Uploads of which a part's ETag in S3 has proved to be its MD5. Their other parts need not be hashed twice. That depends on the
    /// encryption, which is fixed when an upload begins.
    /// </summary>
    private readonly MemoryCache _hashedByStore = new(new MemoryCacheOptions { SizeLimit = 1000 });

    public void Dispose() => _hashedByStore.Dispose();

    public async Task<IResult> ReceiveAsync(HttpContext context, UploadSession session, int number, CancellationToken ct)
    {
        var request = context.Request;
        var bytes = session.BytesOfPart(number);
        if (DigestsOf(request.Headers) is not { } sent)
        {
            return Problems.MalformedHeader.ToResult(
                "Content-MD5 must be the base64 of 16 bytes (RFC 1864), and Content-Digest a dictionary of byte sequences (RFC 9530)."
            );
        }

        if (request.ContentLength is { } length && length != bytes)
        {
            return WrongSize(number, bytes, $"{length}");
        }

        // Kestrel counts chunked framing as body, so the size is checked here.
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = null;
        using RunningDigests digests = new(sent, _hashedByStore.TryGetValue(session.Id, out _) ? [] : [HashAlgorithmName.MD5]);
        using PartBody body = new(bytes);
        Stream source = new PartStream(request.Body);
        source = new HashingStream(number == 1 ? new MediaStream(source) : source, digests);
        try
        {
            await body.FillAsync(source, ct);
            if (!body.IsFull || await source.ReadAsync(new byte[1], ct) > 0)
            {
                return WrongSize(number, bytes, body.IsFull ? "more" : $"{body.Length}");
            }
        }
        catch (BodyException exception)
        {
            return exception.Problem.ToResult(exception.Message);
        }

        return digests.Match(sent)
            ? await StoreAsync(context.Response, session, number, body, digests.Find(HashAlgorithmName.MD5), ct)
            : Problems.DigestMismatch.ToResult();
    }

    private async Task<IResult> StoreAsync(
        HttpResponse response,
        UploadSession session,
        int number,
        PartBody body,
        byte[]? md5,
        CancellationToken ct
    )
    {
        UploadedPart stored;
        try
        {
            stored = await objects.PutPartAsync(session.SourceKey, session.S3UploadId!, number, body.Open(), body.Length, ct);
        }
        catch (AmazonS3Exception exception) when (exception.ErrorCode == "NoSuchUpload")
        {
            return Problems.UnknownUpload.ToResult(); // aborted or completed meanwhile
        }

        var etag = md5 is null ? stored.ETag.Trim('"') : Convert.ToHexStringLower(md5);
        if (md5 is not null && stored.ETag == $"\"{etag}\"")
        {
            _hashedByStore.Set(session.Id, true, new MemoryCacheEntryOptions { Size = 1, SlidingExpiration = TimeSpan.FromMinutes(10) });
        }

        await faults.PassAsync(FaultPoint.SessionPartStored, CancellationToken.None);
        if (await sessions.NotePartAsync(session.Id, number, body.Length, etag, ct) is not { } part)
        {
            return Problems.UnknownUpload.ToResult();
        }

        response.Headers.ETag = $"\"{etag}\"";
        return PlainJson.Answer(
            new PartAcceptedBody(part.Number, part.Bytes, part.ETag, true, part.UploadedAt),
            SessionJson.Default.PartAcceptedBody
        );
    }

    /// <returns>The digests in Content-MD5 and Content-Digest, or <see langword="null"/> if one is invalid.</returns>
    private static List<Digest>? DigestsOf(IHeaderDictionary headers)
    {
        var digests = DigestHeader.Parse(headers["Content-Digest"]);
        if (headers.ContentMD5.ToString() is { Length: > 0 } text)
        {
            if (Digest.Parse(HashAlgorithmName.MD5, MD5.HashSizeInBytes, text) is not { } md5)
            {
                return null;
            }

            digests?.Add(md5);
        }

        return digests;
    }

    private static ProblemResult WrongSize(int number, int expected, string received) =>
        Problems.InvalidField.ToResult($"Part {number} must have {expected} bytes, but the body had {received}.");
}
