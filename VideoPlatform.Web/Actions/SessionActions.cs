using System.Net;
using Microsoft.AspNetCore.Mvc;
using Microsoft.IdentityModel.JsonWebTokens;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms that begin and end a session.</summary>
internal static class SessionActions
{
    private static readonly JsonWebTokenHandler _tokens = new();

    public static void MapSessionActions(this RouteGroupBuilder web)
    {
        web.MapPost(
            "/sign-in",
            async (HttpContext context, PlatformApi api, [FromForm] string email, [FromForm] string password, [FromForm] string? next) =>
                context.SignIn(await api.SendAsync<LoginAnswer>(HttpMethod.Post, "/api/v1/auth/login", new { email, password }), next)
        );
        web.MapPost(
            "/sign-up",
            async (HttpContext context, PlatformApi api, [FromForm] string email, [FromForm] string? password, [FromForm] string? next) =>
            {
                using var registered = await api.SendAsync(HttpMethod.Post, "/api/v1/auth/register", new { email, password });
                if (registered.StatusCode == HttpStatusCode.Accepted)
                {
                    return context.Done("Check your mail", "/sign-up?sent=1");
                }

                var login = await api.SendAsync<LoginAnswer>(HttpMethod.Post, "/api/v1/auth/login", new { email, password });
                SessionCookie.Write(context, login.Token);
                return context.Done("Welcome.", ActionResults.LocalOr(next, "/upload"));
            }
        );
        web.MapPost("/sign-out", async (HttpContext context, PlatformApi api, [FromForm] string? all) =>
        {
            try
            {
                using var ended = await (
                    all is null
                        ? api.SendAsync(HttpMethod.Post, "/api/v1/auth/logout", null)
                        : api.SendAsync(HttpMethod.Delete, "/api/v1/auth/logins", null)
                );
            }
            catch (VideoPlatformException refusal) when (refusal.Status == HttpStatusCode.Unauthorized) // the login has ended already
            { }

            SessionCookie.Delete(context);
            PageLanguage.Remember(context, null); // the account keeps it, and people share computers
            return context.Done("Signed out.", "/");
        });
        MapLinks(web.MapGroup("/links"));
        web.MapSingleSignOn();
    }

    /// <summary>Begins the session. A viewer has no library, and starts on the front page.</summary>
    public static IResult SignIn(this HttpContext context, LoginAnswer login, string? next = null)
    {
        SessionCookie.Write(context, login.Token);
        var isViewer = _tokens.CanReadToken(login.Token) && new JsonWebToken(login.Token).GetPayloadValue<string>("role") == "Viewer";
        return context.Done("Signed in.", ActionResults.LocalOr(next, isViewer ? "/" : "/library"));
    }

    private static void MapLinks(RouteGroupBuilder links)
    {
        links.MapPost("/forgot", async (HttpContext context, PlatformApi api, [FromForm] string email, [FromForm] string? next) =>
        {
            using var requested = await api.SendAsync(HttpMethod.Post, "/api/v1/auth/password-reset", new { email });
            ResetDestination.Keep(context, next);
            return context.Done(
                "Check your mail",
                $"/web/forgot?sent=1{(next is { Length: > 0 } ? $"&next={Uri.EscapeDataString(next)}" : "")}"
            );
        });
        links.MapPost("/check", async (PlatformApi api, [FromForm] string token) =>
            Results.Json(await api.SendAsync<CheckedLink>(HttpMethod.Post, "/api/v1/auth/link", new { token }))
        );
        links.MapPost("/join", async (HttpContext context, PlatformApi api, [FromForm] string token, [FromForm] string password) =>
            context.SignIn(await api.SendAsync<LoginAnswer>(HttpMethod.Post, "/api/v1/auth/join", new { token, password }))
        );
        links.MapPost("/reset", async (HttpContext context, PlatformApi api, [FromForm] string token, [FromForm] string password) =>
            context.SignIn(
                await api.SendAsync<LoginAnswer>(HttpMethod.Post, "/api/v1/auth/password-reset/confirm", new { token, password }),
                ResetDestination.Take(context)
            )
        );
        links.MapPost("/verify", async (HttpContext context, PlatformApi api, [FromForm] string token) =>
        {
            using var confirmed = await api.SendAsync(HttpMethod.Post, "/api/v1/auth/email/confirm", new { token });
            return context.Done("The address has changed.", "/account");
        });
    }
}
