using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of channels.</summary>
internal static class ChannelActions
{
    public static string PathOf(string id) => $"/api/v1/channels/{Uri.EscapeDataString(id)}";

    /// <param name="id">A stream's or a channel's.</param>
    public static async Task<string> TokenAsync(PlatformApi api, string id, int hours)
    {
        var path = $"/api/v1/streams/{Uri.EscapeDataString(id)}/playback-tokens";
        return (await api.SendAsync<IssuedPlaybackToken>(HttpMethod.Post, path, new { expires_in = hours * 3600 })).Token;
    }

    public static void MapChannelActions(this RouteGroupBuilder own)
    {
        own.MapPost("/channels", async (HttpContext context, PlatformApi api, [FromForm] string name) =>
        {
            var channel = await api.SendAsync<ChannelInfo>(HttpMethod.Post, "/api/v1/channels", new { title = name });
            return context.Done("Created.", $"/channels/{channel.Id}");
        });
        own.MapPost("/channels/{id}", (HttpContext context, PlatformApi api, string id) =>
            context.SaveAsync<ChannelInfo>(api, PathOf(id), EditedFields.Channel)
        );
        own.MapPost("/channels/{id}/details", (HttpContext context, PlatformApi api, string id) =>
            context.SaveAsync<ChannelInfo>(api, PathOf(id), EditedFields.ChannelDetails)
        );
        own.MapGroup("/channels/{id}").MapPoster(PathOf, id => $"/api/v1/public/channels/{Uri.EscapeDataString(id)}");
        own.MapPost("/channels/{id}/rehearsal", async (HttpContext context, PlatformApi api, string id, [FromForm] bool rehearsal) =>
        {
            using var changed = await api.SendAsync(HttpMethod.Patch, PathOf(id), new { rehearsal });
            return context.Done("Saved.");
        });
        own.MapPost("/channels/{id}/end", async (HttpContext context, PlatformApi api, string id) =>
        {
            using var ended = await api.SendAsync(HttpMethod.Post, $"{PathOf(id)}/end", null);
            return context.Done("The stream has ended.");
        });
        own.MapPost("/channels/{id}/rotate-key", async (HttpContext context, PlatformApi api, string id) =>
        {
            using var rotated = await api.SendAsync(HttpMethod.Post, $"{PathOf(id)}/rotate-key", null);
            return context.Done("The key was replaced.");
        });
        own.MapPost("/channels/{id}/delete", async (HttpContext context, PlatformApi api, string id) =>
        {
            using var deleted = await api.SendAsync(HttpMethod.Delete, PathOf(id), null);
            return context.Done("Deleted.", $"/live?deleted={Uri.EscapeDataString(id)}");
        });
        own.MapPost("/streams/{id}/share", async (HttpContext context, PlatformApi api, string id) =>
            context.Give($"{context.Request.Scheme}://{context.Request.Host}/live/{id}?token={await TokenAsync(api, id, hours: 7 * 24)}")
        );
    }
}
