namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    /// <param name="owner">For admins: an account's id or email address.</param>
    public IAsyncEnumerable<TrashEntryInfo> ListTrashAsync(string? owner = null, CancellationToken ct = default) =>
        PagesAsync<TrashEntryInfo>(WithQuery("/api/v1/trash", new { owner }), "entries", ct);

    public Task RestoreFromTrashAsync(string id, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/trash/{Segment(id)}/restore"), ct);

    public Task DeleteFromTrashAsync(string id, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/trash/{Segment(id)}"), ct);

    /// <param name="kind">video, playlist, channel, group or account.</param>
    /// <param name="ids">Up to 100.</param>
    public Task<DeletionPreviewInfo> PreviewDeletionAsync(string kind, IReadOnlyList<string> ids, CancellationToken ct = default) =>
        SendAsync<DeletionPreviewInfo>(new(Get, WithQuery("/api/v1/deletion-preview", new { kind, ids = string.Join(',', ids) })), ct);

    /// <summary>Starts the job. The video has <see cref="Video.IsArchived"/> once that has ended.</summary>
    public Task ArchiveVideoAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/videos/{videoId}/archive"), ct);

    public Task UnarchiveVideoAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/archive"), ct);

    /// <summary>Exempts a video from the retention rules.</summary>
    public Task KeepVideoAsync(Guid videoId, CancellationToken ct = default) => RunAsync(new(Put, $"/api/v1/videos/{videoId}/keep"), ct);

    public Task StopKeepingVideoAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/keep"), ct);

    public IAsyncEnumerable<RetentionWarningInfo> ListRetentionWarningsAsync(CancellationToken ct = default) =>
        PagesAsync<RetentionWarningInfo>("/api/v1/retention/warnings", "warnings", ct);

    public Task<RetentionRulesInfo> GetRetentionAsync(CancellationToken ct = default) =>
        SendAsync<RetentionRulesInfo>(new(Get, "/api/v1/retention"), ct);

    public Task<RetentionRulesInfo> UpdateRetentionAsync(RetentionEdit edit, CancellationToken ct = default) =>
        SendAsync<RetentionRulesInfo>(new(Patch, "/api/v1/retention", edit), ct);

    /// <summary>Null stands for the site's period, and 0 for never.</summary>
    public Task<RetentionPreviewInfo> PreviewRetentionAsync(
        int? archiveMonths = null,
        int? trashMonths = null,
        CancellationToken ct = default
    ) => SendAsync<RetentionPreviewInfo>(new(Get, WithQuery("/api/v1/retention/preview", new { archiveMonths, trashMonths })), ct);

    public IAsyncEnumerable<HoldInfo> ListHoldsAsync(CancellationToken ct = default) => PagesAsync<HoldInfo>("/api/v1/holds", "holds", ct);

    public Task<HoldInfo> GetHoldAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<HoldInfo>(new(Get, $"/api/v1/holds/{videoId}"), ct);

    public Task<HoldInfo> PlaceHoldAsync(Guid videoId, string reason, DateOnly reviewOn, CancellationToken ct = default) =>
        SendAsync<HoldInfo>(new(Put, $"/api/v1/holds/{videoId}", new { reason, reviewOn }), ct);

    public Task ReleaseHoldAsync(Guid videoId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/holds/{videoId}"), ct);

    /// <param name="number">Its place in <see cref="HoldInfo.Files"/>.</param>
    public Task DownloadHeldFileAsync(Guid videoId, int number, Stream to, CancellationToken ct = default) =>
        DownloadAsync($"/api/v1/holds/{videoId}/files/{number}", to, null, ct);
}
