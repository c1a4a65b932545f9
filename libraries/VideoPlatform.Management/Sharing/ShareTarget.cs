using Lifecycle.Store.Live;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary>What a request names as the target of share links.</summary>
internal sealed record ShareTarget(string? PlaylistId, string? VideoId, string? ChannelId)
{
    public int Count => ((string?[])[PlaylistId, VideoId, ChannelId]).Count(id => id is not null);

    /// <returns>It, or why the caller may not share it.</returns>
    public async Task<(AccessResource? Target, ProblemResult? Refusal)> FindAsync(
        OwnPlaylists own,
        ChannelStore channels,
        CancellationToken ct
    )
    {
        if (PlaylistId is not null)
        {
            var found = await own.RequireAsync(PlaylistId, AccessAction.Manage, ct);
            return (found.Playlist?.Resource, found.Refusal);
        }

        if (ChannelId is not null)
        {
            var found = await channels.RequireAsync(ChannelId, own.Caller, AccessAction.Manage, ct);
            return (found.Channel?.Resource, found.Refusal);
        }

        var managed = await ManagedVideo.FindAsync(VideoId, own.Request.HttpContext);
        return managed.Refuse(AccessAction.Manage) is { } refusal ? (null, refusal)
            : managed.Video.OwnerId is null ? (null, Problems.UnknownVideo.ToResult())
            : (managed.Video.Resource, null);
    }
}
