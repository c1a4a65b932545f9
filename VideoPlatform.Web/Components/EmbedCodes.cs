using System.Net;

namespace VideoPlatform.Web.Components;

internal static class EmbedCodes
{
    public const string Prefix = "/embed";

    private const int DefaultSide = 640;

    /// <summary>Returns a frame that has a name for screen readers, and shrinks with its container.</summary>
    public static string For(string url, string title, (int Width, int Height) size) =>
        $"""<iframe src="{WebUtility.HtmlEncode(url)}" width="{size.Width}" height="{size.Height}" """
        + $"""title="{WebUtility.HtmlEncode(title)}" allow="autoplay; fullscreen; picture-in-picture" """
        + $"""style="border:0;max-width:100%;height:auto;aspect-ratio:{size.Width}/{size.Height}"></iframe>""";

    /// <summary>Returns the largest frame of the video's shape within these bounds. Without a video, the shape is 16:9.</summary>
    public static (int Width, int Height) SizeOf(Video? video, int maxWidth = DefaultSide, int maxHeight = DefaultSide)
    {
        var shape = video is { Width: > 0, Height: > 0 } ? video.Width.Value / (double)video.Height.Value : 16 / 9.0;
        var width = Math.Max(1, Math.Min(maxWidth, (int)(maxHeight * shape)));
        return (width, Math.Max(1, (int)Math.Round(width / shape)));
    }

    /// <returns>The path of the page that shows what an embed shows, or <see langword="null"/> if this is no embed's path.</returns>
    public static string? PageOf(string path) =>
        path.Split('/') switch
        {
            ["", "embed", "shared"] => "/shared",
            ["", "embed", "playlists", var id] => $"/playlists/{Uri.EscapeDataString(id)}",
            ["", "embed", var id] => $"/{(Guid.TryParse(id, out _) ? "watch" : "live")}/{Uri.EscapeDataString(id)}",
            _ => null,
        };
}
