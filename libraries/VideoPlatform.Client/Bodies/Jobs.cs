namespace VideoPlatform.Client;

public sealed record Job(
    Guid Id,
    Guid VideoId,
    string Kind,
    string Status,
    int Priority,
    double Progress,
    JobConfig? Config,
    int? Attempts,
    JobError? Error,
    JobOutputInfo? Output,
    DateTimeOffset CreatedAt,
    DateTimeOffset? StartedAt,
    DateTimeOffset? FinishedAt
)
{
    /// <summary>Null in lists.</summary>
    public IReadOnlyList<JobTask>? Tasks { get; init; }

    [JsonIgnore]
    public bool IsOpen => Status is "pending" or "queued" or "processing" or "paused";
}

/// <param name="Kind">plan, audio, chunk or finalize.</param>
/// <param name="Status">waiting, runnable, leased, done or failed.</param>
/// <param name="Progress">Percent.</param>
/// <param name="Error">Why its last run failed.</param>
public sealed record JobTask(string Kind, string Status, double Progress, int Attempt, string? WorkerId, string? Error);

public sealed record JobConfig(string? Resolution, string? OutputFormat, string? Codec, long? Bitrate, string? Preset);

public sealed record JobError(string Category, string Reason);

public sealed record JobOutputInfo(string Url, string? ContentType, long? Size);

public sealed record JobPage(IReadOnlyList<Job> Jobs, string? Next);

public sealed record DeadLetterInfo(
    Guid Id,
    Guid JobId,
    Guid VideoId,
    string Category,
    string Reason,
    int Attempts,
    DateTimeOffset FailedAt,
    string? StderrTail
);

public sealed record DeadLetterPage(IReadOnlyList<DeadLetterInfo> Entries, string? Next);

/// <param name="Bitrate">Bits per second.</param>
public sealed record TranscodeOrder(
    string Resolution,
    string OutputFormat = "mp4",
    string? Codec = null,
    long? Bitrate = null,
    string? Preset = null,
    int? Priority = null,
    IReadOnlyList<Guid>? DependsOn = null
);
