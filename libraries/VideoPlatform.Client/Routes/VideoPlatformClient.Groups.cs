namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<GroupInfo> CreateGroupAsync(string name, CancellationToken ct = default) =>
        SendAsync<GroupInfo>(new(Post, "/api/v1/groups", new { name }), ct);

    /// <summary>Gets a page of the caller's groups, or of all for an admin.</summary>
    public Task<GroupList> ListGroupsAsync(
        string? search = null,
        string? after = null,
        int? limit = null,
        CancellationToken ct = default
    ) =>
        SendAsync<GroupList>(
            new(
                Get,
                WithQuery(
                    "/api/v1/groups",
                    new
                    {
                        q = search,
                        after,
                        limit,
                    }
                )
            ),
            ct
        );

    public IAsyncEnumerable<GroupInfo> ListAllGroupsAsync(string? search = null, CancellationToken ct = default) =>
        PagesAsync<GroupInfo>(WithQuery("/api/v1/groups", new { q = search }), "groups", ct);

    public Task<GroupInfo> GetGroupAsync(Guid groupId, CancellationToken ct = default) =>
        SendAsync<GroupInfo>(new(Get, $"/api/v1/groups/{groupId}"), ct);

    public Task<GroupInfo> RenameGroupAsync(Guid groupId, string name, CancellationToken ct = default) =>
        SendAsync<GroupInfo>(new(Patch, $"/api/v1/groups/{groupId}", new { name }), ct);

    public Task DeleteGroupAsync(Guid groupId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/groups/{groupId}"), ct);

    public IAsyncEnumerable<GroupMemberInfo> ListGroupMembersAsync(Guid groupId, string? search = null, CancellationToken ct = default) =>
        PagesAsync<GroupMemberInfo>(WithQuery($"/api/v1/groups/{groupId}/members", new { q = search }), "members", ct);

    /// <param name="list">Addresses as text, or a CSV file.</param>
    /// <param name="column">The heading or the number of the column to read, if several have addresses.</param>
    public Task<IReadOnlyList<MemberLine>> AddGroupMembersAsync(
        Guid groupId,
        byte[] list,
        string? role = null,
        string? column = null,
        CancellationToken ct = default
    ) => ImportGroupMembersAsync(groupId, list, new() { Role = role, Column = column }, ct);

    /// <summary>Adds or invites the people of a class list.</summary>
    /// <param name="list">Addresses as text, a CSV file or an .xlsx file.</param>
    public Task<IReadOnlyList<MemberLine>> ImportGroupMembersAsync(
        Guid groupId,
        byte[] list,
        MemberListOptions options,
        CancellationToken ct = default
    ) => ListAsync<MemberLine>(new(Post, WithQuery($"/api/v1/groups/{groupId}/members", options), new ByteArrayContent(list)), "lines", ct);

    /// <summary>Shows whom <see cref="ImportGroupMembersAsync"/> would add, and changes nothing.</summary>
    public Task<MemberListPreview> PreviewGroupMembersAsync(
        Guid groupId,
        byte[] list,
        MemberListOptions options,
        CancellationToken ct = default
    ) =>
        SendAsync<MemberListPreview>(
            new(Post, WithQuery($"/api/v1/groups/{groupId}/members/preview", options), new ByteArrayContent(list)),
            ct
        );

    public Task SetGroupMemberAsync(Guid groupId, Guid userId, string role = "member", CancellationToken ct = default) =>
        RunAsync(new(Put, $"/api/v1/groups/{groupId}/members/{userId}", new { role }), ct);

    public Task RemoveGroupMemberAsync(Guid groupId, Guid userId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/groups/{groupId}/members/{userId}"), ct);

    public IAsyncEnumerable<OfferInfo> ListGroupOffersAsync(Guid groupId, CancellationToken ct = default) =>
        PagesAsync<OfferInfo>($"/api/v1/groups/{groupId}/offers", "offers", ct);

    public Task WithdrawGroupOfferAsync(Guid groupId, Guid offerId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/groups/{groupId}/offers/{offerId}"), ct);

    /// <param name="token">What follows <c>#</c> in the link.</param>
    public Task<Offered> InspectOfferAsync(string token, CancellationToken ct = default) =>
        SendAsync<Offered>(new(Post, "/api/v1/auth/offer", new { token }), ct);

    /// <param name="token">What follows <c>#</c> in the link.</param>
    public Task<Offered> AcceptOfferAsync(string token, CancellationToken ct = default) =>
        SendAsync<Offered>(new(Post, "/api/v1/auth/offer/accept", new { token }), ct);
}
