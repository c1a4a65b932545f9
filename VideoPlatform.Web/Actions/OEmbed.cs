using System.Globalization;
using System.Xml.Linq;
using Lifecycle.Contracts.Live;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary><c>GET /oembed</c> (oembed.com): how another site embeds a video's or a broadcast's page.</summary>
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
            || page.Segments is not ["/", var kind, var id]
            || await FindAsync(api, kind, id) is not { } video
        )
        {
            return Results.NotFound();
        }

        var embedded = kind == "live/" ? id : $"{Guid.Parse(id)}";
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
                $"<iframe src=\"{context.Request.Scheme}://{context.Request.Host}/embed/{embedded}\" width=\"{width}\" height=\"{height}\" "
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

    private static async Task<Video?> FindAsync(PlatformApi api, string kind, string id) =>
        kind switch
        {
            "watch/" when Guid.TryParse(id, out var videoId) => await api.FindAsync<Video>($"/api/v1/public/videos/{videoId}")
                is { Token: null } video
                ? video
                : null, // not a member's view
            "live/" when ChannelIds.IsChannelOrStream(id) => await api.FindAsync<LiveStatus>($"/stream/{id}/status") is { } live
                ? new() { Title = live.Title }
                : null,
            _ => null,
        };
}
