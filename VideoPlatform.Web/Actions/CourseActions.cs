using System.Net;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>What the forms for playlists, share links, chapters and the display name do.</summary>
internal static class CourseActions
{
    public static void MapCourseActions(this RouteGroupBuilder own)
    {
        MapPlaylists(own);
        own.MapPost("/share-links", ShareAsync);
        own.MapPost("/share-links/{id:guid}/revoke", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var revoked = await api.SendAsync(HttpMethod.Delete, $"/api/v1/share-links/{id}", null);
            return context.Done("The link was revoked.");
        });
        own.MapPost("/videos/{id:guid}/chapters", async (HttpContext context, PlatformApi api, Guid id, [FromForm] string? text) =>
        {
            using var set = await api.SendAsync(HttpMethod.Put, $"/api/v1/videos/{id}/chapters", new { text = text ?? "" });
            return context.Done("Saved.");
        });
        own.MapPost("/videos/{id:guid}/chapters/reset", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var reset = await api.SendAsync(HttpMethod.Delete, $"/api/v1/videos/{id}/chapters", null);
            return context.Done("Saved.");
        });
        own.MapPost("/account/profile", async (HttpContext context, PlatformApi api, [FromForm] string? displayName) =>
        {
            using var set = await api.SendAsync(HttpMethod.Put, "/api/v1/profile", new { displayName });
            return context.Done("Saved.");
        });
    }

    private static void MapPlaylists(RouteGroupBuilder own)
    {
        own.MapPost("/playlists", async (HttpContext context, PlatformApi api, [FromForm] string? title) =>
        {
            var created = await api.SendAsync<PlaylistInfo>(HttpMethod.Post, "/api/v1/playlists", new { title });
            return context.Done("Created.", $"/playlists/{created.Id}/edit");
        });
        own.MapPost("/playlists/{id:guid}", async (HttpContext context, PlatformApi api, Guid id, IFormCollection form) =>
        {
            using var changed = await api.SendAsync(HttpMethod.Patch, $"/api/v1/playlists/{id}", VideoForm.ToPatch(form));
            return context.Done("Saved.");
        });
        own.MapPost("/playlists/{id:guid}/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var deleted = await api.SendAsync(HttpMethod.Delete, $"/api/v1/playlists/{id}", null);
            return context.Done("Deleted.", "/playlists");
        });
        own.MapPost("/playlists/{id:guid}/add", AddAsync); // released, although pages now post to /videos/batch
        own.MapPost("/playlists/{id:guid}/move/{videoId:guid}", MoveAsync);
        own.MapPost("/playlists/{id:guid}/remove/{videoId:guid}", async (HttpContext context, PlatformApi api, Guid id, Guid videoId) =>
        {
            using var removed = await api.SendAsync(HttpMethod.Delete, $"/api/v1/playlists/{id}/videos/{videoId}", null);
            return context.Done("Removed from the playlist.");
        });
    }

    private static async Task<IResult> AddAsync(HttpContext context, PlatformApi api, Guid id, IFormCollection form)
    {
        if (form["videos"].ToArray() is not [_, ..] videoIds)
        {
            throw new VideoPlatformException(HttpStatusCode.BadRequest, context.Say("Choose at least one video."));
        }

        using var added = await api.SendAsync(HttpMethod.Post, $"/api/v1/playlists/{id}/videos", new { videoIds });
        return context.Done("Added.");
    }

    /// <param name="place">From 1.</param>
    private static async Task<IResult> MoveAsync(HttpContext context, PlatformApi api, Guid id, Guid videoId, [FromForm] int place)
    {
        var body = new { VideoIds = new[] { videoId }, Position = place - 1 };
        using var moved = await api.SendAsync(HttpMethod.Post, $"/api/v1/playlists/{id}/videos", body);
        return context.Done(context.Say("Moved to position {0}.", place));
    }

    private static async Task<IResult> ShareAsync(HttpContext context, PlatformApi api, IFormCollection form)
    {
        var body = ((string[])["playlist_id", "video_id", "channel_id", "name", "password", "expires_in"])
            .Where(name => !string.IsNullOrEmpty(form[name]))
            .ToDictionary(name => name, name => $"{form[name]}");
        using var created = await api.SendAsync(HttpMethod.Post, "/api/v1/share-links", body);
        return context.Done("The link is ready to copy.");
    }
}
