using Lifecycle.Store.Live;
using Lifecycle.Store.Playback;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Progress;
using VideoPlatform.Management.Sharing;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Lti;

/// <summary>Reads the video, playlist or channel that a link names.</summary>
internal sealed class LinkedContent(
    VideoStore videos,
    PlaylistStore playlists,
    ChannelStore channels,
    GrantedRoles roles,
    ListTokens tokens,
    PlaybackSigner signer,
    TimeProvider time
)
{
    public async Task<Found?> FindAsync(LtiTarget target, CancellationToken ct) =>
        target switch
        {
            { VideoId: { } id } when await videos.FindAsync(id, ct) is { } video => new(target, video.Title, video.Resource, [video]),
            { PlaylistId: { } id } when await playlists.FindAsync(id, ct) is { } list => new(
                target,
                list.Title,
                list.Resource,
                await channels.PublishedAsync(await playlists.VideosAsync(list, ct), ct)
            ),
            { ChannelId: { } id } when await channels.FindAsync(id, ct) is { } channel => new(
                target,
                channel.Settings.Title,
                channel.Resource,
                await channels.RecordingsAsync(channel, ct)
            ),
            _ => null,
        };

    /// <summary>Lists what a grade counts: what the link shows, and a deleted video for as long as it can be restored.</summary>
    public async Task<List<ShownFile>> CountedAsync(LtiTarget target, CancellationToken ct)
    {
        var all = target.PlaylistId is { } id
            ? await channels.PublishedAsync(await playlists.VideosWithRestorableAsync(id, ct), ct)
            : (await FindAsync(target, ct))?.Videos ?? [];
        return
        [
            .. all.Where(video => video.Served is not null || video.State is not (VideoState.Failed or VideoState.Deleted))
                .Select(ShownFile.Of),
        ];
    }

    /// <returns>The content with the viewer's own playback tokens, which end with the course's grant. Null without one.</returns>
    public async Task<SharedBody?> OpenAsync(Found content, Principal viewer, HttpRequest request, CancellationToken ct)
    {
        var (target, title, resource, all) = content;
        var granted = await (
            target.VideoId is not null ? roles.ForVideoAsync(viewer, resource, ct)
            : target.PlaylistId is not null ? roles.ForPlaylistAsync(viewer, resource, ct)
            : roles.ForChannelAsync(viewer, resource, ct)
        );
        if (tokens.ClaimsOf(granted, resource) is not { } claims)
        {
            return null;
        }

        var queries = await tokens.SignAsync(viewer, all, ct);
        var listed = PublicPlaylistRoutes.Watchable(all, queries, request);
        return new(
            target.PlaylistId is { } playlist ? new(playlist, title, "", null, listed) : null,
            target.VideoId is { } video ? PublicVideoBody.Of(VideoBody.Of(all[0], request, queries.GetValueOrDefault(video, ""))) : null,
            target.ChannelId is { } id ? new(id, title, await signer.SignAsync(resource.OwnerId!.Value, claims, ct), listed) : null,
            time.GetUtcNow() + ListTokens.Life
        );
    }

    public sealed record Found(LtiTarget Target, string Title, AccessResource Resource, IReadOnlyList<VideoDetails> Videos);
}
