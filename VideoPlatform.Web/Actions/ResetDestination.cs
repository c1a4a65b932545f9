namespace VideoPlatform.Web.Actions;

/// <summary>
/// The page that a visitor wanted before they asked for a reset link. A cookie keeps it, not the link: anyone can have a link mailed to
/// any account, and must not choose where it leads.
/// </summary>
internal static class ResetDestination
{
    private const string Name = "videoplatform-after-reset";
    private const string Path = "/web/links/reset";

    /// <summary>Encoded, an address of this length still fits a cookie's 4,096 bytes.</summary>
    private const int MaxLength = 1000;

    /// <summary>As long as a mailed link is valid.</summary>
    private static readonly TimeSpan _kept = TimeSpan.FromHours(1);

    /// <param name="next">Null forgets an earlier page.</param>
    public static void Keep(HttpContext context, string? next)
    {
        var kept = next is { Length: <= MaxLength } ? ActionResults.LocalOr(next, "") : "";
        context.Response.Cookies.Append(
            Name,
            kept,
            new()
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Lax,
                Secure = context.Request.IsHttps,
                Path = Path,
                MaxAge = kept.Length > 0 ? _kept : TimeSpan.Zero,
            }
        );
    }

    public static string? Read(HttpContext context) => context.Request.Cookies[Name];
}
