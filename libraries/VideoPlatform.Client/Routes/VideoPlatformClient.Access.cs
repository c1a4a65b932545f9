namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<AccessInfo> GetAccessAsync(ContentKind kind, string id, CancellationToken ct = default) =>
        SendAsync<AccessInfo>(new(Get, AccessPath(kind, id)), ct);

    /// <summary>Grants a role, or offers it by a link if no account has verified the address.</summary>
    /// <param name="to">An email address or a group's name.</param>
    /// <param name="role"><c>viewer</c> or <c>editor</c>.</param>
    public Task<GrantInfo> ShareAsync(ContentKind kind, string id, string to, string role, CancellationToken ct = default) =>
        SendAsync<GrantInfo>(new(Post, AccessPath(kind, id), new { to, role }), ct);

    public Task<GrantInfo> GrantAccessAsync(ContentKind kind, string id, Guid userOrGroupId, string role, CancellationToken ct = default) =>
        SendAsync<GrantInfo>(new(Put, $"{AccessPath(kind, id)}/{userOrGroupId}", new { role }), ct);

    /// <summary>Removes a grant, or withdraws the offer with this id.</summary>
    public Task RevokeAccessAsync(ContentKind kind, string id, Guid userOrGroupId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"{AccessPath(kind, id)}/{userOrGroupId}"), ct);

    private static string AccessPath(ContentKind kind, string id) => $"/api/v1/{kind.Name()}s/{Segment(id)}/access";
}
