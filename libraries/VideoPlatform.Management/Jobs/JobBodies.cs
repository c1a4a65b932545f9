using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Jobs;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Jobs;

/// <summary>Settings of a transcode (Transcoding API). All fields are optional.</summary>
/// <param name="Resolution">2160p to 240p, never above the source. Default: the source's.</param>
/// <param name="OutputFormat">mp4 (default), webm, mkv or hls.</param>
/// <param name="Codec">ffmpeg's name of the video encoder. Default: the format's first that is available.</param>
/// <param name="Bitrate">Average video bit rate in bit/s, or a string such as 800k or 2M. Default: constant quality.</param>
/// <param name="Preset">ultrafast to veryslow.</param>
/// <param name="Priority">0 to 10; 10 runs first. Default: 5.</param>
/// <param name="DependsOn">Jobs that must complete first.</param>
/// <param name="DependsOnCamelCase">Alternative spelling of depends_on, used only if that is absent.</param>
public sealed record TranscodeRequest(
    [property: Field(FieldSyntax.Keyword)] string? Resolution,
    [property: Field(FieldSyntax.Keyword)] string? OutputFormat,
    [property: Field(FieldSyntax.Keyword)] string? Codec,
    [property: Field(FieldSyntax.BitRate)] long? Bitrate,
    [property: Field(FieldSyntax.Keyword)] string? Preset,
    int? Priority,
    IReadOnlyList<string?>? DependsOn,
    [property: JsonPropertyName("dependsOn")] IReadOnlyList<string?>? DependsOnCamelCase
);

public sealed record ConfigBody(string? Resolution, string OutputFormat, string Codec, long? Bitrate, string? Preset);

/// <param name="Category">media, storage, resources, timeout, crash, cancelled or unknown.</param>
public sealed record JobErrorBody(string Category, string Reason);

/// <param name="Url">Download address; supports Range.</param>
/// <param name="Duration">Seconds.</param>
public sealed record OutputBody(
    string Url,
    string ContentType,
    long Size,
    string Sha256,
    double Duration,
    int Width,
    int Height,
    string? VideoCodec,
    string? AudioCodec
);

/// <summary>A unit of work that one worker does.</summary>
/// <param name="Kind">plan, audio, chunk or finalize.</param>
/// <param name="Status">waiting (for other tasks), runnable, leased (a worker runs it), done or failed.</param>
/// <param name="Progress">Percent.</param>
/// <param name="Attempt">The current or next run, from 1.</param>
/// <param name="Error">Why its last run failed.</param>
public sealed record TaskBody(
    string Kind,
    string Status,
    double Progress,
    int Attempt,
    string? WorkerId,
    string? Error,
    DateTimeOffset? StartedAt,
    DateTimeOffset? FinishedAt
)
{
    public static TaskBody Of(TaskDetails task) =>
        new(
            TaskLifecycle.NameOf(task.Kind),
            TaskLifecycle.Table.NameOf(task.State),
            Math.Round(task.Progress * 100, 1),
            task.Attempt,
            task.WorkerId,
            task.FailureReason,
            task.StartedAt,
            task.FinishedAt
        );
}

/// <summary>A job as the Transcoding API shows it.</summary>
/// <param name="Kind">ingest (after the upload), transcode (on request), distribute (chunk store), edge, subtitles, transcribe,
/// describe, optimize or repair (both in idle time). Later versions can add kinds.</param>
/// <param name="Status">pending, queued, processing, paused, completed, failed or cancelled.</param>
/// <param name="Progress">Percent.</param>
/// <param name="WorkerId">A worker that runs one of the job's tasks now.</param>
/// <param name="Attempts">The highest number of attempts among the job's tasks.</param>
public sealed record JobBody(
    Guid Id,
    Guid VideoId,
    string Kind,
    string Status,
    int Priority,
    double Progress,
    ConfigBody? Config,
    string? WorkerId,
    int Attempts,
    IReadOnlyList<Guid> DependsOn,
    JobErrorBody? Error,
    OutputBody? Output,
    DateTimeOffset CreatedAt,
    DateTimeOffset? StartedAt,
    DateTimeOffset? FinishedAt
)
{
    /// <summary>In the order of their work. Absent in lists.</summary>
    public IReadOnlyList<TaskBody>? Tasks { get; init; }

    public static JobBody Of(JobDetails job) =>
        new(
            job.Id,
            job.VideoId,
            job.Kind.Name,
            JobLifecycle.Table.NameOf(job.State),
            job.Priority,
            Math.Round(job.Progress * 100, 1),
            ConfigOf(job),
            job.WorkerId,
            job.Attempts,
            job.DependsOn,
            job is { FailureCategory: { } category, FailureReason: { } reason } ? new(category, reason) : null,
            OutputOf(job) is { Files: [var file, ..] files } made
                ? new(
                    $"/api/v1/jobs/{job.Id}/output",
                    file.ContentType,
                    files.Sum(each => each.Bytes),
                    file.Sha256,
                    Math.Round(made.DurationSeconds, 3),
                    made.Width,
                    made.Height,
                    made.VideoCodec,
                    made.AudioCodec
                )
                : null,
            job.CreatedAt,
            job.StartedAt,
            job.FinishedAt
        );

    internal static JobOutput? OutputOf(JobDetails job) =>
        job.Output is { } json ? JsonSerializer.Deserialize(json, JobJson.Default.JobOutput) : null;

    private static ConfigBody? ConfigOf(JobDetails job) =>
        job.Config is { } json
        && JsonSerializer.Deserialize(json, JobJson.Default.TranscodeConfig) is var (resolution, format, codec, bitrate, preset)
            ? new(resolution, format, codec, bitrate, preset)
            : null;
}

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record JobsBody(IReadOnlyList<JobBody> Jobs, string? Next);

public sealed record MessageBody(string Message);

/// <summary>A job with a permanently failed task.</summary>
/// <param name="Attempts">Attempts of that task.</param>
/// <param name="StderrTail">The end of ffmpeg's error output, or the exception. Absent in lists.</param>
public sealed record DeadLetterBody(
    Guid Id,
    Guid JobId,
    Guid VideoId,
    string Category,
    string Reason,
    int Attempts,
    DateTimeOffset FailedAt,
    string? StderrTail
)
{
    public static DeadLetterBody Of(DeadLetter letter, bool whole) =>
        new(
            letter.Id,
            letter.JobId,
            letter.VideoId,
            letter.Category,
            letter.Reason,
            letter.Attempts,
            letter.FailedAt,
            whole ? letter.Detail ?? "" : null
        );
}

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record DeadLettersBody(IReadOnlyList<DeadLetterBody> Entries, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(TranscodeRequest))]
[JsonSerializable(typeof(JobBody))]
[JsonSerializable(typeof(JobsBody))]
[JsonSerializable(typeof(MessageBody))]
[JsonSerializable(typeof(DeadLetterBody))]
[JsonSerializable(typeof(DeadLettersBody))]
internal sealed partial class JobBodyJson : JsonSerializerContext;
