using System.Text.RegularExpressions;
using Microsoft.Extensions.Options;
using VideoPlatform.Web.Components;
using VideoPlatform.Web.Lti;

namespace VideoPlatform.Web;

/// <summary>The Content-Security-Policy and the caching of pages.</summary>
internal static partial class PageHeaders
{
    // 'unsafe-inline' for styles: the player's controls (media-chrome) write style elements into their shadow trees.
    // blob: is how hls.js hands segments to the browser.
    private static string Policy(string self, string ancestors, string forms = "'self'") =>
        $"default-src {self}; script-src {self}; style-src {self} 'unsafe-inline'; img-src {self} data: blob:; media-src {self} blob:; "
        + $"connect-src {self} ws: wss:; worker-src {self} blob:; object-src 'none'; base-uri 'none'; form-action {forms}; "
        + $"frame-ancestors {ancestors}";

    public static void UsePageHeaders(this WebApplication app)
    {
        var embedders = app.Services.GetRequiredService<IOptions<WebOptions>>().Value.FrameAncestors;
        app.Use(
            (context, next) =>
            {
                var isEmbedded = context.Request.Path.StartsWithSegments(EmbedCodes.Prefix, StringComparison.Ordinal);
                var isLaunched = context.IsLaunched();
                var captures = Captures(context.Request.Path) ? "self" : "";
                context.Response.OnStarting(() =>
                {
                    var headers = context.Response.Headers;
                    // In a sandboxed frame, WebKit matches 'self' with nothing.
                    headers.ContentSecurityPolicy =
                        isEmbedded ? Policy($"'self' {context.Request.Scheme}://{context.Request.Host.ToUriComponent()}", embedders)
                        : isLaunched ? Policy("'self'", embedders, forms: "*") // deep linking posts to the learning platform
                        : Policy("'self'", "'self'");
                    headers["Permissions-Policy"] = $"camera=({captures}), microphone=({captures}), geolocation=()";
                    if (HashedName().IsMatch(context.Request.Path.Value!) && context.Response.StatusCode == StatusCodes.Status200OK)
                    {
                        headers.CacheControl = "public, max-age=31536000, immutable";
                    }
                    else if (headers.CacheControl.Count == 0)
                    {
                        headers.CacheControl = "no-store"; // a page shows what its visitor may see
                    }

                    return Task.CompletedTask;
                });
                return next(context);
            }
        );
    }

    /// <summary>Whether the page has "Go live" or the recorder.</summary>
    private static bool Captures(PathString path) =>
        path.Value?.Split('/') is ["", "live" or "channels", _, ..] or ["", "record"] or ["", "lti", "record"];

    /// <summary>Files whose name contains a hash of their content: <c>app.v6hiuj0qmm.css</c>, <c>part-TVY7EEZZ.js</c>.</summary>
    [GeneratedRegex("^/(?:assets/)?(?:[a-z]+[.][a-z0-9]{10}[.]|part-[A-Z0-9]{8}[.])", RegexOptions.None, 1000)]
    private static partial Regex HashedName();
}
