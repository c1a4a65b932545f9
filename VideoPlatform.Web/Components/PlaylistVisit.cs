using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Components;

/// <summary>A playlist with the addresses that keep a viewer in it: on the watch page, in an embed or behind a share link.</summary>
/// <param name="Page">The address of its overview.</param>
/// <param name="AddressOf">Returns the address that starts one of its videos.</param>
public sealed record PlaylistVisit(PlaylistInfo Playlist, string Page, Func<Video, string> AddressOf)
{
    /// <summary>Present if the playlist asks the viewer for completion.</summary>
    public CompletionNoticeInfo? Completion { get; init; }

    /// <summary>The videos with a tick. With a <see cref="Completion"/>, those that the teachers see as finished.</summary>
    public IReadOnlyList<Guid> Finished { get; init; } = [];

    /// <param name="progress">The viewer's, in this playlist.</param>
    public static PlaylistVisit OnSite(PlaylistInfo playlist, ProgressInfo? progress) =>
        new(playlist, $"/playlists/{playlist.Id}", video => $"/watch/{video.Id}?list={playlist.Id}&autoplay=1")
        {
            Completion = progress?.Completions is [var asked] ? asked : null,
            Finished = progress?.Completions is [var course]
                ? course.Finished
                : [.. (progress?.Videos ?? []).Where(video => video.IsFinished).Select(video => video.VideoId)],
        };

    /// <summary>For a page that chooses the video by <c>?v=</c>.</summary>
    public static PlaylistVisit At(PlaylistInfo playlist, string path, string fragment = "") =>
        new(playlist, path + fragment, video => $"{path}?v={video.Id}&autoplay=1{fragment}");

    public Video? First => Playlist.Videos.OrderBy(video => video.Source is null).FirstOrDefault();

    public Video? Find(string? id) => Guid.TryParse(id, out var wanted) ? Playlist.Videos.FirstOrDefault(each => each.Id == wanted) : null;

    public NextVideo? After(Video video) => Playlist.After(video.Id) is { } next ? new(next.Name, AddressOf(next)) : null;
}

public sealed record NextVideo(string Title, string Address);
