using System.Net;
using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.Options;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Sessions;

/// <summary>Asks the API whose session the cookie is, once per request.</summary>
internal sealed class SessionAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory loggers,
    UrlEncoder encoder,
    PlatformApi api
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string SchemeName = "session";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (
            SessionCookie.Read(Context) is null
            || Request.Path == "/error" // an outage must not fail its own page
            || Context.GetEndpoint()?.Metadata.GetMetadata<StaticAssetDescriptor>() is not null
        )
        {
            return AuthenticateResult.NoResult();
        }

        try
        {
            var account = await api.GetAsync<Account>("/api/v1/auth/me");
            Context.Features.Set(account);
            ClaimsIdentity identity = new(
                [
                    new(ClaimTypes.NameIdentifier, $"{account.Id}"),
                    new(ClaimTypes.Name, account.Email),
                    new(ClaimTypes.Role, account.Role.ToLowerInvariant()),
                ],
                SchemeName
            );
            return AuthenticateResult.Success(new(new ClaimsPrincipal(identity), SchemeName));
        }
        catch (VideoPlatformException refusal) when (refusal.Status == HttpStatusCode.Unauthorized)
        {
            SessionCookie.Delete(Context);
            return AuthenticateResult.Fail("The session has ended.");
        }
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (Request.Headers.Accept.ToString() is "application/json" or "text/event-stream") // a script, which stays on its page
        {
            Response.StatusCode = StatusCodes.Status401Unauthorized;
            return Response.WriteAsJsonAsync(new { }, Context.RequestAborted);
        }

        Response.Redirect(SignInLinks.To(SignInLinks.NextOf(Request.Method, Request.Path, Request.QueryString)));
        return Task.CompletedTask;
    }
}

internal static class SessionServices
{
    public static IServiceCollection AddSessions(this IServiceCollection services)
    {
        services
            .AddAuthentication(SessionAuthentication.SchemeName)
            .AddScheme<AuthenticationSchemeOptions, SessionAuthentication>(SessionAuthentication.SchemeName, null);
        services.AddAuthorization();
        services.AddCascadingAuthenticationState();
        services.AddAntiforgery(antiforgery =>
        {
            antiforgery.HeaderName = "X-CSRF-Token";
            antiforgery.Cookie.Name = "videoplatform-form";
            antiforgery.Cookie.SameSite = SameSiteMode.Strict;
            antiforgery.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
        });
        return services.AddSingleton<Microsoft.AspNetCore.DataProtection.IDataProtectionProvider, SharedSecretProtection>();
    }

    /// <summary>The visitor's account, or <see langword="null"/> without a session.</summary>
    public static Account? Account(this HttpContext context) => context.Features.Get<Account>();
}
