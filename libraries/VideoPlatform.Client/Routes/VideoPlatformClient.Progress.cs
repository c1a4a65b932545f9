namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    private const string ProgressPath = "/api/v1/progress";

    /// <summary>Reads the account's progress: of one video, of one playlist, or else the last 20.</summary>
    public Task<ProgressInfo> GetProgressAsync(Guid? videoId = null, Guid? playlistId = null, CancellationToken ct = default) =>
        SendAsync<ProgressInfo>(new(Get, WithQuery(ProgressPath, new { videoId, playlistId })), ct);

    public IAsyncEnumerable<VideoProgressInfo> ListProgressAsync(CancellationToken ct = default) =>
        PagesAsync<VideoProgressInfo>(ProgressPath, "videos", ct);

    /// <param name="position">Where the player is, in seconds.</param>
    public Task<PlayedInfo> RecordProgressAsync(
        Guid videoId,
        double position,
        PlayedReport report,
        Guid? playlistId = null,
        CancellationToken ct = default
    ) =>
        SendAsync<PlayedInfo>(
            new(
                Post,
                $"{ProgressPath}/{videoId}",
                new
                {
                    position,
                    report.Duration,
                    report.Played,
                    report.Age,
                    playlistId,
                }
            ),
            ct
        );

    /// <param name="isOn">False also deletes the account's progress.</param>
    public Task SwitchProgressAsync(bool isOn, CancellationToken ct = default) => RunAsync(new(Put, ProgressPath, new { isOn }), ct);

    public Task ClearProgressAsync(CancellationToken ct = default) => RunAsync(new(Delete, ProgressPath), ct);

    public Task ForgetProgressAsync(Guid videoId, CancellationToken ct = default) => RunAsync(new(Delete, $"{ProgressPath}/{videoId}"), ct);

    public Task AskForCompletionAsync(Guid playlistId, CancellationToken ct = default) => RunAsync(new(Put, CompletionOf(playlistId)), ct);

    /// <summary>Also deletes what was recorded.</summary>
    public Task StopCompletionAsync(Guid playlistId, CancellationToken ct = default) => RunAsync(new(Delete, CompletionOf(playlistId)), ct);

    /// <param name="after">The <c>Next</c> of the previous page, which has 100 learners.</param>
    public Task<CompletionInfo> GetCompletionAsync(Guid playlistId, string? after = null, CancellationToken ct = default) =>
        SendAsync<CompletionInfo>(new(Get, WithQuery(CompletionOf(playlistId), new { after, limit = 100 })), ct);

    /// <summary>Writes who has finished which video as CSV.</summary>
    public Task DownloadCompletionAsync(Guid playlistId, Stream to, CancellationToken ct = default) =>
        DownloadWholeAsync($"{CompletionOf(playlistId)}?format=csv", to, ct);

    /// <param name="requestId">Of the <see cref="CompletionNoticeInfo"/> that the viewer has seen.</param>
    public Task<PlayedInfo> RecordCompletionAsync(
        Guid playlistId,
        Guid videoId,
        Guid requestId,
        PlayedReport report,
        CancellationToken ct = default
    ) =>
        SendAsync<PlayedInfo>(
            new(
                Post,
                $"{CompletionOf(playlistId)}/{videoId}",
                new
                {
                    requestId,
                    report.Duration,
                    report.Played,
                    report.Age,
                }
            ),
            ct
        );

    private static string CompletionOf(Guid playlistId) => $"/api/v1/playlists/{playlistId}/completion";
}
