using System.Text.Json;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;
using VideoPlatform.Web.Lti;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of <c>/admin/lti</c> and <c>/account/courses</c>.</summary>
internal static class LtiActions
{
    private const string Connections = "/api/v1/auth/lti/connections";

    public static void MapLtiActions(this RouteGroupBuilder own)
    {
        own.MapPost("/lti/link", async (HttpContext context, PlatformApi api) =>
            context.Give((await api.Client.CreateLtiRegistrationLinkAsync(context.RequestAborted)).Url)
        );
        own.MapPost("/lti/platforms", async (HttpContext context, PlatformApi api, IFormCollection form) =>
        {
            await api.Client.CreateLtiPlatformAsync(EditOf(form), context.RequestAborted);
            return context.Done("Saved.", "/admin/lti");
        });
        own.MapPost("/lti/platforms/{id:guid}", async (HttpContext context, PlatformApi api, Guid id) =>
            (await api.Client.GetLtiSetupAsync(context.RequestAborted)).Platforms.FirstOrDefault(each => each.Id == id) is { } platform
                ? await context.SaveAsync(api, HttpMethod.Patch, $"/api/v1/lti/platforms/{id}", EditedFields.LtiPlatform(platform))
                : context.Fail(context.Say("This was deleted meanwhile."))
        );
        own.MapPost("/lti/platforms/{id:guid}/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.DeleteLtiPlatformAsync(id, context.RequestAborted);
            return context.Done("Deleted.");
        });
        own.MapPost("/lti/platforms/{id:guid}/check", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.CheckLtiPlatformAsync(id, context.RequestAborted);
            return context.Done("The keys work.");
        });
        own.MapPost("/lti/courses/{id:guid}/allow", async (HttpContext context, PlatformApi api, Guid id, IFormCollection form) =>
        {
            using var allowed = await api.SendAsync(
                HttpMethod.Post,
                $"/api/v1/lti/courses/{id}/grants",
                new { useIds = $"{form["uses"]}" }
            );
            return context.Done("Saved.", "/account/courses");
        });
        own.MapPost("/lti/uses/{id:guid}/allow", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.AllowLtiUseAsync(id, context.RequestAborted);
            return context.Done("Saved.");
        });
        own.MapPost("/lti/uses/{id:guid}/end", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.EndLtiUseAsync(id, context.RequestAborted);
            return context.Done("Saved.");
        });
        own.MapPost("/lti/code", async (HttpContext context, PlatformApi api) =>
            context.Give((await api.SendAsync<LtiCodeInfo>(HttpMethod.Post, Connections, new { })).Code)
        );
        own.MapPost("/lti/disconnect", async (HttpContext context, PlatformApi api) =>
        {
            using var ended = await api.SendAsync(HttpMethod.Delete, Connections, null);
            return context.Done("Saved.");
        });
    }

    public static Task<JsonElement> KeysAsync(PlatformApi api) => api.GetAsync<JsonElement>("/api/v1/auth/lti/keys");

    private static LtiPlatformEdit EditOf(IFormCollection form) =>
        new(
            form["name"],
            form["issuer"],
            form["client"],
            $"{form["deployments"]}".Split(','),
            form["authorization"],
            form["token"],
            form["keys"],
            form["audience"]
        );
}
