namespace VideoPlatform.Web.Api;

/// <summary>
/// The sign-in: a cookie with the token of the API's login. Scripts cannot read it, and other sites cannot use it to post forms. The API
/// decides at every request whether the token is still valid.
/// </summary>
internal static class SessionCookie
{
    private const string Name = "videoplatform-session";

    private static readonly TimeSpan _kept = TimeSpan.FromDays(30);

    public static string? Read(HttpContext context) =>
        (context.Items[Name] as string ?? context.Request.Cookies[Name]) is { Length: > 0 } token ? token : null;

    /// <summary>Whether this request has begun the session.</summary>
    public static bool IsNew(HttpContext context) => context.Items.ContainsKey(Name);

    public static void Write(HttpContext context, string token)
    {
        context.Items[Name] = token;
        context.Response.Cookies.Append(
            Name,
            token,
            new CookieOptions
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Lax,
                Secure = context.Request.IsHttps,
                MaxAge = _kept,
                IsEssential = true,
            }
        );
    }

    public static void Delete(HttpContext context) => context.Response.Cookies.Delete(Name);
}
