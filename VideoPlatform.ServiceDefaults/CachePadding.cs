using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// Lengthens the head of a large answer, so that its body begins at a page of the gateway's cache file. nginx stores its own data, the key,
/// the head and the body in one file, and sends a body that begins within a page a sixth slower (ADR 30). The gateway removes the padding.
/// </summary>
public static class CachePadding
{
    /// <summary>The request header in which the gateway names its key. Without it, nothing is padded.</summary>
    public const string KeyHeader = "X-Cache-Key";

    public const string Header = "X-Padding";

    public const int PageBytes = 4096;

    /// <summary>
    /// What nginx writes before the head, besides the key: <c>ngx_http_file_cache_header_t</c> on 64 bits, and the rest of the key's line.
    /// </summary>
    public const int NginxBytes = 336 + 7;

    /// <summary>For smaller bodies, reading the padding would cost more than it saves.</summary>
    private const int MinBodyBytes = 128 << 10;

    private const string StatusLine = "HTTP/1.1 200 OK\r\n";
    private const string LineEnd = "\r\n";

    /// <summary>Must precede all middleware that adds headers when a response starts: those callbacks run in reverse order.</summary>
    public static IApplicationBuilder UseCachePadding(this IApplicationBuilder app) =>
        app.Use(
            static (context, next) =>
            {
                if (context.Request.Headers.ContainsKey(KeyHeader) && HttpMethods.IsGet(context.Request.Method))
                {
                    context.Response.OnStarting(PadAsync, context);
                }

                return next(context);
            }
        );

    private static Task PadAsync(object state)
    {
        var context = (HttpContext)state;
        if (context.Response is { StatusCode: StatusCodes.Status200OK, ContentLength: >= MinBodyBytes, Headers: var headers })
        {
            headers.Date = $"{TimeProvider.System.GetUtcNow():r}"; // otherwise Kestrel adds it later
            var head = headers.Sum(header => header.Value.Sum(value => LineBytes(header.Key, value))) + LineBytes(Header, "");
            var before = NginxBytes + context.Request.Headers[KeyHeader].ToString().Length + StatusLine.Length + head + LineEnd.Length;
            headers[Header] = new string('-', PageBytes - (before % PageBytes));
        }

        return Task.CompletedTask;
    }

    private static int LineBytes(string name, string? value) => $"{name}: {value}{LineEnd}".Length;
}
