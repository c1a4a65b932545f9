using System.Net;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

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
        own.MapPost("/videos/{id:guid}/chapters", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            var path = $"/api/v1/videos/{id}/chapters";
            return await context.SaveAsync(api, HttpMethod.Put, path, EditedFields.Chapters(await api.GetAsync<ChapterList>(path)));
        });
        own.MapPost("/videos/{id:guid}/chapters/reset", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var reset = await api.SendAsync(HttpMethod.Delete, $"/api/v1/videos/{id}/chapters", null);
            return context.Done("Saved.");
        });
        own.MapPost("/account/profile", async (HttpContext context, PlatformApi api) =>
        {
            var profile = await api.FindAsync<AuthorInfo>("/api/v1/profile");
            return await context.SaveAsync(api, HttpMethod.Put, "/api/v1/profile", EditedFields.Profile(profile?.DisplayName));
        });
    }

    private static void MapPlaylists(RouteGroupBuilder own)
    {
        own.MapPost("/playlists", async (HttpContext context, PlatformApi api, [FromForm] string? title) =>
        {
            var created = await api.SendAsync<PlaylistInfo>(HttpMethod.Post, "/api/v1/playlists", new { title });
            return context.Done("Created.", $"/playlists/{created.Id}/edit");
        });
        own.MapPost("/playlists/{id:guid}", (HttpContext context, PlatformApi api, Guid id) =>
            context.SaveAsync<PlaylistInfo>(api, $"/api/v1/playlists/{id}", EditedFields.Playlist)
        );
        own.MapPost("/playlists/{id:guid}/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var deleted = await api.SendAsync(HttpMethod.Delete, $"/api/v1/playlists/{id}", null);
            return context.Done("Deleted.", $"/playlists?deleted={id}");
        });
        own.MapPost("/playlists/{id:guid}/add", AddAsync); // released, although pages now post to /videos/batch
        own.MapPost("/playlists/{id:guid}/move/{videoId:guid}", MoveAsync);
        own.MapPost("/playlists/{id:guid}/remove/{videoId:guid}", async (HttpContext context, PlatformApi api, Guid id, Guid videoId) =>
        {
            using var removed = await api.SendAsync(HttpMethod.Delete, $"/api/v1/playlists/{id}/videos/{videoId}", null);
            return context.Done("Removed from the course.");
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
    /// <param name="from">Where the page showed the video, if it is to move by a step. Other videos may have moved since.</param>
    private static async Task<IResult> MoveAsync(
        HttpContext context,
        PlatformApi api,
        Guid id,
        Guid videoId,
        [FromForm] int place,
        [FromForm] int? from
    )
    {
        var order = (await api.GetAsync<PlaylistInfo>($"/api/v1/playlists/{id}")).Videos.Select(video => video.Id).ToList();
        if (!order.Contains(videoId)) // the API would add it again
        {
            return context.Fail(context.Say("This video was removed from the course meanwhile."));
        }

        place = from is { } shown ? Math.Clamp(order.IndexOf(videoId) + 1 + place.CompareTo(shown), 1, order.Count) : place;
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
