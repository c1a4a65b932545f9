using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>What admins do on the page of users.</summary>
internal static class UserActions
{
    public static void MapUserActions(this RouteGroupBuilder own)
    {
        own.MapPost("/test-mail", async (HttpContext context, PlatformApi api, [FromForm] string to) =>
            await api.Client.TestMailAsync(to, context.RequestAborted) is { Error: { } reason }
                ? context.Fail(reason)
                : context.Done("The mail server has accepted the mail.")
        );
        own.MapPost("/users/{id:guid}", (HttpContext context, PlatformApi api, Guid id) =>
            context.SaveAsync<Account>(api, $"/api/v1/users/{id}", EditedFields.User)
        );
        own.MapPost("/users/{id:guid}/suspend", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var changed = await api.SendAsync(HttpMethod.Patch, $"/api/v1/users/{id}", new { disabled = true });
            return context.Done("The account is suspended.");
        });
        own.MapPost("/users/{id:guid}/reinstate", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var changed = await api.SendAsync(HttpMethod.Patch, $"/api/v1/users/{id}", new { disabled = false });
            return context.Done("The account can sign in again.");
        });
        own.MapPost("/users/{id:guid}/delete", async (HttpContext context, PlatformApi api, Guid id, [FromForm] string? keep) =>
        {
            using var deleted = await api.SendAsync(
                HttpMethod.Delete,
                $"/api/v1/users/{id}{(keep is null ? "" : "?keep_content=true")}",
                null
            );
            return context.Done("The account was deleted.", $"/users?deleted={id}");
        });
        own.MapPost("/users/{id:guid}/erase", async (HttpContext context, PlatformApi api, Guid id) =>
            (await api.Client.EraseUserAsync(id, context.RequestAborted)).Held.Count is > 0 and var held
                ? context.Done(
                    context.Say(
                        "Erased. A hold keeps {0} video: see Retention rules.|Erased. Holds keep {0} videos: see Retention rules.",
                        held
                    )
                )
                : context.Done("Erased. Backups and the server's logs are not changed.")
        );
        own.MapPost("/users/{id:guid}/reset-link", async (HttpContext context, PlatformApi api, Guid id) =>
            context.Give(
                context.Absolute((await api.SendAsync<CreatedLink>(HttpMethod.Post, $"/api/v1/users/{id}/reset-link", new { })).Url)
            )
        );
        own.MapPost("/invitations", InvitationForm.InviteAsync);
        own.MapPost("/invitations/{id:guid}/revoke", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var revoked = await api.SendAsync(HttpMethod.Delete, $"/api/v1/invitations/{id}", null);
            return context.Done("The invitation no longer works.");
        });
    }

    /// <summary>Without a configured public address the link is relative, and the admin's own view of the site completes it.</summary>
    public static string Absolute(this HttpContext context, string link) =>
        link.StartsWith('/') ? $"{context.Request.Scheme}://{context.Request.Host}{link}" : link;
}
