namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public IAsyncEnumerable<UploadInfo> ListUploadsAsync(CancellationToken ct = default) =>
        PagesAsync<UploadInfo>("/api/v1/uploads", "uploads", ct);

    public Task<UploadInfo> GetUploadAsync(Guid uploadId, CancellationToken ct = default) =>
        SendAsync<UploadInfo>(new(Get, $"/api/v1/uploads/{uploadId}"), ct);

    public Task AbortUploadAsync(Guid uploadId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/uploads/{uploadId}"), ct);

    public async Task<IReadOnlyList<InterruptedRecording>> ListInterruptedRecordingsAsync(CancellationToken ct = default) =>
        (await SendAsync<InterruptedRecordingList>(new(Get, "/api/v1/interrupted-recordings"), ct)).Recordings;

    /// <summary>Empties that list. The videos stay.</summary>
    public Task DismissInterruptedRecordingsAsync(CancellationToken ct = default) =>
        RunAsync(new(Delete, "/api/v1/interrupted-recordings"), ct);

    /// <summary>Lets a browser upload one video, or a new file for an existing one.</summary>
    public Task<IssuedUploadToken> CreateUploadTokenAsync(
        long? maxBytes = null,
        int? expiresIn = null,
        NewVideo? details = null,
        Guid? replaces = null,
        CancellationToken ct = default
    ) =>
        SendAsync<IssuedUploadToken>(
            new(
                Post,
                "/api/v1/upload-tokens",
                new
                {
                    maxBytes,
                    expiresIn,
                    details?.Title,
                    details?.Description,
                    details?.Tags,
                    details?.Visibility,
                    replaces,
                }
            ),
            ct
        );

    public IAsyncEnumerable<UploadTokenInfo> ListUploadTokensAsync(CancellationToken ct = default) =>
        PagesAsync<UploadTokenInfo>("/api/v1/upload-tokens", "upload_tokens", ct);

    public Task RevokeUploadTokenAsync(Guid tokenId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/upload-tokens/{tokenId}"), ct);

    /// <summary>Has the platform fetch a file.</summary>
    public Task<ImportInfo> ImportAsync(Uri url, NewVideo? details = null, string? idempotencyKey = null, CancellationToken ct = default) =>
        SendAsync<ImportInfo>(
            new(
                Post,
                "/api/v1/imports",
                new
                {
                    url,
                    details?.Title,
                    details?.Description,
                    details?.Tags,
                    details?.Visibility,
                }
            )
            {
                IdempotencyKey = idempotencyKey ?? $"{Guid.NewGuid()}",
            },
            ct
        );

    public IAsyncEnumerable<ImportInfo> ListImportsAsync(CancellationToken ct = default) =>
        PagesAsync<ImportInfo>("/api/v1/imports", "imports", ct);

    public Task<ImportInfo> GetImportAsync(Guid importId, CancellationToken ct = default) =>
        SendAsync<ImportInfo>(new(Get, $"/api/v1/imports/{importId}"), ct);

    public Task CancelImportAsync(Guid importId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/imports/{importId}"), ct);
}
