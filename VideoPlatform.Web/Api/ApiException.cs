using System.Net;
using System.Text.Json;

namespace VideoPlatform.Web.Api;

/// <summary>A refusal of the platform's API, in its own words.</summary>
internal sealed class ApiException(HttpStatusCode status, string message) : Exception(message)
{
    public HttpStatusCode Status { get; } = status;

    /// <summary>The status of the page that shows an exception.</summary>
    public static int StatusOf(Exception exception) =>
        exception switch
        {
            ApiException refusal => (int)refusal.Status,
            HttpRequestException => StatusCodes.Status503ServiceUnavailable,
            BadHttpRequestException bad => bad.StatusCode,
            _ => StatusCodes.Status500InternalServerError,
        };

    /// <summary>Reads the message from any of the platform's error formats: problem details, <c>message</c> with <c>issues</c>.</summary>
    public static async Task<ApiException> ReadAsync(HttpResponseMessage response, CancellationToken ct)
    {
        try
        {
            await using var content = await response.Content.ReadAsStreamAsync(ct);
            using var body = await JsonDocument.ParseAsync(content, cancellationToken: ct);
            string? Field(string name) =>
                body.RootElement.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;
            var issues =
                body.RootElement.TryGetProperty("issues", out var list) && list.ValueKind == JsonValueKind.Array
                    ? string.Join(" ", list.EnumerateArray().Select(issue => issue.ToString()))
                    : "";
            var message = issues.Length > 0 ? issues : Field("detail") ?? Field("message") ?? Field("title");
            return new(response.StatusCode, message ?? $"The platform answered {(int)response.StatusCode}.");
        }
        catch (JsonException)
        {
            return new(response.StatusCode, $"The platform answered {(int)response.StatusCode}.");
        }
    }
}
