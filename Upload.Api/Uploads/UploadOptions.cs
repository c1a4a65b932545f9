using System.ComponentModel.DataAnnotations;
using Lifecycle.Store.Objects;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;

namespace Upload.Api.Uploads;

public sealed class UploadOptions
{
    public const string Section = "Uploads";

    /// <summary>The largest accepted file in bytes. A larger one gets 413.</summary>
    [Range(1, 5L << 40, ErrorMessage = "Uploads:MaxBytes must be between 1 and 5 TiB (5497558138880), S3's largest object.")]
    public long MaxBytes { get; set; } = 20L << 30;

    /// <summary>Storage budget in bytes for sources, job outputs and open uploads; beyond it uploads get 507. 0: no budget.</summary>
    [Range(0, long.MaxValue, ErrorMessage = "Uploads:BudgetBytes must not be negative; 0 switches the budget off.")]
    public long BudgetBytes { get; set; }

    /// <summary>
    /// Concurrent uploads on one replica; one client can have half of them. Each holds up to three parts in memory. Beyond it: 503 with
    /// Retry-After.
    /// </summary>
    [Range(1, 1024, ErrorMessage = "Uploads:MaxConcurrent must be between 1 and 1024.")]
    public int MaxConcurrent { get; set; } = 32;

    /// <summary>
    /// Concurrent session parts and tus PATCHes on one replica; one client can have half of them. Each buffers at most two parts, on disk
    /// if a part is larger than 8 MiB. Beyond it: 503 with Retry-After.
    /// </summary>
    [Range(1, 1024, ErrorMessage = "Uploads:MaxConcurrentParts must be between 1 and 1024.")]
    public int MaxConcurrentParts { get; set; } = 32;

    /// <summary>
    /// Minimum data rate of a request's body after 20 s of grace. A slower request is aborted, because it occupies a place.
    /// </summary>
    [Range(1, 1 << 30, ErrorMessage = "Uploads:MinBytesPerSecond must be between 1 and 1073741824.")]
    public double MinBytesPerSecond { get; set; } = 4096;

    /// <summary>
    /// How long a resumable upload can take, in hours; then it is removed. A finished one can be queried for as long again.
    /// </summary>
    [Range(0.001, 24 * 30, ErrorMessage = "Uploads:SessionHours must be between 0.001 and 720 (30 days).")]
    public double SessionHours { get; set; } = 24;

    /// <summary>How long a recording waits for its next PATCH, in minutes. Then the server makes a video of what it has.</summary>
    [Range(0.01, 24 * 60, ErrorMessage = "Uploads:RecordingIdleMinutes must be between 0.01 and 1440 (a day).")]
    public double RecordingIdleMinutes { get; set; } = 30;

    /// <summary>Unfinished uploads of one account; beyond it a new resumable upload gets 429.</summary>
    [Range(1, 1_000_000, ErrorMessage = "Uploads:MaxSessions must be between 1 and 1000000.")]
    public int MaxSessions { get; set; } = 1000;

    /// <summary>Unexpired upload tokens of one account; beyond it a new one gets 429.</summary>
    [Range(1, 1_000_000, ErrorMessage = "Uploads:MaxTokens must be between 1 and 1000000.")]
    public int MaxTokens { get; set; } = 10_000;

    /// <summary>
    /// How long the answer to an upload can wait for the file's duration, size and codec, in seconds; then it omits them. 0: no inspection.
    /// </summary>
    [Range(0, 60, ErrorMessage = "Uploads:LookSeconds must be between 0 and 60.")]
    public double LookSeconds { get; set; } = 2;

    public TimeSpan SessionLife => TimeSpan.FromHours(SessionHours);

    /// <summary>The largest file that a client can upload.</summary>
    /// <param name="token">The client's upload token, if any.</param>
    internal long MaxBytesOf(UploadToken? token) => Math.Min(MaxBytes, token?.MaxBytes ?? MaxBytes);

    /// <param name="token">The client's upload token, if any.</param>
    internal UploadLimits LimitsOf(UploadToken? token) =>
        new(MaxBytesOf(token), BudgetBytes, TimeSpan.FromMinutes(Math.Min(RecordingIdleMinutes, 60 * SessionHours)), SessionLife);

    internal static string SizeRule(long maxBytes) => $"The file can have at most {maxBytes} bytes.";

    /// <summary>
    /// The part size for a body of <paramref name="length"/> bytes: 8 MiB keeps memory use and the number of requests low. It is larger
    /// only if 10,000 parts would not suffice.
    /// </summary>
    public int PartBytes(long? length) => ObjectStore.PartBytesOf(Math.Min(length ?? MaxBytes, MaxBytes), 8 << 20);
}

/// <summary>The upload settings in the Transcoding API's section <c>transcoder</c>.</summary>
public sealed class PartOptions
{
    public const string Section = "transcoder";

    [Range(
        Limits.S3MinimumPartBytes,
        512 << 20,
        ErrorMessage = "transcoder:chunkSize must be between 5242880, S3's smallest part, and 536870912 (512 MiB)."
    )]
    public int ChunkSize { get; set; } = Limits.S3MinimumPartBytes;

    /// <summary>The ffprobe that inspects uploaded files: a name on the PATH, or a path.</summary>
    public string FfprobePath { get; set; } = "ffprobe";

    /// <summary>The ffmpeg that makes posters.</summary>
    public string FfmpegPath { get; set; } = "ffmpeg";

    internal FfmpegPrograms Programs => new(FfmpegPath, FfprobePath) { MemoryBytes = 2L << 30 };

    public int PartBytes(long total) => ObjectStore.PartBytesOf(total, ChunkSize);
}

/// <summary>Limits the concurrent uploads on this replica, and with them its memory.</summary>
public sealed class UploadConcurrencyLimit(IOptions<UploadOptions> options) : ConcurrencyLimit(options.Value.MaxConcurrent);

/// <summary>Limits the concurrent session parts and tus PATCHes on this replica.</summary>
public sealed class PartConcurrencyLimit(IOptions<UploadOptions> options) : ConcurrencyLimit(options.Value.MaxConcurrentParts);
