namespace VideoPlatform.Web.Sessions;

/// <summary>The way to the sign-in page, and back.</summary>
internal static class SignInLinks
{
    /// <param name="next">The page to open afterwards, or <see langword="null"/> for the account's start page.</param>
    public static string To(string? next) => next is null ? "/sign-in" : $"/sign-in?next={Uri.EscapeDataString(next)}";

    /// <returns>Where a refused request continues after the sign-in. A form cannot be sent again, so it leads to the front page.</returns>
    public static string NextOf(string method, PathString path, QueryString query)
    {
        // These have not opened the page, and would be used instead of the account.
        var kept = $"{query}".TrimStart('?').Split('&').Where(pair => pair.Split('=')[0] is not ("" or "token" or "entitlement"));
        return HttpMethods.IsGet(method) || HttpMethods.IsHead(method) ? $"{path}?{string.Join('&', kept)}".TrimEnd('?') : "/";
    }
}
