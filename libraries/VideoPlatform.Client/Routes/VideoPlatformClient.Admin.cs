namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public IAsyncEnumerable<Account> ListUsersAsync(string? q = null, CancellationToken ct = default) =>
        PagesAsync<Account>(WithQuery("/api/v1/users", new { q }), "users", ct);

    /// <summary>Lists the accounts whose address another account has in another spelling.</summary>
    public IAsyncEnumerable<Account> ListDuplicateUsersAsync(CancellationToken ct = default) =>
        PagesAsync<Account>("/api/v1/users?duplicates=true", "users", ct);

    public Task<Account> GetUserAsync(Guid userId, CancellationToken ct = default) =>
        SendAsync<Account>(new(Get, $"/api/v1/users/{userId}"), ct);

    public Task<Account> UpdateUserAsync(
        Guid userId,
        string? role = null,
        string? tier = null,
        int? dailyQuota = null,
        bool? disabled = null,
        CancellationToken ct = default
    ) =>
        SendAsync<Account>(
            new(
                Patch,
                $"/api/v1/users/{userId}",
                new
                {
                    role,
                    tier,
                    dailyQuota,
                    disabled,
                }
            ),
            ct
        );

    public Task DeleteUserAsync(Guid userId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/users/{userId}"), ct);

    public Task<CreatedLink> CreateResetLinkAsync(Guid userId, CancellationToken ct = default) =>
        SendAsync<CreatedLink>(new(Post, $"/api/v1/users/{userId}/reset-link"), ct);

    public Task SetStorageQuotaAsync(Guid userId, long? bytes, CancellationToken ct = default) =>
        RunAsync(new(Put, $"/api/v1/users/{userId}/storage-quota", new Dictionary<string, long?> { ["bytes"] = bytes }), ct);

    public Task SetDefaultStorageQuotaAsync(long bytes, CancellationToken ct = default) =>
        RunAsync(new(Put, "/api/v1/usage/default-quota", new { bytes }), ct);

    public Task<TransferInfo> TransferVideosAsync(Guid userId, string to, CancellationToken ct = default) =>
        SendAsync<TransferInfo>(new(Post, $"/api/v1/users/{userId}/transfer", new { to }), ct);

    public Task<CreatedLink> InviteAsync(string email, string? role = null, int? expiresIn = null, CancellationToken ct = default) =>
        SendAsync<CreatedLink>(
            new(
                Post,
                "/api/v1/invitations",
                new
                {
                    email,
                    role,
                    expiresIn,
                }
            ),
            ct
        );

    /// <summary>Invites up to 200 addresses.</summary>
    public Task<IReadOnlyList<InvitationOutcome>> InviteManyAsync(
        IReadOnlyList<string> emails,
        string? role = null,
        CancellationToken ct = default
    ) => ListAsync<InvitationOutcome>(new(Post, "/api/v1/invitations/batch", new { emails, role }), "results", ct);

    public IAsyncEnumerable<InvitationInfo> ListInvitationsAsync(CancellationToken ct = default) =>
        PagesAsync<InvitationInfo>("/api/v1/invitations", "invitations", ct);

    public Task RevokeInvitationAsync(Guid invitationId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/invitations/{invitationId}"), ct);

    public IAsyncEnumerable<ReportInfo> ListReportsAsync(CancellationToken ct = default) =>
        PagesAsync<ReportInfo>("/api/v1/reports", "reports", ct);

    public Task DismissReportAsync(Guid reportId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/reports/{reportId}"), ct);

    public Task TakeDownVideoAsync(Guid videoId, string reason, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/videos/{videoId}/takedown", new { reason }), ct);

    public Task<TakedownInfo> GetTakedownAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<TakedownInfo>(new(Get, $"/api/v1/videos/{videoId}/takedown"), ct);

    public Task TakeDownStreamAsync(string streamId, string reason, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/streams/{Segment(streamId)}/takedown", new { reason }), ct);

    public IAsyncEnumerable<AuditEntryInfo> ListAuditAsync(
        string? actor = null,
        string? action = null,
        string? resource = null,
        DateTimeOffset? since = null,
        DateTimeOffset? until = null,
        CancellationToken ct = default
    ) =>
        PagesAsync<AuditEntryInfo>(
            WithQuery(
                "/api/v1/audit",
                new
                {
                    actor,
                    action,
                    resource,
                    since,
                    until,
                }
            ),
            "entries",
            ct
        );

    public Task<Metrics> GetMetricsAsync(CancellationToken ct = default) => SendAsync<Metrics>(new(Get, "/api/v1/metrics"), ct);

    public Task<SystemHealth> GetSystemHealthAsync(CancellationToken ct = default) =>
        SendAsync<SystemHealth>(new(Get, "/api/v1/system/health"), ct);

    public Task<SiteInfo> GetSiteAsync(CancellationToken ct = default) => SendAsync<SiteInfo>(new(Get, "/api/v1/site"), ct);

    public Task<SiteInfo> UpdateSiteAsync(SiteEdit edit, CancellationToken ct = default) =>
        SendAsync<SiteInfo>(new(Patch, "/api/v1/site", edit), ct);

    public Task<SetupInfo> GetSetupAsync(CancellationToken ct = default) => SendAsync<SetupInfo>(new(Get, "/api/v1/site/setup"), ct);

    public Task<SetupInfo> UpdateSetupAsync(SetupEdit edit, CancellationToken ct = default) =>
        SendAsync<SetupInfo>(new(Patch, "/api/v1/site/setup", edit), ct);

    public Task PutSiteLogoAsync(byte[] image, CancellationToken ct = default) =>
        RunAsync(new(Put, "/api/v1/site/logo", new ByteArrayContent(image)), ct);

    public Task DownloadSiteLogoAsync(Stream to, CancellationToken ct = default) => DownloadWholeAsync("/api/v1/site/logo", to, ct);

    public Task DeleteSiteLogoAsync(CancellationToken ct = default) => RunAsync(new(Delete, "/api/v1/site/logo"), ct);

    public Task<TestMailInfo> TestMailAsync(string to, CancellationToken ct = default) =>
        SendAsync<TestMailInfo>(new(Post, "/api/v1/system/test-mail", new { to }), ct);

    public Task<IReadOnlyList<Worker>> ListWorkersAsync(CancellationToken ct = default) =>
        ListAsync<Worker>(new(Get, "/api/v1/workers/health"), "workers", ct);
}
