using System.Buffers.Text;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Languages;

namespace VideoPlatform.Web.Lti;

/// <summary>What the pages in a learning platform's frame read from their requests. They use no cookie.</summary>
internal static class LtiRequests
{
    public const string SessionHeader = "X-Lti-Session";

    /// <summary>
    /// A platform posts these two pages from its own site, so without a form token. They change nothing, and are rendered like a GET.
    /// The pages speak the launch's language, which their addresses then carry as <c>lang</c>.
    /// </summary>
    public static void UseLtiForms(this WebApplication app) =>
        app.Use(
            async (context, next) =>
            {
                if (context.Request is { Method: "POST", Path.Value: "/lti/login" or "/lti/launch", HasFormContentType: true } request)
                {
                    request.Method = HttpMethods.Get;
                    try
                    {
                        context.Features.Set(await request.ReadFormAsync(context.RequestAborted));
                    }
                    catch (Exception exception) when (exception is InvalidDataException or IOException)
                    {
                        throw new BadHttpRequestException("The form is malformed.", exception);
                    }
                }

                if (context.IsLaunched())
                {
                    var tag = LocaleOf(context.LtiField("id_token")) ?? $"{context.Request.Query["lang"]}";
                    PageLanguage.Use(PageLanguage.Find(tag) ?? SiteLanguages.NearestTo(tag));
                }

                await next(context);
            }
        );

    /// <summary>A platform can send some fields in the form, and others in the query.</summary>
    public static string? LtiField(this HttpContext context, string name) =>
        context.Features.Get<IFormCollection>()?[name].FirstOrDefault() ?? context.Request.Query[name].FirstOrDefault();

    public static Task<T> InLaunchAsync<T>(this PlatformApi api, HttpContext context, string path) =>
        api.Client.SendAsync<T>(
            new(HttpMethod.Get, $"/api/v1/lti/session{path}")
            {
                Prepare = request => request.Headers.Add(SessionHeader, Uri.EscapeDataString($"{context.Request.Headers[SessionHeader]}")),
            },
            context.RequestAborted
        );

    /// <summary>Reads a route below <c>/api/v1/lti</c> for the account, or its twin for the launch on a page inside a platform.</summary>
    public static Task<T> OfOwnerAsync<T>(this PlatformApi api, HttpContext context, string path) =>
        context.IsLaunched() ? api.InLaunchAsync<T>(context, path) : api.GetAsync<T>($"/api/v1/lti{path}");

    public static bool IsLaunched(this HttpContext context) => context.Request.Path.StartsWithSegments("/lti", StringComparison.Ordinal);

    public static Task<LtiLoginStep?> FindLoginAsync(this PlatformApi api, string? issuer, string? client) =>
        api.FindAsync<LtiLoginStep>($"/api/v1/auth/lti/login?iss={WebUtility.UrlEncode(issuer)}&client_id={WebUtility.UrlEncode(client)}");

    /// <summary>Reads which registration an ID token names.</summary>
    public static (string? Issuer, string? Client) SenderOf(string? token) =>
        Read(token, claims =>
            (
                $"{claims["iss"]}",
                $"{claims["azp"]}" is { Length: > 0 } party ? party : $"{(claims["aud"] as JsonArray)?[0] ?? claims["aud"]}"
            )
        );

    /// <summary>Blackboard's deep linking has only the claim of OpenID Connect.</summary>
    private static string? LocaleOf(string? token) =>
        Read(token, claims =>
            (string?)(claims["https://purl.imsglobal.org/spec/lti/claim/launch_presentation"]?["locale"] ?? claims["locale"])
        );

    /// <summary>Reads an ID token's claims without verifying them.</summary>
    private static T? Read<T>(string? token, Func<JsonNode, T> read)
    {
        try
        {
            return token?.Split('.') is [_, var payload, ..] && JsonNode.Parse(Base64Url.DecodeFromChars(payload)) is { } claims
                ? read(claims)
                : default;
        }
        catch (Exception exception) when (exception is FormatException or JsonException or InvalidOperationException or ArgumentException)
        {
            return default;
        }
    }
}
