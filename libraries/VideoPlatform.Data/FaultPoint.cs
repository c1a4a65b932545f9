namespace VideoPlatform.Data;

/// <summary>
/// The points at which tests interrupt a process. A test arms a point by creating a file with its name in the folder
/// <c>FaultPoints:Directory</c>. The first process that reaches the point claims the file and runs its action.
/// </summary>
public enum FaultPoint
{
    UploadMidBody,
    UploadBeforeCompleteObject,
    UploadAfterCompleteObject,

    /// <summary>A session's part is stored but not recorded in the database.</summary>
    SessionPartStored,

    /// <summary>A tus upload's tail is stored but not recorded in the database.</summary>
    TusTailStored,

    /// <summary>All partial uploads are copied, but the final one is not committed.</summary>
    TusConcatenated,
    OutboxAfterPublish,
    TaskPlan,
    TaskChunk,
    TaskAudio,

    /// <summary>Players can load segments of an audio task that is still running.</summary>
    TaskPublished,
    TaskFinalize,
    TaskBeforeCommit,
    TaskAfterCommit,
    WebhookBeforeSend,
    WebhookAfterSend,

    /// <summary>A chunk's acceptors are fixed, but none has been asked.</summary>
    ChunkGroupFixed,

    /// <summary>A majority has accepted, but the result is not recorded.</summary>
    ChunkChosen,

    /// <summary>The result is recorded, but the writer has no answer.</summary>
    ChunkRecorded,

    /// <summary>A chunk's new copies are stored, but its placement is still the old one.</summary>
    ChunkCopied,

    /// <summary>The objects of a set of live segments are stored but not listed.</summary>
    LiveBeforeCommit,

    /// <summary>A set of live segments is listed.</summary>
    LiveAfterCommit,

    /// <summary>A broadcast's source is stored but not yet a video.</summary>
    LiveRecordingStored,

    /// <summary>POST /streams: everything is written but not committed.</summary>
    StreamRequestBeforeCommit,

    /// <summary>POST /streams: the stream is committed, but the client has no answer.</summary>
    StreamRequestAfterCommit,

    /// <summary>As above, for PUT /streams.</summary>
    StreamUpdateBeforeCommit,

    StreamUpdateAfterCommit,

    /// <summary>A workflow step has done its work but not committed it. Armed with the state's name as a suffix.</summary>
    StreamStepBeforeCommit,

    /// <summary>The workflow is in its next state, where no step has begun.</summary>
    StreamStepAfterCommit,

    /// <summary>Some of an edge copy's objects are placed.</summary>
    EdgeObjectPlaced,

    /// <summary>A video that the chunk store has deleted is deleted here, but the chunk store does not know it yet.</summary>
    DeletionTaken,
}
