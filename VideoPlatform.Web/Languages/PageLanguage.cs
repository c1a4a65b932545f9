namespace VideoPlatform.Web.Languages;

/// <summary>The language of the current request: the visitor's choice, which a cookie keeps, or else the browser's.</summary>
internal static class PageLanguage
{
    private const string Cookie = "videoplatform-language";

    private static readonly AsyncLocal<Language> _current = new();

    public static Language Current => _current.Value ?? SiteLanguages.English;

    public static Language? Find(string? tag) => SiteLanguages.Find(tag) ?? PseudoLocale.Find(tag);

    public static Language? ChoiceOf(HttpContext context) => Find(context.Request.Cookies[Cookie]);

    /// <summary>Replaces the language for the rest of this request.</summary>
    public static void Use(Language? language) => _current.Value = language ?? Current;

    public static async Task ApplyAsync(HttpContext context, RequestDelegate next)
    {
        _current.Value = ChoiceOf(context) ?? SiteLanguages.AcceptedBy(context.Request) ?? SiteLanguages.English;
        context.Response.OnStarting(() =>
        {
            if (context.Response.ContentType?.Split(';')[0] is "text/html" or "application/json")
            {
                context.Response.Headers.Append("Vary", "Accept-Language, Cookie");
            }

            return Task.CompletedTask;
        });
        await next(context);
    }

    /// <param name="language">Null leaves the choice to the browser.</param>
    public static void Remember(HttpContext context, Language? language) =>
        context.Response.Cookies.Append(
            Cookie,
            language?.Tag ?? "",
            new()
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Lax,
                Secure = context.Request.IsHttps,
                MaxAge = TimeSpan.FromDays(language is null ? 0 : 365),
            }
        );
}
