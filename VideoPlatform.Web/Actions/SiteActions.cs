using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of <c>/admin/site</c> and <c>/admin/setup</c>.</summary>
internal static class SiteActions
{
    public static void MapSiteActions(this RouteGroupBuilder own)
    {
        own.MapPost("/site", (HttpContext context, PlatformApi api) => context.SaveAsync<SiteInfo>(api, "/api/v1/site", EditedFields.Site));
        own.MapPost("/site/setup", SetUpAsync);
        own.MapPost("/site/checklist/hide", async (HttpContext context, PlatformApi api) =>
        {
            await api.Client.UpdateSetupAsync(new(ShowsChecklist: false), context.RequestAborted);
            return context.Done("Saved.", "/");
        });
        own.MapImageUpload("/site/logo", _ => "/api/v1/site/logo", Text("The logo was changed."));
        own.MapPost("/site/logo/delete", async (HttpContext context, PlatformApi api) =>
        {
            await api.Client.DeleteSiteLogoAsync(context.RequestAborted);
            return context.Done("The logo was removed.");
        });
    }

    /// <summary>An admin who keeps the first choice of who can register has made that choice too, and the checklist ticks it.</summary>
    private static async Task<IResult> SetUpAsync(HttpContext context, PlatformApi api, IFormCollection form)
    {
        var setup = await api.Client.GetSetupAsync(context.RequestAborted);
        if (!setup.Done.Contains("registration") && form["registration"] == setup.Registration)
        {
            await api.Client.UpdateSetupAsync(new(setup.Registration), context.RequestAborted);
        }

        return await context.SaveAsync(api, HttpMethod.Patch, "/api/v1/site/setup", EditedFields.Setup(setup));
    }
}
