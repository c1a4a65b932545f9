namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    /// <summary>Deletes an account, and keeps its videos, playlists and channels playing until an admin transfers them.</summary>
    public Task DeleteUserKeepingContentAsync(Guid userId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/users/{userId}?keep_content=true"), ct);

    /// <param name="owner">An account's id or email address. Only admins get another account's.</param>
    public IAsyncEnumerable<PlaylistInfo> ListPlaylistsOfAsync(string owner, CancellationToken ct = default) =>
        PagesAsync<PlaylistInfo>(WithQuery("/api/v1/playlists", new { owner }), "playlists", ct);

    /// <inheritdoc cref="ListPlaylistsOfAsync"/>
    public Task<IReadOnlyList<ChannelInfo>> ListChannelsOfAsync(string owner, CancellationToken ct = default) =>
        ListAsync<ChannelInfo>(new(Get, WithQuery("/api/v1/channels", new { owner })), "channels", ct);

    /// <inheritdoc cref="ListPlaylistsOfAsync"/>
    public IAsyncEnumerable<LtiUseInfo> ListLtiUsesOfAsync(string owner, CancellationToken ct = default) =>
        PagesAsync<LtiUseInfo>(WithQuery("/api/v1/lti/uses", new { owner }), "uses", ct);

    /// <param name="groupIds">Stand for their members, without managers.</param>
    public Task<SelectionInfo> PreviewAccountsAsync(
        IReadOnlyList<Guid> userIds,
        IReadOnlyList<Guid> groupIds,
        CancellationToken ct = default
    ) => SendAsync<SelectionInfo>(new(Post, "/api/v1/users/batch/preview", new { userIds, groupIds }), ct);

    /// <param name="action">viewer or user for that role; suspend, reinstate or delete.</param>
    public Task<SelectionOutcomeInfo> ChangeAccountsAsync(
        IReadOnlyList<Guid> userIds,
        string action,
        bool keepContent = false,
        CancellationToken ct = default
    ) =>
        SendAsync<SelectionOutcomeInfo>(
            new(
                Post,
                "/api/v1/users/batch",
                new
                {
                    userIds,
                    action,
                    keepContent,
                }
            ),
            ct
        );

    public Task<SelectionOutcomeInfo> DeleteGroupsAsync(IReadOnlyList<Guid> groupIds, CancellationToken ct = default) =>
        SendAsync<SelectionOutcomeInfo>(new(Post, "/api/v1/groups/batch", new { groupIds, action = "delete" }), ct);

    /// <summary>Writes what is stored about the caller as JSON.</summary>
    public Task DownloadOwnDataAsync(Stream to, CancellationToken ct = default) => DownloadWholeAsync("/api/v1/profile/data", to, ct);

    public Task DownloadUserDataAsync(Guid userId, Stream to, CancellationToken ct = default) =>
        DownloadWholeAsync($"/api/v1/users/{userId}/data", to, ct);

    /// <summary>Removes what identifies a deleted account.</summary>
    public Task<ErasureInfo> EraseUserAsync(Guid userId, CancellationToken ct = default) =>
        SendAsync<ErasureInfo>(new(Post, $"/api/v1/users/{userId}/erase"), ct);
}
