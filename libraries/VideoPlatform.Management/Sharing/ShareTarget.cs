using Lifecycle.Store.Live;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary>What a request names as the target of share links.</summary>
internal sealed record ShareTarget(string? PlaylistId, string? VideoId, string? ChannelId)
{
    public int Count => ((string?[])[PlaylistId, VideoId, ChannelId]).Count(id => id is not null);

    public Problem Unknown =>
        PlaylistId is not null ? Problems.UnknownPlaylist
        : VideoId is not null ? Problems.UnknownVideo
        : Problems.UnknownChannel;

    /// <returns><see langword="null"/> if it does not exist, or the caller may not share it.</returns>
    public async Task<(string Id, Guid OwnerId)?> FindAsync(
        OwnPlaylists own,
        VideoStore videos,
        ChannelStore channels,
        CancellationToken ct
    ) =>
        await own.FindAsync(PlaylistId ?? "", ct) is { } playlist ? ($"{playlist.Id}", playlist.OwnerId)
        : await VideoRoutes.FindAsync(VideoId ?? "", own.Caller, videos, ct) is { OwnerId: { } ownerId } video ? ($"{video.Id}", ownerId)
        : await channels.FindManagedAsync(ChannelId, Caller.PrincipalOf(own.Caller), ct) is { } channel ? (channel.Id, channel.OwnerId)
        : null;
}
