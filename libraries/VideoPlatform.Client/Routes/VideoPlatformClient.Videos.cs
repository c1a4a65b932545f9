namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public IAsyncEnumerable<Video> ListVideosAsync(VideoCriteria? criteria = null, CancellationToken ct = default) =>
        PagesAsync<Video>(WithQuery("/api/v1/videos", criteria), "videos", ct);

    public Task<Video> GetVideoAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<Video>(new(Get, $"/api/v1/videos/{videoId}"), ct);

    public Task<Video> UpdateVideoAsync(Guid videoId, VideoEdit edit, CancellationToken ct = default) =>
        SendAsync<Video>(new(Patch, $"/api/v1/videos/{videoId}", edit), ct);

    /// <summary>It can be restored for a day.</summary>
    public Task DeleteVideoAsync(Guid videoId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/videos/{videoId}"), ct);

    public Task<Video> RestoreVideoAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<Video>(new(Post, $"/api/v1/videos/{videoId}/restore"), ct);

    /// <summary>Changes up to 100 videos, or applies the action delete or restore.</summary>
    public Task<IReadOnlyList<BatchOutcome>> ChangeVideosAsync(
        IReadOnlyList<Guid> ids,
        VideoEdit? set = null,
        string? action = null,
        CancellationToken ct = default
    ) =>
        ListAsync<BatchOutcome>(
            new(
                Post,
                "/api/v1/videos/batch",
                new
                {
                    ids,
                    set,
                    action,
                }
            ),
            "results",
            ct
        );

    public Task<IReadOnlyList<VideoTransition>> GetVideoHistoryAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<VideoTransition>(new(Get, $"/api/v1/videos/{videoId}/history"), "transitions", ct);

    public Task<ConformanceInfo> GetConformanceAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<ConformanceInfo>(new(Get, $"/api/v1/videos/{videoId}/conformance"), ct);

    public Task<AnalyticsInfo> GetAnalyticsAsync(
        Guid videoId,
        DateOnly? from = null,
        DateOnly? to = null,
        CancellationToken ct = default
    ) => SendAsync<AnalyticsInfo>(new(Get, WithQuery($"/api/v1/videos/{videoId}/analytics", new { from, to })), ct);

    public Task<IssuedPlaybackToken> CreatePlaybackTokenAsync(
        Guid videoId,
        PlaybackLimits? limits = null,
        CancellationToken ct = default
    ) =>
        SendAsync<IssuedPlaybackToken>(new(Post, $"/api/v1/videos/{videoId}/playback-tokens", limits ?? new()) { IsRepeatable = true }, ct);

    public Task<Video> CopyToEdgeAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<Video>(new(Put, $"/api/v1/videos/{videoId}/edge"), ct);

    public Task RemoveFromEdgeAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/edge"), ct);

    public IAsyncEnumerable<Video> ListPublicVideosAsync(string? q = null, string? tag = null, CancellationToken ct = default) =>
        PagesAsync<Video>(WithQuery("/api/v1/public/videos", new { q, tag }), "videos", ct);

    public Task<Video> GetPublicVideoAsync(Guid videoId, string? token = null, CancellationToken ct = default) =>
        SendAsync<Video>(new(Get, WithQuery($"/api/v1/public/videos/{videoId}", new { token })), ct);

    public Task ReportVideoAsync(Guid videoId, string reason, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/videos/{videoId}/reports", new { reason }), ct);

    /// <summary>Lists the caller's newest videos whose file has this name and size.</summary>
    public Task<IReadOnlyList<Video>> FindDuplicatesAsync(string filename, long size, CancellationToken ct = default) =>
        ListAsync<Video>(new(Get, WithQuery("/api/v1/videos/duplicates", new { filename, size })), "videos", ct);

    /// <summary>Lets the members of a private recording's channel and playlists watch it.</summary>
    public Task PublishRecordingAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/videos/{videoId}/publish"), ct);
}
