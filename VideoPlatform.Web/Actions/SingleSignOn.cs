using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using VideoPlatform.ServiceDefaults;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Sessions;

namespace VideoPlatform.Web.Actions;

/// <summary>
/// Runs the OpenID Connect code flow with PKCE, and exchanges its ID token at the API for a login. The flow's state travels with the
/// browser, protected by <c>Web:Secret</c>, so another replica can finish it.
/// </summary>
internal static partial class SingleSignOn
{
    private const string Scheme = OpenIdConnectDefaults.AuthenticationScheme;
    private const string Start = "/web/sso";

    /// <summary>
    /// Has <see cref="Connect"/> or an invitation's token. Only a posted form sets it, so another site cannot choose it. The form itself
    /// cannot lead to the provider, because of the Content-Security-Policy.
    /// </summary>
    private const string Intent = "videoplatform-sso";

    private const string Connect = "connect";

    public static void AddSingleSignOn(this WebApplicationBuilder builder)
    {
        builder.Services.AddValidatedOptions<OidcOptions>(OidcOptions.Section);
        if (builder.Configuration.GetSection(OidcOptions.Section).Get<OidcOptions>() is { IsEnabled: true } provider)
        {
            builder.Services.AddAuthentication().AddOpenIdConnect();
            builder
                .Services.AddOptions<OpenIdConnectOptions>(Scheme)
                .Configure<IOptions<WebOptions>>((handler, web) => Configure(handler, provider, web.Value.Secret));
        }
    }

    public static void MapSingleSignOn(this RouteGroupBuilder web)
    {
        web.MapGet("/sso", StartAsync).AllowHead();
        web.MapPost("/sso/join", (HttpContext context, [FromForm] string token) => Intend(context, token));
        web.MapPost("/sso/connect", (HttpContext context) => Intend(context, Connect)).RequireAuthorization();
    }

    private static void Configure(OpenIdConnectOptions handler, OidcOptions provider, string secret)
    {
        // The handler checks the state itself, and turns this off in its own validator too.
        VerifiableNonces nonces = new(secret) { RequireStateValidation = false, NonceLifetime = handler.RemoteAuthenticationTimeout };
        (handler.Authority, handler.ClientId) = (provider.Authority, provider.ClientId);
        handler.ClientSecret = provider.ClientSecret.Length > 0 ? provider.ClientSecret : null;
        handler.RequireHttpsMetadata = provider.RequiresHttps;
        handler.BackchannelTimeout = TimeSpan.FromSeconds(10);
        handler.CallbackPath = $"{Start}/callback";
        handler.RemoteSignOutPath = handler.SignedOutCallbackPath = PathString.Empty;
        handler.ResponseType = OpenIdConnectResponseType.Code;
        handler.ResponseMode = OpenIdConnectResponseMode.Query; // a POST from the provider would come without the session's cookie
        handler.PushedAuthorizationBehavior = PushedAuthorizationBehavior.Disable; // providers offer it, but enable it per client
        handler.ProtocolValidator = nonces;
        handler.TokenValidationParameters.ValidIssuers = [OidcOptions.BareGoogleIssuer]; // the API accepts it only from Google
        handler.SaveTokens = true; // for FinishAsync; they reach no cookie
        handler.Scope.Clear();
        Array.ForEach($"openid {provider.Scopes}".Split(' ', StringSplitOptions.RemoveEmptyEntries), handler.Scope.Add);
        foreach (var cookie in (CookieBuilder[])[handler.NonceCookie, handler.CorrelationCookie])
        {
            (cookie.SameSite, cookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);
        }

        handler.Events.OnTicketReceived = async received =>
        {
            received.HandleResponse();
            await (await FinishAsync(received.HttpContext, received.Properties!, received.ReturnUri, nonces)).ExecuteAsync(
                received.HttpContext
            );
        };
        handler.Events.OnRemoteFailure = failed =>
        {
            failed.HandleResponse();
            return Fail(failed.HttpContext, failed.Failure, failed.Properties?.RedirectUri).ExecuteAsync(failed.HttpContext);
        };
    }

    private static IResult Intend(HttpContext context, string intent)
    {
        CookieOptions cookie = new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Strict,
            Secure = context.Request.IsHttps,
            MaxAge = TimeSpan.FromMinutes(1),
        };
        context.Response.Cookies.Append(Intent, intent, cookie);
        return context.Done("Continue at your identity provider.", Start);
    }

    private static async Task<IResult> StartAsync(HttpContext context, IOptions<OidcOptions> options, string? next)
    {
        if (!options.Value.IsEnabled)
        {
            return Results.NotFound();
        }

        if (!HttpMethods.IsHead(context.Request.Method)) // which leaves the invitation to the visit
        {
            context.Response.Cookies.Delete(Intent);
        }

        try
        {
            await context.ChallengeAsync(
                Scheme,
                new AuthenticationProperties
                {
                    RedirectUri = ActionResults.LocalOr(next, Start),
                    Items = { [Intent] = context.Request.Cookies[Intent] ?? "" },
                }
            );
            return Results.Empty;
        }
        catch (InvalidOperationException exception) // the discovery document is unavailable
        {
            return Fail(context, exception, next);
        }
    }

    private static async Task<IResult> FinishAsync(
        HttpContext context,
        AuthenticationProperties flow,
        string? next,
        VerifiableNonces nonces
    )
    {
        var api = context.RequestServices.GetRequiredService<PlatformApi>();
        var (intent, idToken) = (flow.GetString(Intent), flow.GetTokenValue("id_token"));
        var proof = new
        {
            id_token = idToken,
            nonce_verifier = nonces.VerifierOf(new JsonWebToken(idToken).GetPayloadValue<string>("nonce")),
            access_token = flow.GetTokenValue("access_token"),
            invitation = intent is "" or Connect ? null : intent,
        };
        try
        {
            if (intent == Connect)
            {
                using var connected = await api.SendAsync(HttpMethod.Post, "/api/v1/auth/sso/connect", proof);
                return context.Done("Single sign-on is connected.", "/account");
            }

            return await context.SignInAsync("/api/v1/auth/sso", proof, next == Start ? null : next);
        }
        catch (VideoPlatformException refusal)
        {
            return context.Refuse(refusal.Message, intent == Connect ? "/account" : RetryOf(next));
        }
        catch (HttpRequestException exception)
        {
            return Fail(context, exception, next);
        }
    }

    /// <summary>Does not show the reason, which anyone can put into the callback's URL.</summary>
    private static IResult Fail(HttpContext context, Exception? failure, string? next)
    {
        Log.Failed(context.RequestServices.GetRequiredService<ILogger<VerifiableNonces>>(), failure?.GetBaseException().Message);
        return context.Refuse(context.Say("Single sign-on failed or was cancelled. Try again."), RetryOf(next));
    }

    /// <summary>Another attempt, also with a password, still leads to the page that was wanted.</summary>
    private static string RetryOf(string? next) => SignInLinks.To(next == Start ? null : next);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Single sign-on failed: {Reason}")]
        public static partial void Failed(ILogger logger, string? reason);
    }
}
