using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Videos;

/// <summary>Decides whether a viewer can watch a video.</summary>
internal sealed class WatchableVideos(VideoStore videos, PlaybackAccess access, ListTokens tokens)
{
    /// <returns>The video and the end of its addresses (empty, or <c>?token=...</c>), or null if the viewer cannot watch it.</returns>
    public async Task<(VideoDetails Video, string Query)?> FindAsync(
        string videoId,
        string? token,
        Caller? caller,
        HttpRequest request,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(videoId, "D", out var id) || await videos.FindAsync(id, ct) is not { } video)
        {
            return null;
        }

        if (!OwnerFields.NeedsToken(video.Fields.Visibility))
        {
            return (video, "");
        }

        var media = await videos.MediaOfAsync(id, video.OwnerId, ct) with { IsInternal = video.Fields.Visibility == OwnerFields.Internal };
        var query =
            await access.FindAsync(media, token, request, ct) is { } grant ? grant.Query
            : media.IsInternal && caller is not null ? (await tokens.SignAsync(caller, [video], ct)).GetValueOrDefault(id)
            : null;
        return query is null ? null : (video, query);
    }
}
