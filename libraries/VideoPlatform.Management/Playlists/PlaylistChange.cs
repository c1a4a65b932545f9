using Lifecycle.Store.Playlists;

namespace VideoPlatform.Management.Playlists;

internal sealed record PlaylistVideo(Guid Id, Guid? OwnerId, bool IsVisible);

/// <summary>Checks a playlist's change. Adding or removing a video changes its audience, so editors do that only with their own.</summary>
/// <param name="videos">Those of both lists that exist or can be restored. The others give up their places.</param>
internal sealed class PlaylistChange(VideoPlaylist old, VideoPlaylist next, Principal caller, Dictionary<Guid, PlaylistVideo> videos)
{
    private readonly bool _manages = caller.May(AccessAction.Manage, old.Resource);

    private IEnumerable<Guid> Added => next.VideoIds.Except(old.VideoIds);

    public PlaylistOutcome? Refusal() =>
        !_manages && (next.Visibility != old.Visibility || !old.VisibleIds.Except(next.VideoIds).All(IsOwn)) ? PlaylistOutcome.OwnerOnly
        : !Added.All(CanAdd) ? PlaylistOutcome.ForeignVideo
        : Order().Length > VideoPlaylist.MaxVideos ? PlaylistOutcome.TooManyVideos
        : null;

    /// <summary>An editor's list does not name the deleted videos of others, but they stay until they are restored.</summary>
    public Guid[] Order() => [.. next.VideoIds.Union(old.VideoIds.Where(id => !_manages && !IsOwn(id))).Where(videos.ContainsKey)];

    /// <summary>Returns the new videos that the playlist's owner does not own.</summary>
    public Guid[] Contributed() => [.. Added.Where(id => videos[id].OwnerId != old.OwnerId)];

    private bool IsOwn(Guid id) => videos.GetValueOrDefault(id)?.OwnerId == caller.UserId;

    private bool CanAdd(Guid id) =>
        videos.GetValueOrDefault(id) is { IsVisible: true } video
        && (video.OwnerId == old.OwnerId ? _manages : IsOwn(id) && caller.Role is GrantRole.Editor);
}
