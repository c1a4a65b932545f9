namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<PlaylistInfo> CreatePlaylistAsync(PlaylistEdit playlist, CancellationToken ct = default) =>
        SendAsync<PlaylistInfo>(new(Post, "/api/v1/playlists", playlist), ct);

    public IAsyncEnumerable<PlaylistInfo> ListPlaylistsAsync(CancellationToken ct = default) =>
        PagesAsync<PlaylistInfo>("/api/v1/playlists", "playlists", ct);

    /// <summary>Lists the account's playlists, and those of which it is an editor.</summary>
    public IAsyncEnumerable<PlaylistInfo> ListEditablePlaylistsAsync(CancellationToken ct = default) =>
        PagesAsync<PlaylistInfo>("/api/v1/playlists?scope=editable", "playlists", ct);

    public Task<PlaylistInfo> GetPlaylistAsync(Guid playlistId, CancellationToken ct = default) =>
        SendAsync<PlaylistInfo>(new(Get, $"/api/v1/playlists/{playlistId}"), ct);

    public Task<PlaylistInfo> UpdatePlaylistAsync(Guid playlistId, PlaylistEdit edit, CancellationToken ct = default) =>
        SendAsync<PlaylistInfo>(new(Patch, $"/api/v1/playlists/{playlistId}", edit), ct);

    public Task DeletePlaylistAsync(Guid playlistId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/playlists/{playlistId}"), ct);

    public Task<PlaylistInfo> AddToPlaylistAsync(
        Guid playlistId,
        IReadOnlyList<Guid> videoIds,
        int? position = null,
        CancellationToken ct = default
    ) => SendAsync<PlaylistInfo>(new(Post, $"/api/v1/playlists/{playlistId}/videos", new { videoIds, position }), ct);

    public Task RemoveFromPlaylistAsync(Guid playlistId, Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/playlists/{playlistId}/videos/{videoId}"), ct);

    public Task<PlaylistInfo> GetPublicPlaylistAsync(Guid playlistId, CancellationToken ct = default) =>
        SendAsync<PlaylistInfo>(new(Get, $"/api/v1/public/playlists/{playlistId}"), ct);

    public Task<AuthorListing> GetAuthorAsync(Guid userId, string? after = null, CancellationToken ct = default) =>
        SendAsync<AuthorListing>(new(Get, WithQuery($"/api/v1/public/authors/{userId}", new { after })), ct);

    public Task<ShareLinkInfo> CreateShareLinkAsync(
        Guid? playlistId = null,
        Guid? videoId = null,
        string? name = null,
        string? password = null,
        int? expiresIn = null,
        CancellationToken ct = default
    ) =>
        SendAsync<ShareLinkInfo>(
            new(
                Post,
                "/api/v1/share-links",
                new
                {
                    playlistId,
                    videoId,
                    name,
                    password,
                    expiresIn,
                }
            ),
            ct
        );

    public Task<IReadOnlyList<ShareLinkInfo>> ListShareLinksAsync(
        Guid? playlistId = null,
        Guid? videoId = null,
        CancellationToken ct = default
    ) => ListAsync<ShareLinkInfo>(new(Get, WithQuery("/api/v1/share-links", new { playlistId, videoId })), "share_links", ct);

    /// <param name="expiresIn">Seconds. The default is half a year.</param>
    public Task<ShareLinkInfo> CreateChannelShareLinkAsync(
        string channelId,
        string? name = null,
        string? password = null,
        int? expiresIn = null,
        CancellationToken ct = default
    ) =>
        SendAsync<ShareLinkInfo>(
            new(
                Post,
                "/api/v1/share-links",
                new
                {
                    channelId,
                    name,
                    password,
                    expiresIn,
                }
            ),
            ct
        );

    public Task<IReadOnlyList<ShareLinkInfo>> ListChannelShareLinksAsync(string channelId, CancellationToken ct = default) =>
        ListAsync<ShareLinkInfo>(new(Get, WithQuery("/api/v1/share-links", new { channelId })), "share_links", ct);

    public Task RevokeShareLinkAsync(Guid shareLinkId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/share-links/{shareLinkId}"), ct);
}
