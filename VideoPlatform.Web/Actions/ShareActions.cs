using System.Text.Json;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of the Share dialog, except those for links.</summary>
internal static class ShareActions
{
    public static void MapShareActions(this RouteGroupBuilder own)
    {
        foreach (var kind in Enum.GetValues<ContentKind>())
        {
            Map(own.MapGroup($"/{kind.Name()}s/{{id}}/access"), kind);
            own.MapPost($"/{kind.Name()}s/{{id}}/audience", (HttpContext context, PlatformApi api, string id) =>
                context.SaveAsync<JsonElement>(api, $"/api/v1/{kind.Name()}s/{Uri.EscapeDataString(id)}", stored =>
                    EditedFields.Audience(stored.GetProperty("visibility").GetString())
                )
            );
        }

        own.MapPost(
            "/videos/{id:guid}/withdraw/{playlistId:guid}",
            async (HttpContext context, PlatformApi api, Guid id, Guid playlistId) =>
            {
                await api.Client.RemoveFromPlaylistAsync(playlistId, id, context.RequestAborted);
                return context.Done("Removed.");
            }
        );
    }

    private static void Map(RouteGroupBuilder access, ContentKind kind)
    {
        access.MapPost("", async (HttpContext context, PlatformApi api, string id, [FromForm] string to, [FromForm] string role) =>
            await api.Client.ShareAsync(kind, id, to, role, context.RequestAborted) switch
            {
                { Mail: "none" or "failed" } offer => context.Done(context.Say("Send {0} the invitation link from the list.", offer.Label)),
                { Kind: "offer" } offer => context.Done(context.Say("An invitation is on its way to {0}.", offer.Label)),
                var grant => context.Done(context.Say("Shared with {0}.", grant.Label)),
            }
        );
        access.MapPost(
            "/{granteeId:guid}",
            async (HttpContext context, PlatformApi api, string id, Guid granteeId, [FromForm] string role) =>
            {
                var grants = (await api.Client.GetAccessAsync(kind, id, context.RequestAborted)).Grants;
                if (grants.All(grant => grant.Id != granteeId)) // the API would share again
                {
                    return context.Fail(context.Say("This is no longer shared with them."));
                }

                await api.Client.GrantAccessAsync(kind, id, granteeId, role, context.RequestAborted);
                return context.Done("Saved.");
            }
        );
        access.MapPost("/{granteeId:guid}/remove", async (HttpContext context, PlatformApi api, string id, Guid granteeId) =>
        {
            await api.Client.RevokeAccessAsync(kind, id, granteeId, context.RequestAborted);
            return context.Done("Removed.");
        });
    }
}
