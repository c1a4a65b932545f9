using System.Net;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Sessions;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>What the account's page does.</summary>
internal static class AccountActions
{
    public static void MapAccountActions(this RouteGroupBuilder own)
    {
        own.MapPost(
            "/account/password",
            async (HttpContext context, PlatformApi api, [FromForm] string oldPassword, [FromForm] string newPassword) =>
            {
                using var changed = await api.SendAsync(
                    HttpMethod.Put,
                    "/api/v1/auth/password",
                    new { old_password = oldPassword, new_password = newPassword }
                );
                // All logins end with the old password.
                return await context.SignInAsync(
                    SessionActions.Login,
                    new { email = context.Account()!.Email, password = newPassword },
                    next: null,
                    Text("The password has changed. Other sessions were signed out.")
                );
            }
        );
        own.MapPost("/account/email", async (HttpContext context, PlatformApi api, [FromForm] string email, [FromForm] string password) =>
        {
            using var changed = await api.SendAsync(HttpMethod.Put, "/api/v1/auth/email", new { email, password });
            return changed.StatusCode == HttpStatusCode.Accepted
                ? context.Done("Open the link that we are sending to the new address.")
                : context.Done("The address has changed.", "/account");
        });
        own.MapPost("/account/close", async (HttpContext context, PlatformApi api, [FromForm] string? password, [FromForm] string? keep) =>
        {
            using var closed = await api.SendAsync(
                HttpMethod.Post,
                "/api/v1/auth/close",
                new { password, keep_content = keep is not null }
            );
            SessionCookie.Delete(context);
            return context.Done("The account was deleted.", "/");
        });
        own.MapPost("/account/logins/{id:guid}/end", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var ended = await api.SendAsync(HttpMethod.Delete, $"/api/v1/auth/logins/{id}", null);
            return context.Done("The session was signed out.");
        });
        MapKeys(own);
    }

    private static void MapKeys(RouteGroupBuilder own)
    {
        own.MapPost("/account/keys", async (HttpContext context, PlatformApi api, [FromForm] string name) =>
        {
            var key = await api.SendAsync<ApiKeyInfo>(HttpMethod.Post, "/api/v1/api-keys", new { name });
            return context.Give(key.Key!);
        });
        own.MapPost("/account/keys/default", async (HttpContext context, PlatformApi api) =>
        {
            var key = await api.SendAsync<DefaultApiKey>(HttpMethod.Post, "/api/v1/api-keys/default/rotate", new { });
            return context.Give(key.ApiKey);
        });
        own.MapPost("/account/keys/{id:guid}/revoke", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            using var revoked = await api.SendAsync(HttpMethod.Delete, $"/api/v1/api-keys/{id}", null);
            return context.Done("The key no longer works.");
        });
        own.MapPost("/account/signing-keys", async (HttpContext context, PlatformApi api, [FromForm] string name) =>
        {
            var key = await api.SendAsync<SigningKeyInfo>(HttpMethod.Post, "/api/v1/signing-keys", new { name });
            return context.Give($"{context.Say("Key id: {0}", key.Id)}\n{key.PrivateKey}");
        });
        own.MapPost("/account/signing-keys/{id}/revoke", async (HttpContext context, PlatformApi api, string id) =>
        {
            using var revoked = await api.SendAsync(HttpMethod.Delete, $"/api/v1/signing-keys/{Uri.EscapeDataString(id)}", null);
            return context.Done("Playback tokens of this key stop working within a minute.");
        });
    }
}
