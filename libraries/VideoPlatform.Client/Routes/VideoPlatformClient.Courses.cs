namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    /// <summary>Lists the playlists and channels that the account can find.</summary>
    /// <param name="scope">mine for what it owns or has a grant for, or others. Null for both.</param>
    public IAsyncEnumerable<CourseInfo> ListCoursesAsync(string? q = null, string? scope = null, CancellationToken ct = default) =>
        PagesAsync<CourseInfo>(WithQuery("/api/v1/courses", new { q, scope }), "courses", ct);

    public Task<PlaylistAnalyticsInfo> GetPlaylistAnalyticsAsync(
        Guid playlistId,
        DateOnly? from = null,
        DateOnly? to = null,
        CancellationToken ct = default
    ) => SendAsync<PlaylistAnalyticsInfo>(new(Get, WithQuery($"/api/v1/playlists/{playlistId}/analytics", new { from, to })), ct);
}
