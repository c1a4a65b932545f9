using Microsoft.AspNetCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Localization;
using VideoPlatform.ServiceDefaults;
using VideoPlatform.Web.Actions;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Branding;
using VideoPlatform.Web.Components;
using VideoPlatform.Web.Layout;
using VideoPlatform.Web.Lti;
using VideoPlatform.Web.Sessions;

namespace VideoPlatform.Web;

/// <summary>
/// Composes the web client, for Program and for tests. Pages are rendered on the server and keep no state there: any replica answers any
/// request. What changes a resource is a form, posted to <c>/web</c> (<see cref="Actions"/>).
/// </summary>
public static class WebClient
{
    public static WebApplication Build(string[] args)
    {
        // Its files are listed under this name, whichever program composes it.
        var builder = WebApplication.CreateBuilder(
            new WebApplicationOptions { Args = args, ApplicationName = typeof(WebClient).Assembly.GetName().Name }
        );
        builder.WebHost.UseStaticWebAssets();

        // Unless the project was published, as under ./run, the framework would otherwise send scripts and styles uncompressed.
        builder.Configuration["ReloadStaticAssetsAtRuntime"] = "false";

        // 1. Common services, the platform's API, the visitor's session.
        builder.AddServiceDefaults(exception => exception is HttpRequestException);
        builder.Services.AddValidatedOptions<WebOptions>(WebOptions.Section);
        builder.Services.AddSingleton<SiteCache>().AddPlatformApi().AddSessions().AddSingleton<OpenReports>();
        builder.AddSingleSignOn();
        builder.Services.AddSingleton<IStringLocalizer<UiTexts>, UiTexts>();
        builder.Services.AddRazorComponents();
        // Also with TLS: each page has other form and playback tokens, so that its length tells nothing about them (BREACH).
        builder.Services.AddResponseCompression(compression => compression.EnableForHttps = true);
        builder.Services.RemoveAll<IExceptionHandler>(); // failures are pages here, not problem details

        var app = builder.Build();
        // A sandboxed frame has no origin, so it needs CORS for its own scripts and page. It sends no cookie with these requests.
        app.UseCorsRules("GET, HEAD", "", "/assets").UseCorsRules("GET, HEAD", "", EmbedCodes.Prefix);
        app.UseForwardedHeaders();
        app.UseResponseCompression();
        app.Use(PageLanguage.ApplyAsync).Use(LanguageActions.AdoptAtSignInAsync);
        app.UseExceptionHandler(
            new ExceptionHandlerOptions
            {
                ExceptionHandlingPath = "/error",
                StatusCodeSelector = PlatformApi.StatusOf,
                AllowStatusCode404Response = true,
                CreateScopeForErrors = true,
                SuppressDiagnosticsCallback = failure => failure.Exception is VideoPlatformException, // the API has logged it
            }
        );
        app.UseStatusCodePagesWithReExecute("/error", "?error={0}", createScopeForStatusCodePages: true);
        app.UseLtiForms();
        app.UseRouting(); // here, so that a failed request can go to /error instead
        app.UsePageHeaders();
        app.Use(app.Services.GetRequiredService<SiteCache>().RenewForPagesAsync);
        app.UseAuthentication().UseAuthorization();
        app.UseAntiforgery();

        // 2. Pages, files, forms.
        app.MapStaticAssets();
        app.MapRazorComponents<App>();
        app.MapActions();
        app.MapLanguageActions();
        app.MapScriptTexts();
        app.MapDefaultEndpoints();
        return app;
    }
}
