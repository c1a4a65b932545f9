using Lifecycle.Contracts.Captions;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;
using VideoPlatform.Captions;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Captions;

/// <summary>Reads the caption file of a request. Few are parsed at a time, because that takes many times a file's size in memory.</summary>
internal sealed class CaptionUploads() : ConcurrencyLimit(16), IDisposable
{
    /// <summary>Only larger bodies take a place, so that a script can send all tracks of a course together.</summary>
    public const int SmallBytes = 256 << 10;

    private readonly SemaphoreSlim _parsing = new(2);

    public void Dispose() => _parsing.Dispose();

    public async Task<(IReadOnlyList<Cue> Cues, ProblemResult? Refusal)> ReadAsync(
        HttpRequest request,
        string language,
        CancellationToken ct
    )
    {
        var type = request.GetTypedHeaders().ContentType;
        using MemoryStream file = new();
        try
        {
            var body = await OpenAsync(request, type, ct);
            var buffer = new byte[16 << 10];
            while (file.Length <= CaptionTrack.MaxFileBytes && await body.ReadAsync(buffer, ct) is > 0 and var count)
            {
                await file.WriteAsync(buffer.AsMemory(0, count), ct);
            }
        }
        catch (Exception exception) when (exception is InvalidDataException or (IOException and not BadHttpRequestException))
        {
            return ([], Problems.MalformedBody.ToResult("Send the file as the body, or as the first file of a form."));
        }

        if (file.Length > CaptionTrack.MaxFileBytes)
        {
            return ([], Problems.TooLarge.ToResult("A caption file can have at most 10 MB."));
        }

        await _parsing.WaitAsync(ct);
        try
        {
            var charset = HeaderUtilities.RemoveQuotes(type?.Charset ?? default).Value;
            var cues = CaptionFile.Read(file.GetBuffer().AsSpan(0, (int)file.Length), language, charset);
            return (
                cues,
                cues.Count > 0 ? null : Problems.UnreadableCaptions.ToResult("Line 1: No cue with a text and a duration follows.")
            );
        }
        catch (CaptionFormatException exception)
        {
            return ([], Problems.UnreadableCaptions.ToResult(exception.Message));
        }
        finally
        {
            _parsing.Release();
        }
    }

    private static async Task<Stream> OpenAsync(HttpRequest request, MediaTypeHeaderValue? type, CancellationToken ct)
    {
        if (type?.Boundary is not { Length: > 0 and < 200 } boundary)
        {
            return request.Body;
        }

        MultipartReader form = new(boundary.ToString(), request.Body);
        while (await form.ReadNextSectionAsync(ct) is { } section)
        {
            if (section.GetContentDispositionHeader()?.IsFileDisposition() == true)
            {
                return section.Body;
            }
        }

        throw new InvalidDataException("The form has no file.");
    }
}
