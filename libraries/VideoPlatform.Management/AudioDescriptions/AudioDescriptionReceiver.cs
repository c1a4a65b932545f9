using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.AudioDescriptions;

internal sealed record AudioDescriptionUpload(
    string Language,
    [FromQuery(Name = "filename")] string? Filename,
    [FromQuery(Name = "start")] double? Start,
    [FromQuery(Name = "end")] double? End,
    [FromQuery(Name = "cuts")] string? Cuts,
    HttpRequest Request
);

/// <summary>Checks a request, and streams its body to the store. Each holds one part of 16 MiB in memory.</summary>
internal sealed class AudioDescriptionReceiver(AudioDescriptionUploads uploads) : ConcurrencyLimit(12)
{
    public const string SizeRule = "An audio description can have at most 1 GB. Use FLAC or MP3 instead of WAV.";

    /// <returns><see langword="null"/> if the file was stored.</returns>
    public async Task<ProblemResult?> ReceiveAsync(Guid videoId, AudioDescriptionUpload upload, CancellationToken ct)
    {
        if (Check(upload) is { } refusal)
        {
            return refusal;
        }

        var (language, name, start, end, cuts, request) = upload;
        using var place = TryEnter(ClientKey.Of(request.HttpContext));
        if (place is null)
        {
            return Problems.TooManyRequests.ToResult();
        }

        request.HttpContext.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = Limits.AudioDescriptionBytes;
        NewAudioDescription file = new(
            LanguageTags.Normalize(language)!,
            string.IsNullOrWhiteSpace(name) ? null : DownloadNames.Of(name),
            request.ContentLength!.Value,
            (start ?? end) is null && cuts is null ? null : RangeOf(upload)
        );
        return await uploads.ReceiveAsync(videoId, file, request.Body, ct) switch
        {
            DescriptionOutcome.NotReady => Problems.NotReady.ToResult("Only a ready video can be edited."),
            DescriptionOutcome.TooManyLanguages => Problems.EditConflict.ToResult(
                $"A video can have audio descriptions in at most {AudioDescriptionUploads.MaxLanguages} languages."
            ),
            DescriptionOutcome.Outdated => Problems.EditConflict.ToResult(
                "The video has changed during the upload, or the upload took too long. Send the file again."
            ),
            _ => null,
        };
    }

    private static SourceRange RangeOf(AudioDescriptionUpload upload) =>
        new(upload.Start ?? 0, upload.End) { Cuts = SourceCut.Normalize(SourceCut.Parse(upload.Cuts ?? "")) };

    private static ProblemResult? Check(AudioDescriptionUpload upload) =>
        upload switch
        {
            _ when LanguageTags.Normalize(upload.Language) is null => Problems.InvalidField.ToResult(
                "language must be a BCP 47 tag, such as en or pt-BR."
            ),
            var (_, _, start, end, _, _) when !double.IsFinite((start ?? 0) + (end ?? 0)) || start < 0 || end <= (start ?? 0) =>
                Problems.InvalidField.ToResult("start must be at least 0, and less than end."),
            _ when SourceCut.Check(SourceCut.Parse(upload.Cuts ?? "")) is { } fault => Problems.InvalidField.ToResult(fault),
            _ when RangeOf(upload).Parts().Count == 0 => Problems.InvalidField.ToResult("The cuts leave nothing between start and end."),
            { Request.ContentLength: null } => Problems.InvalidField.ToResult("Send the file as the body, with a Content-Length."),
            { Request.ContentLength: 0 } => Problems.EmptyFile.ToResult(),
            { Request.ContentLength: > Limits.AudioDescriptionBytes } => Problems.TooLarge.ToResult(SizeRule),
            _ when upload.Request.ContentType?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true =>
                Problems.InvalidField.ToResult("Send the file itself as the body, not a form."),
            _ => null,
        };
}
