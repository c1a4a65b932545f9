using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Sessions;

namespace VideoPlatform.Web.Recorder;

/// <summary>
/// <c>/web/recordings</c>: passes the recorder's tus requests on to <c>/files</c> with the session's token, which scripts cannot read.
/// So a browser stores no credential with a recording (ADR 90).
/// </summary>
internal static class RecordingRelay
{
    /// <summary>Names the account that made the recording. On a shared computer, the session can be another's by now.</summary>
    public const string AccountHeader = "X-Account";

    /// <summary>The gateway's limit for the web client's requests.</summary>
    private const int MaxBytes = 1 << 20;

    public static void MapRecordingRelay(this RouteGroupBuilder own)
    {
        var recordings = own.MapGroup("/recordings").WithMetadata(new RequestSizeLimitAttribute(MaxBytes));
        recordings.MapPost("", (HttpContext context, PlatformApi api) => RelayAsync(context, api, "/files"));
        recordings.MapMethods(
            "/{id:guid}",
            [HttpMethods.Head, HttpMethods.Patch, HttpMethods.Delete],
            (HttpContext context, PlatformApi api, Guid id) => RelayAsync(context, api, $"/files/{id}")
        );
    }

    private static async Task<IResult> RelayAsync(HttpContext context, PlatformApi api, string path)
    {
        var (asked, ct) = (context.Request, context.RequestAborted);
        if (asked.Headers[AccountHeader] != $"{context.Account()!.Id}")
        {
            return Results.Json(new { }, statusCode: StatusCodes.Status401Unauthorized);
        }

        using MemoryStream body = new();
        await asked.Body.CopyToAsync(body, ct);
        using HttpRequestMessage request = new(HttpMethod.Parse(asked.Method), new Uri($"http://upload-api{path}"));
        if (HttpMethods.IsPatch(asked.Method))
        {
            request.Content = new ByteArrayContent(body.GetBuffer(), 0, (int)body.Length);
            request.Content.Headers.ContentType = new("application/offset+octet-stream");
        }

        foreach (var (name, values) in asked.Headers.Where(header => IsOfTus(header.Key)))
        {
            request.Headers.TryAddWithoutValidation(name, $"{values}");
        }

        using var response = await api.RelayAsync(request);
        // Otherwise an answer without a body would become the page for its status.
        context.Features.Get<Microsoft.AspNetCore.Diagnostics.IStatusCodePagesFeature>()?.Enabled = false;
        context.Response.StatusCode = (int)response.StatusCode;
        foreach (var (name, values) in response.Headers.Where(header => IsOfTus(header.Key)))
        {
            context.Response.Headers[name] = values.ToArray();
        }

        var problem = await response.Content.ReadAsByteArrayAsync(ct);
        return problem.Length == 0 ? Results.Empty : Results.Bytes(problem, "application/problem+json");
    }

    private static bool IsOfTus(string header) =>
        header.StartsWith("Upload-", StringComparison.OrdinalIgnoreCase)
        || header.ToUpperInvariant() is "TUS-RESUMABLE" or "LOCATION" or "X-VIDEO-ID";
}
