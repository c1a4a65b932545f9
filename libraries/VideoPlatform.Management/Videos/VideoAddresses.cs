using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>Where a video can be played.</summary>
/// <param name="Hls">The multivariant playlist.</param>
/// <param name="Watch">The video's page.</param>
/// <param name="Embed">The player alone, for an iframe.</param>
/// <param name="Dash">The DASH manifest, once the video is ready.</param>
/// <param name="Mp4">The download, once the video is ready and if its owner allows it.</param>
public sealed record PlaybackAddresses(string Hls, string Watch, string Embed, string? Dash = null, string? Mp4 = null);

/// <param name="Size">Bytes.</param>
/// <param name="Height">The picture's height in pixels; 0 if there is only sound.</param>
public sealed record DownloadBody(string Url, string ContentType, long Size, int Height)
{
    internal static DownloadBody Of(VideoFile file, HttpRequest request) =>
        new($"{VideoAddresses.OriginOf(request)}/api/v1/jobs/{file.JobId}/output", file.ContentType, file.Bytes, file.Height);
}

/// <summary>A video's addresses, at the origin that the request was sent to.</summary>
/// <param name="Poster">Null if there is none.</param>
/// <param name="Storyboard">Null if there is none.</param>
public sealed record VideoAddresses(PlaybackAddresses Playback, string? Poster, string? Storyboard)
{
    /// <param name="query">Appended to every address: empty, or <c>?token=...</c>.</param>
    public static VideoAddresses Of(VideoDetails video, HttpRequest request, string query = "")
    {
        var origin = OriginOf(request);
        var media = $"{origin}/stream/{video.Id}";
        return new(
            new(
                $"{media}/manifest{query}",
                $"{origin}/watch/{video.Id}{query}",
                $"{origin}/embed/{video.Id}{query}",
                video.Served is null ? null : $"{media}/manifest.mpd{query}",
                video is { Served: not null, Fields.AllowsDownload: true } ? $"{origin}/api/v1/videos/{video.Id}/download{query}" : null
            ),
            video is { Served.Poster: true } or { Served: not null, Poster: not null } ? $"{media}/poster{query}" : null,
            video.Served is { Storyboard: true } ? $"{media}/storyboard.vtt{query}" : null
        );
    }

    /// <summary>Returns the address of the playlist of a video that is not READY.</summary>
    /// <param name="query">As in <see cref="Of"/>.</param>
    public static string Early(Guid videoId, HttpRequest request, string query = "") =>
        $"{OriginOf(request)}/stream/{videoId}/manifest{query}{(query.Length == 0 ? '?' : '&')}early=1";

    /// <summary>Returns the address of the playlist that has the whole length of such a video.</summary>
    public static string Seekable(Guid videoId, HttpRequest request, string query) =>
        $"{OriginOf(request)}/stream/{videoId}/manifest{query}{(query.Length == 0 ? '?' : '&')}seekable=1";

    public static string OriginOf(HttpRequest request) => $"{request.Scheme}://{request.Host}";
}
