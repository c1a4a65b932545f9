using VideoPlatform.Web.Api;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of <c>/admin/site</c>.</summary>
internal static class SiteActions
{
    public static void MapSiteActions(this RouteGroupBuilder own)
    {
        own.MapPost("/site", async (HttpContext context, PlatformApi api, IFormCollection form) =>
        {
            SiteEdit edit = new(form["name"], form["accent"], form["text"], form["imprint"], form["privacy"], form["terms"]);
            await api.Client.UpdateSiteAsync(edit, context.RequestAborted);
            return context.Done("Saved.");
        });
        own.MapImageUpload("/site/logo", _ => "/api/v1/site/logo", Text("The logo was changed."));
        own.MapPost("/site/logo/delete", async (HttpContext context, PlatformApi api) =>
        {
            await api.Client.DeleteSiteLogoAsync(context.RequestAborted);
            return context.Done("The logo was removed.");
        });
    }
}
