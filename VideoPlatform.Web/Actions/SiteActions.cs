using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of <c>/admin/site</c>.</summary>
internal static class SiteActions
{
    public static void MapSiteActions(this RouteGroupBuilder own)
    {
        own.MapPost("/site", (HttpContext context, PlatformApi api) => context.SaveAsync<SiteInfo>(api, "/api/v1/site", EditedFields.Site));
        own.MapImageUpload("/site/logo", _ => "/api/v1/site/logo", Text("The logo was changed."));
        own.MapPost("/site/logo/delete", async (HttpContext context, PlatformApi api) =>
        {
            await api.Client.DeleteSiteLogoAsync(context.RequestAborted);
            return context.Done("The logo was removed.");
        });
    }
}
