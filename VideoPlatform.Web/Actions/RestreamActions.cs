using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms for the restream targets of streams and channels.</summary>
internal static class RestreamActions
{
    public static string PathOf(string kind, string id) =>
        $"{(kind == "channels" ? "/api/v1/channels" : "/streams")}/{Uri.EscapeDataString(id)}/restreams";

    public static void MapRestreamActions(this RouteGroupBuilder own)
    {
        const string Targets = "/restreams/{kind}/{id}";
        own.MapPost(Targets, async (HttpContext context, PlatformApi api, string kind, string id, IFormCollection form) =>
        {
            var fields = ((string[])["url", "key", "name"]).ToDictionary(name => name, name => $"{form[name]}".Trim());
            using var added = await api.SendAsync(HttpMethod.Post, PathOf(kind, id), fields);
            return context.Done("Saved.");
        });
        own.MapPost(
            Targets + "/{target:guid}",
            async (HttpContext context, PlatformApi api, string kind, string id, Guid target, [FromForm] bool enabled) =>
            {
                using var changed = await api.SendAsync(HttpMethod.Patch, $"{PathOf(kind, id)}/{target}", new { enabled });
                return context.Done("Saved.");
            }
        );
        own.MapPost(Targets + "/{target:guid}/delete", async (HttpContext context, PlatformApi api, string kind, string id, Guid target) =>
        {
            using var deleted = await api.SendAsync(HttpMethod.Delete, $"{PathOf(kind, id)}/{target}", null);
            return context.Done("Deleted.");
        });
    }
}
