using System.Net;

namespace VideoPlatform.Client;

/// <summary>A refusal by the platform, in any of its error formats. The message says what to correct.</summary>
public sealed class VideoPlatformException(HttpStatusCode status, string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The <see cref="Code"/> if a video, a job or an import that was waited for has failed. Its status is 422.</summary>
    public const string ProcessingFailed = "processing-failed";

    private const string TypePrefix = "urn:videoplatform:problem:";

    public HttpStatusCode Status { get; } = status;

    /// <summary>A stable name, such as quota-exceeded. Errors of live streams and channels have none.</summary>
    public string? Code { get; init; }

    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Continues a login that was refused with the <see cref="Code"/> code-required or second-factor-required.</summary>
    public string? Challenge { get; init; }

    internal static VideoPlatformException Failed(string reason) =>
        new(HttpStatusCode.UnprocessableContent, reason) { Code = ProcessingFailed };

    internal static async Task<VideoPlatformException> ReadAsync(HttpResponseMessage response, DateTimeOffset now, CancellationToken ct)
    {
        Refusal? body = null;
        try
        {
            await response.Content.LoadIntoBufferAsync(1 << 20, ct);
            body = JsonSerializer.Deserialize<Refusal>(await response.Content.ReadAsByteArrayAsync(ct), WireJson.SnakeCase);
        }
        catch (JsonException)
        {
            // A proxy's page has only its status.
        }

        var message = body?.Issues is [_, ..] issues ? string.Join(' ', issues) : body?.Detail ?? body?.Message ?? body?.Title;
        message ??= response.Headers.Location is { } other ? $"The platform redirects to {other}. Use that address." : null;
        return new(response.StatusCode, message ?? $"The platform answered {(int)response.StatusCode}.")
        {
            Code = body?.Type?.Split(TypePrefix) is ["", var code] ? code : null,
            Challenge = body?.Challenge,
            RetryAfter = response.Headers.RetryAfter?.Delta ?? response.Headers.RetryAfter?.Date - (response.Headers.Date ?? now),
        };
    }

    private sealed record Refusal(string? Type, string? Title, string? Detail, string? Message, string[]? Issues, string? Challenge);
}
