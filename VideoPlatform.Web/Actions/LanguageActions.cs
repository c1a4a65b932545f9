using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Sessions;

namespace VideoPlatform.Web.Actions;

/// <summary>Keeps the visitor's choice of a language in the browser and in the account.</summary>
internal static class LanguageActions
{
    /// <summary>Only changing the account needs the form's token, so anonymous visitors need no cookie for it.</summary>
    public static void MapLanguageActions(this WebApplication app) =>
        app.MapPost("/web/language", ChooseAsync).DisableAntiforgery().AddEndpointFilter(ActionResults.ShowRefusalsAsync);

    /// <summary>Gives the browser the account's language whenever a response begins a session.</summary>
    public static Task AdoptAtSignInAsync(HttpContext context, RequestDelegate next)
    {
        context.Response.OnStarting(async () =>
        {
            if (SessionCookie.IsNew(context))
            {
                var api = context.RequestServices.GetRequiredService<PlatformApi>();
                if (SiteLanguages.Find((await api.FindIfAvailableAsync<LanguageChoice>(LanguageChoice.Path))?.Language) is { } language)
                {
                    PageLanguage.Remember(context, language);
                }
            }
        });
        return next(context);
    }

    private static async Task<IResult> ChooseAsync(HttpContext context, PlatformApi api, IAntiforgery antiforgery, [FromForm] string? tag)
    {
        var language = SiteLanguages.Find(tag);
        PageLanguage.Remember(context, language);
        if (context.Account() is not null && await antiforgery.IsRequestValidAsync(context))
        {
            await api.Client.SetLanguageAsync(new(language?.Tag), context.RequestAborted);
        }

        return context.Redirect(null);
    }
}
