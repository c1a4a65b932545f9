namespace VideoPlatform.Client;

/// <summary>What a video has from the moment at which it can be seen.</summary>
/// <param name="Filename">By default the file's own. An import takes it from its server.</param>
public sealed record NewVideo(
    string? Title = null,
    string? Description = null,
    IReadOnlyList<string>? Tags = null,
    string? Visibility = null,
    string? Filename = null
);

/// <param name="Status">active while parts are accepted.</param>
/// <param name="Parts">Null in lists.</param>
public sealed record UploadInfo(
    Guid Id,
    string? Filename,
    long TotalSize,
    int PartSize,
    int TotalParts,
    string Status,
    DateTimeOffset ExpiresAt,
    long UploadedBytes,
    Guid? VideoId,
    IReadOnlyList<UploadPartInfo>? Parts
);

public sealed record UploadPartInfo(int PartNumber, long Size);

public sealed record UploadTokenInfo(Guid Id, long MaxBytes, string? Title, DateTimeOffset ExpiresAt);

/// <param name="Bytes">Includes what an earlier attempt has transferred.</param>
public sealed record TransferProgress(long Bytes, long TotalBytes);

/// <summary>A recording whose client disappeared, and of which the server has made a video.</summary>
public sealed record InterruptedRecording(Guid VideoId, string Title, DateTimeOffset EndedAt);

public sealed record InterruptedRecordingList(IReadOnlyList<InterruptedRecording> Recordings);
