using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Components;

/// <summary>A playlist with the addresses that keep a viewer in it: on the watch page, in an embed or behind a share link.</summary>
/// <param name="Page">The address of its overview.</param>
/// <param name="AddressOf">Returns the address that starts one of its videos.</param>
public sealed record PlaylistVisit(PlaylistInfo Playlist, string Page, Func<Video, string> AddressOf)
{
    public static PlaylistVisit OnSite(PlaylistInfo playlist) =>
        new(playlist, $"/playlists/{playlist.Id}", video => $"/watch/{video.Id}?list={playlist.Id}&autoplay=1");

    /// <summary>For a page that chooses the video by <c>?v=</c>.</summary>
    public static PlaylistVisit At(PlaylistInfo playlist, string path, string fragment = "") =>
        new(playlist, path + fragment, video => $"{path}?v={video.Id}&autoplay=1{fragment}");

    public Video? First => Playlist.Videos.OrderBy(video => video.Source is null).FirstOrDefault();

    public Video? Find(string? id) => Guid.TryParse(id, out var wanted) ? Playlist.Videos.FirstOrDefault(each => each.Id == wanted) : null;

    public NextVideo? After(Video video) => Playlist.After(video.Id) is { } next ? new(next.Name, AddressOf(next)) : null;
}

public sealed record NextVideo(string Title, string Address);
