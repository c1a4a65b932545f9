using System.Globalization;
using System.Xml.Linq;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary><c>GET /oembed</c> (oembed.com): how another site embeds a watch page that its author has linked.</summary>
internal static class OEmbed
{
    private const int DefaultWidth = 640;

    public static async Task<IResult> AnswerAsync(
        HttpContext context,
        PlatformApi api,
        string url,
        string? format,
        int? maxwidth,
        int? maxheight
    )
    {
        if (
            !Uri.TryCreate(url, UriKind.Absolute, out var page)
            || page.Authority != context.Request.Host.Value
            || page.Segments is not ["/", "watch/", var id]
            || !Guid.TryParse(id, out var videoId)
            || await api.FindAsync<Video>($"/api/v1/public/videos/{videoId}") is not { Token: null } video // not a member's view
        )
        {
            return Results.NotFound();
        }

        var shape = video is { Width: > 0, Height: > 0 } ? video.Width.Value / (double)video.Height.Value : 16 / 9.0;
        var width = Math.Min(Math.Max(maxwidth ?? DefaultWidth, 1), (int)((maxheight ?? int.MaxValue) * shape));
        var height = (int)Math.Round(width / shape);
        Dictionary<string, object?> answer = new()
        {
            ["version"] = "1.0",
            ["type"] = "video",
            ["title"] = video.Name,
            ["provider_name"] = "VideoPlatform",
            ["provider_url"] = $"{context.Request.Scheme}://{context.Request.Host}/",
            ["width"] = width,
            ["height"] = height,
            ["thumbnail_url"] = video.Poster,
            ["html"] =
                $"<iframe src=\"{context.Request.Scheme}://{context.Request.Host}/embed/{videoId}\" width=\"{width}\" height=\"{height}\" "
                + "allow=\"autoplay; fullscreen; picture-in-picture\" style=\"border:0\"></iframe>",
        };
        context.Response.Headers.AccessControlAllowOrigin = "*";
        return format switch
        {
            null or "json" => Results.Json(answer),
            "xml" => Results.Text(
                new XElement(
                    "oembed",
                    answer
                        .Where(pair => pair.Value is not null)
                        .Select(pair => new XElement(pair.Key, Convert.ToString(pair.Value, CultureInfo.InvariantCulture)))
                ).ToString(),
                "text/xml"
            ),
            _ => Results.StatusCode(StatusCodes.Status501NotImplemented), // as oembed.com asks
        };
    }
}
