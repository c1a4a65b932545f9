using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>
/// The end of a posted form. The page's script asks for JSON and shows the message in place. Without the script, the browser is sent back
/// to a page, which shows the message from a cookie.
/// </summary>
internal static class ActionResults
{
    private const string MessageCookie = "videoplatform-message";

    /// <param name="message">One of the pages' texts, or sentences made of them.</param>
    /// <param name="to">The page to open next; by default the one with the form.</param>
    public static IResult Done(this HttpContext context, string message, string? to = null) =>
        Answer(context, context.Say(message), to, false, StatusCodes.Status200OK);

    /// <summary>Shows a failure at its form.</summary>
    public static IResult Fail(this HttpContext context, string message) =>
        Answer(context, context.Say(message), null, true, StatusCodes.Status409Conflict);

    /// <summary>Shows a failure on another page.</summary>
    public static IResult Refuse(this HttpContext context, string message, string to) =>
        Answer(context, context.Say(message), to, true, StatusCodes.Status403Forbidden);

    /// <summary>Ends a form that makes something to keep: a key or a link.</summary>
    public static IResult Give(this HttpContext context, string secret) => Answer(context, secret, null, false, StatusCodes.Status200OK);

    /// <returns>One of the pages' texts, in the visitor's language.</returns>
    public static string Say(this HttpContext context, string english, params object[] values) =>
        values.Length == 0 ? PageLanguage.Current.Translate(english) : PageLanguage.Current.Say(english, values);

    /// <summary>Answers a refusal by the API in the visitor's language.</summary>
    public static async ValueTask<object?> ShowRefusalsAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        try
        {
            return await next(invocation);
        }
        catch (VideoPlatformException refusal)
        {
            return Answer(invocation.HttpContext, PageLanguage.Current.Explain(refusal), null, true, (int)refusal.Status);
        }
        catch (HttpRequestException)
        {
            var context = invocation.HttpContext;
            var message = context.Say("The platform is unavailable at the moment. Nothing was changed; try again.");
            return Answer(context, message, null, true, StatusCodes.Status503ServiceUnavailable);
        }
    }

    /// <returns>The message of the last form, once.</returns>
    public static FlashMessage? TakeMessage(this HttpContext context)
    {
        if (context.Request.Cookies[MessageCookie] is not { Length: > 0 } text)
        {
            return null;
        }

        context.Response.Cookies.Delete(MessageCookie);
        return new(text[1..], text[0] == '!');
    }

    private static IResult Answer(HttpContext context, string message, string? to, bool isError, int status)
    {
        if (
            context.Request.Headers.Accept.ToString() is var accept
            && (accept.Contains("application/json") || accept == "text/event-stream")
        )
        {
            return Results.Json(new { message, to }, JsonSerializerOptions.Web, statusCode: status);
        }

        CookieOptions cookie = new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            MaxAge = TimeSpan.FromMinutes(1),
        };
        context.Response.Cookies.Append(MessageCookie, (isError ? "!" : " ") + message, cookie);
        return context.Redirect(to);
    }

    /// <param name="to">A page of this site; null for the one with the form.</param>
    public static IResult Redirect(this HttpContext context, string? to)
    {
        var back = Uri.TryCreate(context.Request.Headers.Referer, UriKind.Absolute, out var page) ? page.PathAndQuery : "/";
        return Results.LocalRedirect(LocalOr(to ?? back, "/"));
    }

    /// <summary>Keeps a redirect on this site.</summary>
    public static string LocalOr(string? path, string otherwise) =>
        path is not null && RedirectHttpResult.IsLocalUrl(path) ? path : otherwise;
}

internal sealed record FlashMessage(string Text, bool IsError);
