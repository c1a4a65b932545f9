using State = Lifecycle.Contracts.Tasks.TaskState;
using Trigger = Lifecycle.Contracts.Tasks.TaskTrigger;

namespace Lifecycle.Contracts.Tasks;

/// <summary>The states of a task. A task can be claimed when it is runnable and due, and its job is queued or processing.</summary>
public enum TaskState
{
    /// <summary>Waits for other tasks of its job. Fan-in makes it runnable, or task recovery if fan-in was missed.</summary>
    Waiting,

    /// <summary>Any worker can claim it from <c>run_after</c> on.</summary>
    Runnable,

    /// <summary>A worker holds its lease until <c>lease_until</c>. Task recovery re-queues it after that.</summary>
    Leased,

    /// <summary>Its output is committed. Final, unless the chunks of its job do not fit together, or the job is postponed.</summary>
    Done,

    /// <summary>
    /// Failed permanently or out of attempts: in the dead letter queue until a replay. Final if the job was cancelled or given up.
    /// </summary>
    Failed,
}

public enum TaskTrigger
{
    Created,
    CreatedWaiting,
    InputsDone,
    Claimed,
    Completed,
    Retried,
    Snoozed,
    Preempted,
    LeaseExpired,
    Exhausted,
    Cancelled,
    Replayed,
    ChunksDiffer,
    Postponed,
}

/// <summary>The kinds of tasks. Ordinals within a job follow the order plan, audio and chunks, finalize.</summary>
public enum TaskKind
{
    /// <summary>Probes the source and plans the ladder and the chunk boundaries.</summary>
    Plan,

    /// <summary>Encodes one chunk of the video in all renditions.</summary>
    Chunk,

    /// <summary>Encodes one part of all audio tracks. Long audio has several such tasks.</summary>
    Audio,

    /// <summary>
    /// Ends a job. For an upload, it joins and checks the other tasks' results and builds the catalogue. In a job without a plan, such as
    /// a transcription or an edge copy, it does the work itself.
    /// </summary>
    Finalize,
}

/// <summary>Defines all allowed transitions of a task.</summary>
public static class TaskLifecycle
{
    public static StateTable<TaskState, TaskTrigger> Table { get; } =
        new(
            state => state.ToString().ToLowerInvariant(),
            [
                new(null, Trigger.Created, State.Runnable, "the transaction that creates its job or ends the plan", "workers poll"),
                new(null, Trigger.CreatedWaiting, State.Waiting, "the transaction that ends the plan", "task recovery"),
                new(State.Waiting, Trigger.InputsDone, State.Runnable, "the transaction that ends its last input", "task recovery"),
                new(State.Runnable, Trigger.Claimed, State.Leased, "worker", "task recovery, when the lease runs out"),
                new(State.Leased, Trigger.Completed, State.Done, "worker"),
                new(State.Leased, Trigger.Retried, State.Runnable, "worker: an attempt is spent, run_after grows", "workers poll"),
                new(
                    State.Leased,
                    Trigger.Snoozed,
                    State.Runnable,
                    "worker: a store is unavailable or the disk is full; no attempt is spent for up to 2 h",
                    "workers poll"
                ),
                new(
                    State.Leased,
                    Trigger.Preempted,
                    State.Runnable,
                    "worker: paused, cancelled, shutting down, a live session takes the slot, or viewers are served; no attempt is spent",
                    "workers poll"
                ),
                new(State.Leased, Trigger.LeaseExpired, State.Runnable, "task recovery: an attempt is spent", "workers poll"),
                new(State.Leased, Trigger.Exhausted, State.Failed, "worker or task recovery"),
                new(State.Waiting, Trigger.Cancelled, State.Failed, "the transaction that cancels its job, or deletes its dead letter"),
                new(State.Runnable, Trigger.Cancelled, State.Failed, "the transaction that cancels its job, or deletes its dead letter"),
                new(State.Leased, Trigger.Cancelled, State.Failed, "worker or task recovery, when its job has been cancelled"),
                new(State.Failed, Trigger.Replayed, State.Runnable, "operator or API", "workers poll"),
                new(State.Leased, Trigger.ChunksDiffer, State.Waiting, "worker, in finalize, at most twice", "task recovery"),
                new(State.Done, Trigger.ChunksDiffer, State.Runnable, "the same transaction, for every chunk", "workers poll"),
                new(State.Done, Trigger.Postponed, State.Runnable, "a repair, for the plan of a paused or failed edit", "workers poll"),
            ]
        );

    /// <summary>Returns the name used in the database.</summary>
    public static string NameOf(TaskKind kind) => kind.ToString().ToLowerInvariant();

    public static TaskKind ParseKind(string name) => Enum.Parse<TaskKind>(name, ignoreCase: true);
}
