using System.Buffers.Text;
using System.Net;
using System.Text.Json;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Lti;

/// <summary>What the pages in a learning platform's frame read from their requests. They use no cookie.</summary>
internal static class LtiRequests
{
    public const string Prefix = "/lti";
    public const string SessionHeader = "X-Lti-Session";

    /// <summary>
    /// A platform posts these two pages from its own site, so without a form token. They change nothing, and are rendered like a GET.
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

    public static Task<LtiLoginStep?> FindLoginAsync(this PlatformApi api, string? issuer, string? client) =>
        api.FindAsync<LtiLoginStep>($"/api/v1/auth/lti/login?iss={WebUtility.UrlEncode(issuer)}&client_id={WebUtility.UrlEncode(client)}");

    /// <summary>Reads which registration an ID token names, without verifying it.</summary>
    public static (string? Issuer, string? Client) SenderOf(string? token)
    {
        try
        {
            var claims = JsonElement.Parse(Base64Url.DecodeFromChars(token?.Split('.').ElementAtOrDefault(1)));
            var client = claims.TryGetProperty("azp", out var party) && $"{party}".Length > 0 ? party : claims.GetProperty("aud");
            return (
                $"{claims.GetProperty("iss")}",
                $"{(client.ValueKind == JsonValueKind.Array ? client.EnumerateArray().First() : client)}"
            );
        }
        catch (Exception exception)
            when (exception is FormatException or JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return default;
        }
    }
}
