using System.Net;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>Imports and downloads.</summary>
internal static class FileActions
{
    private static readonly string[] _relayed =
    [
        "Accept-Ranges",
        "Content-Disposition",
        "Content-Length",
        "Content-Range",
        "Content-Type",
        "ETag",
    ];

    public static void MapFileActions(this RouteGroupBuilder own)
    {
        own.MapPost(
            "/imports",
            async (HttpContext context, PlatformApi api, [FromForm] string? url, [FromForm] string? title, [FromForm] string? visibility) =>
            {
                using var created = await api.SendAsync(
                    HttpMethod.Post,
                    "/api/v1/imports",
                    new
                    {
                        url,
                        title,
                        visibility,
                    }
                );
                return context.Done("The import has begun.");
            }
        );
        own.MapPost("/imports/{id:guid}/cancel", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var cancelled = await api.SendAsync(HttpMethod.Delete, $"/api/v1/imports/{id}", null);
            return context.Done("Cancelled.");
        });
        own.MapPost("/videos/{id:guid}/allow-download", (HttpContext context, PlatformApi api, Guid id) =>
            context.SaveAsync<Video>(api, $"/api/v1/videos/{id}", EditedFields.Download)
        );
        own.MapGet(
            "/videos/{id:guid}/{file:regex(^(source|download|analytics)$)}",
            (HttpContext context, PlatformApi api, Guid id, string file) => RelayAsync(context, api, $"videos/{id}/{file}")
        );
        own.MapGet("/account/data", (HttpContext context, PlatformApi api) => RelayAsync(context, api, "profile/data"));
        own.MapGet("/users/{id:guid}/data", (HttpContext context, PlatformApi api, Guid id) =>
            RelayAsync(context, api, $"users/{id}/data")
        );
        own.MapGet("/holds/{id:guid}/files/{number:int}", (HttpContext context, PlatformApi api, Guid id, int number) =>
            RelayAsync(context, api, $"holds/{id}/files/{number}")
        );
        own.MapGet("/playlists/{id:guid}/analytics", (HttpContext context, PlatformApi api, Guid id) =>
            RelayAsync(context, api, $"playlists/{id}/analytics")
        );
        own.MapGet("/playlists/{id:guid}/completion", (HttpContext context, PlatformApi api, Guid id) =>
            RelayAsync(context, api, $"playlists/{id}/completion")
        );
    }

    /// <summary>Passes on a file of the owner's. The browser has no credential for the API, and no playback token opens these.</summary>
    private static async Task<IResult> RelayAsync(HttpContext context, PlatformApi api, string path)
    {
        using var response = await api.SendAsync(
            HttpMethod.Get,
            $"/api/v1/{path}{context.Request.QueryString}",
            null,
            asStream: true,
            accept: HttpStatusCode.RequestedRangeNotSatisfiable
        );
        context.Response.StatusCode = (int)response.StatusCode;
        context.Response.Headers["X-Accel-Buffering"] = "no";
        foreach (
            var (name, values) in response
                .Headers.NonValidated.Concat(response.Content.Headers.NonValidated)
                .IntersectBy(_relayed, header => header.Key)
        )
        {
            context.Response.Headers[name] = values.ToString();
        }

        try
        {
            await response.Content.CopyToAsync(context.Response.Body, context.RequestAborted);
        }
        catch (HttpRequestException)
        {
            context.Abort(); // the browser resumes by Range
        }

        return Results.Empty;
    }
}
