using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>
/// The end of a posted form. The page's script asks for JSON and shows the message in place. Without the script, the browser is sent back
/// to a page, which shows the message from a cookie.
/// </summary>
internal static class ActionResults
{
    /// <summary>Names the page with the form, if another page sends it.</summary>
    public const string BackField = "back";

    private const string MessageCookie = "videoplatform-message";

    /// <param name="message">One of the pages' texts, or sentences made of them.</param>
    /// <param name="to">The page to open next; by default the one with the form.</param>
    public static IResult Done(this HttpContext context, string message, string? to = null) =>
        Answer(context, context.Say(message), to, false, StatusCodes.Status200OK);

    /// <summary>Opens the page with the next step, without a message.</summary>
    public static IResult Continue(this HttpContext context, string to) =>
        IsScript(context) ? Results.Json(new { message = "", to }, JsonSerializerOptions.Web) : context.Redirect(to);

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
        catch (EditConflictException refusal)
        {
            return ShowConflicts(invocation.HttpContext, refusal.Conflicts);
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

        if (!HttpMethods.IsHead(context.Request.Method)) // which shows nothing
        {
            context.Response.Cookies.Delete(MessageCookie);
        }

        return new(text[1..], text[0] == '!');
    }

    private static IResult ShowConflicts(HttpContext context, IReadOnlyList<EditConflict> conflicts)
    {
        const int Status = StatusCodes.Status409Conflict;
        var message = context.Say("Not saved, because this was also changed elsewhere.");
        return IsScript(context)
            ? Results.Json(new { message, conflicts }, JsonSerializerOptions.Web, statusCode: Status)
            : new RazorComponentResult<ConflictPage>(new { Conflicts = conflicts, Back = BackOf(context) }) { StatusCode = Status };
    }

    private static bool IsScript(HttpContext context) =>
        context.Request.Headers.Accept.ToString() is var accept && (accept.Contains("application/json") || accept == "text/event-stream");

    private static IResult Answer(HttpContext context, string message, string? to, bool isError, int status)
    {
        if (IsScript(context))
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
    public static IResult Redirect(this HttpContext context, string? to) => Results.LocalRedirect(LocalOr(to ?? BackOf(context), "/"));

    private static string BackOf(HttpContext context) =>
        LocalOr(
            context.Features.Get<IFormFeature>()?.Form?[BackField].FirstOrDefault()
                ?? (Uri.TryCreate(context.Request.Headers.Referer, UriKind.Absolute, out var page) ? page.PathAndQuery : null),
            "/"
        );

    /// <summary>Keeps a redirect on this site.</summary>
    public static string LocalOr(string? path, string otherwise) =>
        path is not null && RedirectHttpResult.IsLocalUrl(path) ? path : otherwise;
}

internal sealed record FlashMessage(string Text, bool IsError);
