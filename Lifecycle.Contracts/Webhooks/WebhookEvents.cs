using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Live;
using Lifecycle.Contracts.Videos;

namespace Lifecycle.Contracts.Webhooks;

/// <summary>
/// The names of webhook events, as in their payloads (<c>job.started</c>). Subscriptions use an underscore instead (<c>job_started</c>).
/// </summary>
public static class WebhookEvents
{
    /// <summary>A job's first claim, and the first one after a replay. Not sent when a paused job resumes.</summary>
    public const string JobStarted = "job.started";

    public const string JobCompleted = "job.completed";

    /// <summary>The job failed permanently. Not sent when its owner cancels it.</summary>
    public const string JobFailed = "job.failed";

    /// <summary>Coalesced: at most one delivery per job and webhook is pending, with the latest progress.</summary>
    public const string JobProgress = "job.progress";

    /// <summary>The source is durable. Not sent again when a failed video is replayed.</summary>
    public const string VideoUploaded = "video.uploaded";

    public const string VideoReady = "video.ready";

    public const string VideoFailed = "video.failed";

    public const string VideoDeleted = "video.deleted";

    /// <summary>The owner changed the title, the visibility or another of the fields that describe the video.</summary>
    public const string VideoUpdated = "video.updated";

    /// <summary>The deletion was undone.</summary>
    public const string VideoRestored = "video.restored";

    public const string PlaylistCreated = "playlist.created";

    /// <summary>The owner changed a playlist's details, its videos or their order.</summary>
    public const string PlaylistUpdated = "playlist.updated";

    public const string PlaylistDeleted = "playlist.deleted";

    /// <summary>A resumable upload was not finished in time and was removed.</summary>
    public const string UploadExpired = "upload.expired";

    /// <summary>An import ended without a video. Not sent when its owner cancels it.</summary>
    public const string ImportFailed = "import.failed";

    /// <summary>The encoder is running, and viewers can be let in.</summary>
    public const string StreamReady = "stream.ready";

    public const string StreamCompleted = "stream.completed";

    /// <summary>The stream could not be provisioned, or was given up.</summary>
    public const string StreamFailed = "stream.failed";

    /// <summary>The input cannot be shown, or part of it is missing. The reason says what to do.</summary>
    public const string StreamInput = "stream.input";

    public const string QuotaExceeded = "quota.exceeded";

    /// <summary>Sent to the owner's other webhooks.</summary>
    public const string WebhookDisabled = "webhook.disabled";

    /// <summary>For operators: sent only to the webhooks of admins.</summary>
    public const string SystemAlert = "system.alert";

    /// <summary>Sent on request to one webhook, regardless of its subscriptions.</summary>
    public const string Test = "webhook.test";

    private static readonly string[] _subscribable =
    [
        JobStarted,
        JobCompleted,
        JobFailed,
        JobProgress,
        VideoUploaded,
        VideoReady,
        VideoFailed,
        VideoDeleted,
        VideoUpdated,
        VideoRestored,
        UploadExpired,
        ImportFailed,
        StreamReady,
        StreamCompleted,
        StreamFailed,
        StreamInput,
        QuotaExceeded,
        WebhookDisabled,
        SystemAlert,
        PlaylistCreated,
        PlaylistUpdated,
        PlaylistDeleted,
    ];

    /// <summary>The event names that a webhook's <c>events</c> can contain.</summary>
    public static IReadOnlyList<string> Keys { get; } = [.. _subscribable.Select(KeyOf)];

    /// <summary>Returns an event's name in a webhook's <c>events</c>.</summary>
    public static string KeyOf(string name) => name.Replace('.', '_');

    /// <returns>The event for a video's transition, or <see langword="null"/> if there is none.</returns>
    public static string? Of(VideoTrigger trigger) =>
        trigger switch
        {
            VideoTrigger.ObjectVerified => VideoUploaded,
            VideoTrigger.OutputsVerified => VideoReady,
            VideoTrigger.ProcessingFailed => VideoFailed,
            VideoTrigger.Deleted => VideoDeleted,
            VideoTrigger.Restored or VideoTrigger.RestoredFailed or VideoTrigger.RestoredUnfinished => VideoRestored,
            _ => null,
        };

    /// <returns>The event for a stream's new status, or <see langword="null"/> if there is none.</returns>
    public static string? Of(StreamStatus status) =>
        status switch
        {
            StreamStatus.Ready => StreamReady,
            StreamStatus.Complete => StreamCompleted,
            StreamStatus.Failed => StreamFailed,
            _ => null,
        };

    /// <returns>The event for a job's transition, or <see langword="null"/> if there is none.</returns>
    public static string? Of(JobTrigger trigger) =>
        trigger switch
        {
            JobTrigger.WorkClaimed => JobStarted,
            JobTrigger.LastTaskDone => JobCompleted,
            JobTrigger.TaskFailed => JobFailed,
            _ => null,
        };
}
