using System.Net;
using Microsoft.AspNetCore.Mvc;
using Microsoft.IdentityModel.JsonWebTokens;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Sessions;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms that begin and end a session.</summary>
internal static class SessionActions
{
    public const string Login = "/api/v1/auth/login";

    private static readonly JsonWebTokenHandler _tokens = new();

    public static void MapSessionActions(this RouteGroupBuilder web)
    {
        web.MapPost("/sign-in", (HttpContext context, [FromForm] string email, [FromForm] string password, [FromForm] string? next) =>
            context.SignInAsync(Login, new { email, password }, next)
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

                return await context.SignInAsync(Login, new { email, password }, ActionResults.LocalOr(next, "/upload"), Text("Welcome."));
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
            CodeStep.Forget(context);
            PageLanguage.Remember(context, null); // the account keeps it, and people share computers
            return context.Done("Signed out.", "/");
        });
        MapLinks(web.MapGroup("/links"));
        web.MapSingleSignOn();
        web.MapSecondFactorActions();
    }

    /// <summary>Begins the session. A viewer has no library, and starts on the front page.</summary>
    /// <param name="message">With it, <paramref name="next"/> is a page of this site, or null for the one with the form.</param>
    public static IResult SignIn(this HttpContext context, LoginAnswer login, string? next, string? message = null)
    {
        CodeStep.Forget(context);
        SessionCookie.Write(context, login.Token);
        var isViewer = _tokens.CanReadToken(login.Token) && new JsonWebToken(login.Token).GetPayloadValue<string>("role") == "Viewer";
        return message is null
            ? context.Done("Signed in.", ActionResults.LocalOr(next, isViewer ? "/" : "/library"))
            : context.Done(message, next);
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
        links.MapPost("/join", (HttpContext context, [FromForm] string token, [FromForm] string password) =>
            context.SignInAsync("/api/v1/auth/join", new { token, password }, next: null)
        );
        links.MapPost("/reset", async (HttpContext context, [FromForm] string token, [FromForm] string password, [FromForm] string? code) =>
        {
            var proof = new
            {
                token,
                password,
                code,
            };
            var answer = await context.SignInAsync("/api/v1/auth/password-reset/confirm", proof, ResetDestination.Read(context));
            ResetDestination.Keep(context, null);
            return answer;
        });
        links.MapPost("/verify", async (HttpContext context, PlatformApi api, [FromForm] string token) =>
        {
            using var confirmed = await api.SendAsync(HttpMethod.Post, "/api/v1/auth/email/confirm", new { token });
            return context.Done("The address has changed.", "/account");
        });
    }
}
