using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>Shows, uploads and removes the poster of a video or a channel.</summary>
internal static class PosterActions
{
    /// <summary>The API's limit, which the page's script checks first.</summary>
    public const int MaxImageBytes = 10 << 20;

    /// <param name="changedAt">Returns the API's path for an id.</param>
    /// <param name="readAt">The same for reading, if it differs.</param>
    public static void MapPoster(this RouteGroupBuilder owner, Func<string, string> changedAt, Func<string, string>? readAt = null)
    {
        // The last segment only makes the browser load a changed poster.
        owner.MapGet("/poster/{changed:long}", async (HttpContext context, PlatformApi api, string id) =>
        {
            using var poster = await api.SendAsync(HttpMethod.Get, $"{(readAt ?? changedAt)(id)}/poster", null);
            return Results.Bytes(await poster.Content.ReadAsByteArrayAsync(context.RequestAborted), "image/jpeg");
        });
        owner.MapImageUpload("/poster", route => $"{changedAt($"{route["id"]}")}/poster", Text("The poster was changed."));
        owner.MapPost("/poster/delete", async (HttpContext context, PlatformApi api, string id) =>
        {
            using var removed = await api.SendAsync(HttpMethod.Delete, $"{changedAt(id)}/poster", null);
            return context.Done("The poster was changed.");
        });
    }

    /// <summary>Passes a request's body on to the API as an image.</summary>
    /// <param name="storedAt">Returns the API's path.</param>
    public static void MapImageUpload(
        this RouteGroupBuilder group,
        string pattern,
        Func<RouteValueDictionary, string> storedAt,
        string done
    ) =>
        group
            .MapPost(pattern, async (HttpContext context, PlatformApi api) =>
            {
                using StreamContent image = new(context.Request.Body) { Headers = { ContentLength = context.Request.ContentLength } };
                using var stored = await api.SendAsync(HttpMethod.Put, storedAt(context.Request.RouteValues), image);
                return context.Done(done);
            })
            .WithMetadata(new RequestSizeLimitAttribute(MaxImageBytes));
}
