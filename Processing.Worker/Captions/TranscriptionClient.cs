using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Transcripts;
using VideoPlatform.Captions;
using VideoPlatform.Media.Captions;

namespace Processing.Worker.Captions;

internal sealed record TranscribedPiece(IReadOnlyList<TranscribedSegment?>? Segments);

internal sealed record TranscribedSegment(double Start, double End, string? Text);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(TranscribedPiece))]
internal sealed partial class TranscriptionJson : JsonSerializerContext;

/// <summary>
/// Calls OpenAI's <c>POST /v1/audio/transcriptions</c>, or whisper.cpp's <c>/inference</c>, which takes the same form. Owners read the
/// failures, so these quote neither the server's address nor its response, which can repeat the key.
/// </summary>
internal sealed class TranscriptionClient(TranscriptionOptions options) : IDisposable
{
    /// <summary>whisper.cpp describes every token.</summary>
    private const int MaxResponseBytes = 8 << 20;

    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false, PooledConnectionLifetime = TimeSpan.Zero })
    {
        Timeout = TimeSpan.FromSeconds(options.TimeoutSeconds),
        MaxResponseContentBufferSize = MaxResponseBytes,
    };

    public void Dispose() => _http.Dispose();

    public async Task<(IReadOnlyList<Cue> Cues, TaskFailure? Failure)> TranscribeAsync(
        SpeechAudio audio,
        string language,
        CancellationToken ct
    )
    {
        if (options.Endpoint is not { } endpoint)
        {
            return ([], Failure("is not configured on this worker. An admin can set Transcription:Url"));
        }

        using HttpRequestMessage request = new(HttpMethod.Post, endpoint) { Content = FormOf(audio, language) };
        request.Headers.Authorization = options.ApiKey is { Length: > 0 } key ? new("Bearer", key) : null;
        try
        {
            using var response = await _http.SendAsync(request, ct);
            if ((int)response.StatusCode is >= 300 and var status)
            {
                return (
                    [],
                    status is 408 or 429 or >= 500
                        ? Failure($"is unavailable (status {status})")
                        : Failure(
                            $"refused the request with status {status}. Check the language, and its URL, key and model",
                            isPermanent: true
                        )
                );
            }

            return (CuesOf(await response.Content.ReadAsByteArrayAsync(ct), audio.Length), null);
        }
        catch (Exception exception) when (exception is JsonException or CaptionFormatException)
        {
            // whisper.cpp also reports errors with status 200.
            return ([], Failure("sent no timed segments. See its log; the model must support verbose_json", isPermanent: true));
        }
        catch (Exception exception) when (exception is HttpRequestException or SocketException)
        {
            return (
                [],
                Failure($"is unavailable ({(exception as HttpRequestException)?.HttpRequestError ?? HttpRequestError.ConnectionError})")
            );
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return ([], Failure($"did not respond within {options.TimeoutSeconds} s") with { Category = FailureCategory.Timeout });
        }
    }

    private static TaskFailure Failure(string what, bool isPermanent = false) =>
        new(FailureCategory.Unknown, $"The transcription server {what}.", null, isPermanent);

    private static List<Cue> CuesOf(byte[] json, int length)
    {
        var segments = JsonSerializer.Deserialize(json, TranscriptionJson.Default.TranscribedPiece)?.Segments;
        return segments is null
            ? throw new JsonException("The response has no segments.")
            :
            [
                .. segments
                    .OfType<TranscribedSegment>()
                    .Select(each =>
                        new CueText(1)
                            .Append(each.Text ?? "")
                            .Complete(new(Cue.MillisecondsOf(each.Start), Cue.MillisecondsOf(each.End), ""))
                    )
                    .Within(0, length)
                    .Where(cue => cue.Text is not ("" or "[BLANK_AUDIO]"))
                    .OrderBy(cue => cue.Start),
            ];
    }

    private MultipartContent FormOf(SpeechAudio audio, string language)
    {
        MultipartContent form = new("form-data");
        Add("model", Encoding.UTF8.GetBytes(options.Model));
        Add("response_format", [.. "verbose_json"u8]);
        if (language != LanguageTags.Unknown)
        {
            Add("language", Encoding.UTF8.GetBytes(language));
        }

        Add("file", audio.ToWav(), "\"audio.wav\"").Headers.ContentType = new("audio/wav");
        return form;

        // Names are quoted as curl and browsers do it. By default .NET leaves the quotes out.
        HttpContent Add(string name, byte[] value, string? fileName = null)
        {
            ByteArrayContent part = new(value);
            part.Headers.TryAddWithoutValidation(
                "Content-Disposition",
                $"form-data; name=\"{name}\"{(fileName is null ? "" : $"; filename={fileName}")}"
            );
            form.Add(part);
            return part;
        }
    }
}
