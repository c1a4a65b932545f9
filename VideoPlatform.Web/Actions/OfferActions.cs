using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of <c>/web/accept</c>.</summary>
internal static class OfferActions
{
    public static void MapOfferActions(this RouteGroupBuilder web)
    {
        web.MapPost("/offers/check", async (HttpContext context, PlatformApi api, [FromForm] string token) =>
        {
            var offered = await api.Client.InspectOfferAsync(token, context.RequestAborted);
            var message = offered.Role switch
            {
                "member" => context.Say("You are invited to join the group {0}.", offered.Title),
                "manager" => context.Say("You are invited to manage the group {0}.", offered.Title),
                "editor" => context.Say("You are invited to edit {0}.", offered.Title),
                _ => context.Say("You are invited to watch {0}.", offered.Title),
            };
            return Results.Json(
                new
                {
                    message,
                    email = offered.Email,
                    closed = !offered.CanJoin,
                    takesName = offered.TakesName,
                }
            );
        });
        web.MapPost("/offers/accept", async (HttpContext context, PlatformApi api, [FromForm] string token) =>
                context.Done("Welcome.", PageOf(await api.Client.AcceptOfferAsync(token, context.RequestAborted)))
            )
            .RequireAuthorization();
        web.MapPost(
            "/offers/join",
            async (HttpContext context, PlatformApi api, [FromForm] string token, [FromForm] string password, [FromForm] string? name) =>
            {
                var page = PageOf(await api.Client.InspectOfferAsync(token, context.RequestAborted));
                var request = new
                {
                    token,
                    password,
                    name,
                };
                return await context.SignInAsync("/api/v1/auth/offer/join", request, page);
            }
        );
        web.MapPost(
            "/offers/sign-in",
            (HttpContext context, [FromForm] string token, [FromForm] string username, [FromForm] string password) =>
            {
                // A browser loads the page again only if more than the fragment differs.
                var next = $"/web/accept?visit={Guid.NewGuid():N}#{Uri.EscapeDataString(token)}";
                return context.SignInAsync(SessionActions.Login, new { email = username, password }, next);
            }
        );
    }

    private static string PageOf(Offered offered) =>
        offered.Kind switch
        {
            "group" => $"/groups/{offered.Id}",
            "video" => $"/watch/{offered.Id}",
            "playlist" => $"/playlists/{offered.Id}",
            _ => $"/live/{offered.Id}",
        };
}
