namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<IReadOnlyList<CaptionInfo>> ListCaptionsAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<CaptionInfo>(new(Get, $"/api/v1/videos/{videoId}/captions"), "captions", ct);

    /// <summary>Adds or replaces a track, from SRT, WebVTT or ASS.</summary>
    public Task PutCaptionsAsync(Guid videoId, string language, byte[] file, string? label = null, CancellationToken ct = default) =>
        RunAsync(
            new(Put, WithQuery($"/api/v1/videos/{videoId}/captions/{Segment(language)}", new { label }), new ByteArrayContent(file)),
            ct
        );

    public Task DeleteCaptionsAsync(Guid videoId, string language, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/captions/{Segment(language)}"), ct);

    public Task<Job> TranscribeAsync(Guid videoId, string language, CancellationToken ct = default) =>
        SendAsync<Job>(new(Post, $"/api/v1/videos/{videoId}/captions/{Segment(language)}/transcribe"), ct);

    public Task<ChapterList> GetChaptersAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<ChapterList>(new(Get, $"/api/v1/videos/{videoId}/chapters"), ct);

    public Task<ChapterList> SetChaptersAsync(Guid videoId, IReadOnlyList<ChapterInfo> chapters, CancellationToken ct = default) =>
        SendAsync<ChapterList>(new(Put, $"/api/v1/videos/{videoId}/chapters", new { chapters }), ct);

    public Task ResetChaptersAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/chapters"), ct);

    public Task<Video> PutPosterAsync(Guid videoId, byte[] image, CancellationToken ct = default) =>
        SendAsync<Video>(new(Put, $"/api/v1/videos/{videoId}/poster", new ByteArrayContent(image)), ct);

    public Task<Video> ChoosePosterAsync(Guid videoId, double seconds, CancellationToken ct = default) =>
        SendAsync<Video>(new(Post, $"/api/v1/videos/{videoId}/poster", new { time = seconds }) { IsRepeatable = true }, ct);

    public Task ResetPosterAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/poster"), ct);

    /// <summary>Starts a new version. Times are seconds of the untrimmed file.</summary>
    public Task<IReadOnlyList<VersionInfo>> TrimAsync(Guid videoId, double? start, double? end, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Put, $"/api/v1/videos/{videoId}/trim", new { start, end }), "versions", ct);

    public Task UndoTrimAsync(Guid videoId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/videos/{videoId}/trim"), ct);

    public Task<IReadOnlyList<VersionInfo>> ListVersionsAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Get, $"/api/v1/videos/{videoId}/versions"), "versions", ct);

    public Task DeleteVersionAsync(Guid videoId, int version, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/versions/{version}"), ct);

    public Task<IReadOnlyList<VersionInfo>> RestoreVersionAsync(Guid videoId, int version, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Post, $"/api/v1/videos/{videoId}/versions/{version}/restore"), "versions", ct);

    public Task<OptimizationInfo> GetOptimizationAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<OptimizationInfo>(new(Get, $"/api/v1/videos/{videoId}/optimization"), ct);

    public Task<OptimizationInfo> OptimizeAsync(Guid videoId, bool? normalizeLoudness = null, CancellationToken ct = default) =>
        SendAsync<OptimizationInfo>(new(Post, $"/api/v1/videos/{videoId}/optimization", new { normalizeLoudness }), ct);
}
