using State = Lifecycle.Contracts.Videos.VideoState;
using Trigger = Lifecycle.Contracts.Videos.VideoTrigger;

namespace Lifecycle.Contracts.Videos;

/// <summary>
/// The states of a video. Clients see only UPLOADED, PROCESSING, READY and FAILED; in the other states, the API returns 404.
/// </summary>
public enum VideoState
{
    /// <summary>Upload.Api is receiving the bytes. Upload cleanup aborts the upload if its lease expires.</summary>
    Uploading,

    /// <summary>All bytes have arrived, and the object is being completed in the store. Recovery completes it after a crash.</summary>
    Completing,

    /// <summary>Upload cleanup is removing an abandoned upload. It deletes the row last.</summary>
    Aborting,

    /// <summary>The source is durable, and its job waits for a worker. Workers poll, so no message is needed.</summary>
    Uploaded,

    /// <summary>Tasks are running. Task recovery re-queues tasks with expired leases, so processing always continues.</summary>
    Processing,

    /// <summary>Every output is verified, and the video can be streamed. Only deletion leaves this state.</summary>
    Ready,

    /// <summary>Processing failed permanently; category and reason say why. A retry or deletion leaves this state.</summary>
    Failed,

    /// <summary>Clients no longer see the video. It can be restored for a while. Then object cleanup removes its objects.</summary>
    Deleted,
}

public enum VideoTrigger
{
    UploadBegun,
    BytesSent,
    ObjectVerified,
    ObjectMissing,
    UploadExpired,
    WorkClaimed,
    OutputsVerified,
    ProcessingFailed,
    Retried,
    Deleted,

    /// <summary>A video that was READY is restored.</summary>
    Restored,

    /// <summary>A video that was FAILED is restored.</summary>
    RestoredFailed,

    /// <summary>A video whose processing was cancelled by its deletion is restored.</summary>
    RestoredUnfinished,

    /// <summary>The upload was another video's new file, which that video has now. It never becomes a video itself.</summary>
    HandedOver,
}

/// <summary>Defines all allowed transitions of a video.</summary>
public static class VideoLifecycle
{
    public static StateTable<VideoState, VideoTrigger> Table { get; } =
        new(
            state => state.ToString().ToUpperInvariant(),
            [
                new(null, Trigger.UploadBegun, State.Uploading, "Upload.Api", "upload cleanup"),
                new(State.Uploading, Trigger.BytesSent, State.Completing, "Upload.Api, before it completes the object", "upload recovery"),
                new(
                    State.Uploading,
                    Trigger.UploadExpired,
                    State.Aborting,
                    "upload cleanup, or Upload.Api when the client disconnects",
                    "upload cleanup"
                ),
                new(State.Completing, Trigger.ObjectVerified, State.Uploaded, "Upload.Api or upload recovery", "upload recovery"),
                new(
                    State.Completing,
                    Trigger.ObjectMissing,
                    State.Uploading,
                    "upload recovery, when the store has neither object nor upload",
                    "upload cleanup"
                ),
                new(State.Uploaded, Trigger.WorkClaimed, State.Processing, "worker", "workers poll"),
                new(State.Processing, Trigger.OutputsVerified, State.Ready, "the transaction that ends the last task", "task recovery"),
                new(State.Uploaded, Trigger.ProcessingFailed, State.Failed, "worker, task recovery, API"),
                new(State.Processing, Trigger.ProcessingFailed, State.Failed, "worker, task recovery, API"),
                new(State.Failed, Trigger.Retried, State.Uploaded, "operator or API", "workers poll"),
                new(State.Uploaded, Trigger.Deleted, State.Deleted, "API", "object cleanup removes the objects"),
                new(State.Processing, Trigger.Deleted, State.Deleted, "API", "object cleanup removes the objects"),
                new(State.Ready, Trigger.Deleted, State.Deleted, "API", "object cleanup removes the objects"),
                new(State.Failed, Trigger.Deleted, State.Deleted, "API", "object cleanup removes the objects"),
                new(State.Deleted, Trigger.Restored, State.Ready, "API, if the video was READY"),
                new(State.Deleted, Trigger.RestoredFailed, State.Failed, "API, if the video was FAILED"),
                new(State.Deleted, Trigger.RestoredUnfinished, State.Uploaded, "API, with a new job", "workers poll"),
                new(State.Completing, Trigger.HandedOver, State.Deleted, "Upload.Api or upload recovery", "upload recovery"),
            ]
        );

    /// <summary>The names of the states that clients can see.</summary>
    public static string[] VisibleNames { get; } = ["UPLOADED", "PROCESSING", "READY", "FAILED"];

    /// <returns><see langword="false"/> for internal states, for which the API returns 404.</returns>
    public static bool IsVisible(VideoState state) => VisibleNames.Contains(Table.NameOf(state));

    /// <summary>The video's status in the Transcoding API and in its webhooks.</summary>
    /// <exception cref="InvalidOperationException">The state is internal.</exception>
    public static string StatusOf(VideoState state) =>
        state switch
        {
            VideoState.Uploaded => "pending",
            VideoState.Processing => "processing",
            VideoState.Ready => "ready",
            VideoState.Failed => "failed",
            VideoState.Deleted => "deleted",
            _ => throw new InvalidOperationException($"{state} is not for clients."),
        };

    /// <summary>Whether a status stream closes after this state.</summary>
    public static bool EndsStatusStream(VideoState state) => state is VideoState.Ready or VideoState.Failed or VideoState.Deleted;
}
