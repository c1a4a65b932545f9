using System.IO.Hashing;
using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;
using Upload.Api.Chunks;

namespace Upload.Api.Uploads.Forms;

/// <param name="Name">For display only: never used as a path.</param>
/// <param name="Body">Ends with the part. Throws <see cref="BodyException"/> if the request's body ends early.</param>
/// <param name="Digests">Of the bytes that have been read.</param>
/// <param name="Sent">The digests in the part's own headers.</param>
internal sealed record UploadedFile(FormApi Api, string? Name, Stream Body, RunningDigests Digests, IReadOnlyList<Digest> Sent)
    : IDisposable
{
    /// <summary>Of the bytes that have been read.</summary>
    public SourceHashes Hashes => new(Digests.Find(HashAlgorithmName.SHA256), Digests.Checksum?.GetCurrentHash());

    public void Dispose() => Digests.Dispose();
}

/// <summary>
/// A multipart/form-data body, which is read forward and never buffered: fields, the file, more fields. Invalid bodies cause a
/// <see cref="BodyException"/>.
/// </summary>
internal sealed class UploadForm : IDisposable
{
    /// <summary>RFC 2046 allows 70 characters; some clients send a few more.</summary>
    private const int BoundaryChars = 200;

    private const int HeaderCount = 16;
    private const int HeaderBytes = 16 * 1024;

    /// <summary>Maximum number of form fields before the file.</summary>
    private const int PartsBefore = 64;

    /// <summary>Enough for the longest valid description in UTF-8. A longer text is cut, but remains too long to be valid.</summary>
    private const int FieldBytes = 64 * 1024;

    private readonly List<Digest>[] _sent;
    private readonly RunningDigests _digests;
    private readonly HashingStream _body;
    private readonly MultipartReader? _reader;
    private byte[]? _field;

    /// <param name="sent">The digests in each of the request's headers.</param>
    public UploadForm(HttpRequest request, long maxBytes, params List<Digest>[] sent)
    {
        Request = request;
        Fields = new(request.HttpContext);
        Length = request.ContentLength;
        _sent = sent;
        _digests = new(sent.SelectMany(header => header));
        _body = new(request.Body, _digests, maxBytes);
        if (
            MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
            && type.MediaType.Equals("multipart/form-data", StringComparison.OrdinalIgnoreCase)
            && HeaderUtilities.RemoveQuotes(type.Boundary).Value is { Length: > 0 and <= BoundaryChars } boundary
        )
        {
            _reader = new(boundary, _body, bufferSize: 64 * 1024) { HeadersCountLimit = HeaderCount, HeadersLengthLimit = HeaderBytes };
        }
    }

    public HttpRequest Request { get; }

    /// <summary>The request's length, if known: an upper bound of the file's size.</summary>
    public long? Length { get; }

    /// <summary>The fields that have been read so far.</summary>
    public SentFields Fields { get; }

    /// <summary>Reads up to the first byte of the file.</summary>
    /// <returns>The first part with the field of one of these APIs, or <see langword="null"/> if there is none.</returns>
    public ValueTask<UploadedFile?> FindFileAsync(IReadOnlyList<FormApi> apis, CancellationToken ct) =>
        BodyException.GuardAsync<UploadedFile?>(async () =>
        {
            for (var i = 0; i < PartsBefore; i++)
            {
                if (_reader is null || await _reader.ReadNextSectionAsync(ct) is not { } section)
                {
                    return null;
                }

                var (name, fileName) = NamesOf(section);
                if (
                    apis.FirstOrDefault(each =>
                        each.Field == name || (fileName is not null && each.Field.Equals(name, StringComparison.OrdinalIgnoreCase))
                    ) is
                    { } api
                )
                {
                    return FileOf(section, api, fileName);
                }

                await ReadFieldAsync(section, name, ct);
            }

            throw new InvalidDataException($"The form has more than {PartsBefore} fields before the file. Send the file earlier.");
        });

    /// <summary>Reads the body after the file to its end, and checks all digests and a required title.</summary>
    public ValueTask<Problem?> VerifyAsync(UploadedFile file, CancellationToken ct) =>
        BodyException.GuardAsync<Problem?>(async () =>
        {
            while (await _reader!.ReadNextSectionAsync(ct) is { } section)
            {
                await ReadFieldAsync(section, NamesOf(section).Name, ct);
            }

            await _body.CopyToAsync(Stream.Null, ct);

            // By RFC 9530 a request's digest covers the whole multipart content, but clients that know only their file send the file's.
            return !file.Digests.Match(file.Sent) || !_sent.All(header => file.Digests.Match(header) || _digests.Match(header))
                    ? Problems.DigestMismatch
                : file.Api == FormApi.VStack && !ChunkUploadRules.IsTitle(Fields.Title) ? Problems.NoTitle
                : null;
        });

    public void Dispose() => _digests.Dispose();

    private UploadedFile FileOf(MultipartSection section, FormApi api, string? fileName)
    {
        if (
            DigestHeader.Parse(section.Headers?.GetValueOrDefault("Content-Digest").ToString()) is not { } content
            || DigestHeader.Parse(section.Headers?.GetValueOrDefault("Repr-Digest").ToString()) is not { } representation
        )
        {
            throw new InvalidDataException(
                "The part's Content-Digest or Repr-Digest must be a dictionary of byte sequences (RFC 9530), "
                    + "for example sha-256=:BASE64:"
            );
        }

        var sent = content.Count > 0 ? content : representation;
        RunningDigests digests = new(_sent.SelectMany(header => header).Concat(sent)) { Checksum = new XxHash128() };
        Stream body = new PartStream(section.Body);
        body = api == FormApi.Transcoding ? new MediaStream(body) : body; // otherwise the plan task refuses what is not a video
        return new(api, FileNames.Clean(fileName), new HashingStream(body, digests), digests, sent);
    }

    private async Task ReadFieldAsync(MultipartSection section, string? name, CancellationToken ct)
    {
        if (name is null || SentFields.Find(name) is null)
        {
            Fields.Add(name ?? "", null);
            return;
        }

        _field ??= new byte[FieldBytes];
        var length = await section.Body.ReadAtLeastAsync(_field, FieldBytes, throwOnEndOfStream: false, ct);
        // Some HTTP libraries label their parts ISO-8859-1, whatever they contain.
        var isLatin1 =
            !Utf8.IsValid(_field.AsSpan(0, length))
            && section.ContentType?.Contains("iso-8859-1", StringComparison.OrdinalIgnoreCase) == true;
        using StreamReader text = new(new MemoryStream(_field, 0, length), isLatin1 ? Encoding.Latin1 : Encoding.UTF8);
        Fields.Add(name, await text.ReadToEndAsync(ct));
    }

    private static (string? Name, string? FileName) NamesOf(MultipartSection section)
    {
        try
        {
            return ContentDispositionHeaderValue.TryParse(section.ContentDisposition, out var disposition)
                ? (
                    HeaderUtilities.RemoveQuotes(disposition.Name).Value,
                    disposition.FileNameStar.HasValue
                        ? disposition.FileNameStar.Value
                        : HeaderUtilities.RemoveQuotes(disposition.FileName).Value
                )
                : default;
        }
        catch (NotSupportedException exception)
        {
            throw new InvalidDataException("A part's field or file name uses an unsupported character set. Use UTF-8.", exception); // UTF-7
        }
    }
}
