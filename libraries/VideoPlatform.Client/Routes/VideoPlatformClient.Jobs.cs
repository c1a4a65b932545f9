namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<Job> TranscodeAsync(Guid videoId, TranscodeOrder order, string? idempotencyKey = null, CancellationToken ct = default) =>
        SendAsync<Job>(
            new(Post, $"/api/v1/videos/{videoId}/transcode", order) { IdempotencyKey = idempotencyKey ?? $"{Guid.NewGuid()}" },
            ct
        );

    public IAsyncEnumerable<Job> ListJobsAsync(string? status = null, Guid? videoId = null, CancellationToken ct = default) =>
        PagesAsync<Job>(WithQuery(videoId is null ? "/api/v1/jobs" : $"/api/v1/jobs?videoId={videoId}", new { status }), "jobs", ct);

    public Task<Job> GetJobAsync(Guid jobId, CancellationToken ct = default) => SendAsync<Job>(new(Get, $"/api/v1/jobs/{jobId}"), ct);

    public Task CancelJobAsync(Guid jobId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/jobs/{jobId}/cancel") { IsRepeatable = true }, ct);

    public Task PauseJobAsync(Guid jobId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/jobs/{jobId}/pause") { IsRepeatable = true }, ct);

    public Task ResumeJobAsync(Guid jobId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/jobs/{jobId}/resume") { IsRepeatable = true }, ct);

    public Task DeleteJobAsync(Guid jobId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/jobs/{jobId}"), ct);

    public IAsyncEnumerable<DeadLetterInfo> ListDeadLettersAsync(CancellationToken ct = default) =>
        PagesAsync<DeadLetterInfo>("/api/v1/dlq", "entries", ct);

    public Task<DeadLetterInfo> GetDeadLetterAsync(Guid entryId, CancellationToken ct = default) =>
        SendAsync<DeadLetterInfo>(new(Get, $"/api/v1/dlq/{entryId}"), ct);

    public Task RetryDeadLetterAsync(Guid entryId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/dlq/{entryId}/retry"), ct);

    public Task DeleteDeadLetterAsync(Guid entryId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/dlq/{entryId}"), ct);
}
