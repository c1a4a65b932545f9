using Lifecycle.Store.Playback;
using Lifecycle.Store.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Playlists;

/// <summary>The playlists that a request's account can change, and the responses about them.</summary>
internal sealed record OwnPlaylists(Caller Caller, HttpRequest Request, PlaylistStore Store, GrantedRoles Roles, ListTokens Tokens)
{
    /// <returns>The playlist and the caller with its role, or why the caller may not do this with it.</returns>
    public async Task<(VideoPlaylist? Playlist, Principal Caller, ProblemResult? Refusal)> RequireAsync(
        string playlistId,
        AccessAction action,
        CancellationToken ct
    )
    {
        var caller = Caller.PrincipalOf(Caller);
        if (await FindAsync(playlistId, ct) is not { } playlist)
        {
            return (null, caller, Problems.UnknownPlaylist.ToResult());
        }

        caller = await Roles.ForPlaylistAsync(caller, playlist.Resource, ct);
        var refusal = caller.Refuse(action, playlist.Resource, Problems.UnknownPlaylist);
        return (refusal is null ? playlist : null, caller, refusal);
    }

    public async Task<IResult> ShowAsync(string playlistId, int status, CancellationToken ct)
    {
        var (playlist, caller, refusal) = await RequireAsync(playlistId, AccessAction.Edit, ct);
        if (playlist is null)
        {
            return refusal!;
        }

        var videos = await Store.VideosAsync(playlist, ct);
        var queries = await Tokens.SignAsync(caller, videos, ct);
        var callerOf = await Roles.ForVideosAsync(caller, videos.Select(video => video.Resource), ct);
        var bodies =
            from video in videos
            let viewer = callerOf(video.Resource)
            where viewer.May(AccessAction.Watch, video.Resource)
            select VideoBody.Of(video, Request, queries.GetValueOrDefault(video.Id, "")) with
            {
                Role = viewer.RoleFor(video.Resource),
            };
        Request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(
            PlaylistBody.Of(playlist, caller, Request, [.. bodies]),
            PlaylistJson.Default.PlaylistBody,
            statusCode: status
        );
    }

    /// <returns>The refusal, or <see langword="null"/> if the change was saved.</returns>
    public async Task<IResult?> ChangeAsync(string playlistId, Func<VideoPlaylist, VideoPlaylist> change, CancellationToken ct)
    {
        var (playlist, caller, refusal) = await RequireAsync(playlistId, AccessAction.Edit, ct);
        return playlist is null ? refusal : RefusalOf(await Store.ChangeAsync(playlist.Id, caller, change, ct));
    }

    /// <summary>A video's owner can also take it back after having ceased to be an editor.</summary>
    public async Task<IResult?> RemoveAsync(string playlistId, Guid videoId, CancellationToken ct)
    {
        return
            await FindAsync(playlistId, ct) is { } playlist
            && playlist.VideoIds.Contains(videoId)
            && (await ManagedVideo.FindAsync($"{videoId}", Request.HttpContext)).Refuse(AccessAction.Manage) is null
            ? RefusalOf(await Store.ChangeAsync(playlist.Id, Caller.PrincipalOf(Caller), Without, ct))
            : await ChangeAsync(playlistId, Without, ct);

        VideoPlaylist Without(VideoPlaylist old) => old with { VideoIds = [.. old.VideoIds.Except([videoId])] };
    }

    public static IResult? RefusalOf(PlaylistOutcome outcome) =>
        outcome switch
        {
            PlaylistOutcome.Saved => null,
            PlaylistOutcome.ForeignVideo => Problems.InvalidField.ToResult(
                "video_ids must name existing videos of the playlist's owner. Editors add their own."
            ),
            PlaylistOutcome.OwnerOnly => Problems.Forbidden.ToResult(EditorAccess.OwnerOnly),
            PlaylistOutcome.TooManyVideos => Problems.InvalidField.ToResult(
                $"A playlist has at most {VideoPlaylist.MaxVideos} videos, including deleted ones that can be restored."
            ),
            PlaylistOutcome.TooManyPlaylists => Problems.TooManyPlaylists.ToResult(),
            _ => Problems.UnknownPlaylist.ToResult(),
        };

    private async Task<VideoPlaylist?> FindAsync(string playlistId, CancellationToken ct) =>
        Guid.TryParseExact(playlistId, "D", out var id) ? await Store.FindAsync(id, ct) : null;
}
