using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Videos;

/// <summary>Finds a video for a public route, where its owner and admins are viewers like any other.</summary>
internal sealed class WatchableVideos(VideoStore videos, PlaybackAccess access, GrantedRoles roles, ListTokens tokens)
{
    /// <returns>
    /// The video, the end of its addresses (empty, or <c>?token=...</c>) and the caller's role, or null if the caller cannot watch it.
    /// </returns>
    public async Task<(VideoDetails Video, string Query, string? Role)?> FindAsync(
        string videoId,
        Caller? caller,
        HttpRequest request,
        CancellationToken ct
    )
    {
        return
            Guid.TryParseExact(videoId, "D", out var id)
            && await videos.FindAsync(id, ct) is { } video
            && await roles.ForVideoAsync(Caller.PrincipalOf(caller), video.Resource, ct) is var account
            && await access.WatchAsync(video.Resource, request, ct, account.AsStranger()) is { } viewer
            && (
                viewer.Grant?.Query
                ?? (
                    await tokens.SignAsync(account, [video], new Dictionary<Guid, GrantRole?> { [id] = account.Role }, ct)
                ).GetValueOrDefault(id, "")
            )
                is var query
            && (query.Length > 0 || !video.Fields.Visibility.NeedsToken()) // without an owner, no token can be signed
            ? (video, query, account.RoleFor(video.Resource))
            : null;
    }
}
