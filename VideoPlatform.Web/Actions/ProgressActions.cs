using System.Text.Json;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>A player's reports, and the forms for a viewer's progress and a course's completion.</summary>
internal static class ProgressActions
{
    public static void MapProgressActions(this RouteGroupBuilder own)
    {
        own.MapPost("/progress/{id:guid}", (PlatformApi api, Guid id, JsonElement report) =>
            api.SendAsync<PlayedInfo>(HttpMethod.Post, $"/api/v1/progress/{id}", report)
        );
        own.MapPost("/playlists/{list:guid}/completion/{id:guid}", (PlatformApi api, Guid list, Guid id, JsonElement report) =>
            api.SendAsync<PlayedInfo>(HttpMethod.Post, $"/api/v1/playlists/{list}/completion/{id}", report)
        );
        own.MapPost("/progress/{id:guid}/forget", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.ForgetProgressAsync(id, context.RequestAborted);
            return context.Done("Your progress was deleted.");
        });
        own.MapPost("/progress/clear", async (HttpContext context, PlatformApi api) =>
        {
            await api.Client.ClearProgressAsync(context.RequestAborted);
            return context.Done("Your progress was deleted.");
        });
        own.MapPost("/progress/{choice:regex(^(on|off)$)}", async (HttpContext context, PlatformApi api, string choice) =>
        {
            await api.Client.SwitchProgressAsync(choice == "on", context.RequestAborted);
            return context.Done("Saved.");
        });
        own.MapPost("/playlists/{id:guid}/completion/ask", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.AskForCompletionAsync(id, context.RequestAborted);
            return context.Done("Saved.");
        });
        own.MapPost("/playlists/{id:guid}/completion/stop", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.StopCompletionAsync(id, context.RequestAborted);
            return context.Done("Deleted.");
        });
    }
}
