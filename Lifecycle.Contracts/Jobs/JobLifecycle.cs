using Lifecycle.Contracts.Videos;
using State = Lifecycle.Contracts.Jobs.JobState;
using Trigger = Lifecycle.Contracts.Jobs.JobTrigger;

namespace Lifecycle.Contracts.Jobs;

/// <summary>The states of a job, named as in the Transcoding API.</summary>
public enum JobState
{
    /// <summary>Waits for the jobs that it depends on.</summary>
    Pending,

    /// <summary>Has tasks that workers can claim.</summary>
    Queued,

    /// <summary>At least one task has been claimed.</summary>
    Processing,

    /// <summary>Paused by its owner. Workers stop its running tasks and release them.</summary>
    Paused,

    /// <summary>Every task is done. Final.</summary>
    Completed,

    /// <summary>A task failed permanently and is in the dead letter queue. Only a replay leaves this state.</summary>
    Failed,

    /// <summary>Cancelled by its owner. Final.</summary>
    Cancelled,
}

public enum JobTrigger
{
    Created,
    CreatedWithDependencies,
    DependenciesMet,
    WorkClaimed,
    Paused,
    Resumed,
    LastTaskDone,
    TaskFailed,
    Cancelled,
    Replayed,
}

/// <summary>Defines all allowed transitions of a job, and their effect on the video of an ingest job.</summary>
public static class JobLifecycle
{
    public static StateTable<JobState, JobTrigger> Table { get; } =
        new(
            state => state.ToString().ToLowerInvariant(),
            [
                new(null, Trigger.Created, State.Queued, "the transaction that verifies the source", "workers poll"),
                new(null, Trigger.CreatedWithDependencies, State.Pending, "API", "task recovery"),
                new(
                    State.Pending,
                    Trigger.DependenciesMet,
                    State.Queued,
                    "worker, right after the last dependency has ended",
                    "task recovery"
                ),
                new(State.Queued, Trigger.WorkClaimed, State.Processing, "worker", "workers poll"),
                new(State.Queued, Trigger.Paused, State.Paused, "API"),
                new(State.Processing, Trigger.Paused, State.Paused, "API"),
                new(State.Paused, Trigger.Resumed, State.Queued, "API", "workers poll"),
                new(State.Processing, Trigger.LastTaskDone, State.Completed, "the transaction that ends the last task", "task recovery"),
                new(State.Pending, Trigger.TaskFailed, State.Failed, "task recovery, when a dependency has failed or was cancelled"),
                new(State.Queued, Trigger.TaskFailed, State.Failed, "task recovery"),
                new(State.Processing, Trigger.TaskFailed, State.Failed, "worker or task recovery"),
                new(
                    State.Paused,
                    Trigger.TaskFailed,
                    State.Failed,
                    "worker or task recovery, for a task that was running when the job was paused"
                ),
                new(State.Pending, Trigger.Cancelled, State.Cancelled, "API"),
                new(State.Queued, Trigger.Cancelled, State.Cancelled, "API"),
                new(State.Processing, Trigger.Cancelled, State.Cancelled, "API"),
                new(State.Paused, Trigger.Cancelled, State.Cancelled, "API"),
                new(State.Failed, Trigger.Replayed, State.Queued, "operator or API", "workers poll"),
            ]
        );

    /// <summary>The names of the states of unfinished jobs.</summary>
    public static string[] OpenNames { get; } = [.. Enum.GetValues<JobState>().Where(state => !IsOver(state)).Select(Table.NameOf)];

    /// <summary>The names of the states in which a job has ended without completing.</summary>
    public static string[] LostNames { get; } = [.. Enum.GetValues<JobState>().Where(IsLost).Select(Table.NameOf)];

    /// <summary>Whether the job has ended. Only a replay can leave such a state.</summary>
    public static bool IsOver(JobState state) => Table.AllowedIn(state).All(trigger => trigger == JobTrigger.Replayed);

    /// <summary>Whether the job has ended without completing.</summary>
    public static bool IsLost(JobState state) => IsOver(state) && state != JobState.Completed;

    /// <summary>Returns the effect of a job's transition on the video, for a video's own ingest job.</summary>
    /// <returns>The video's trigger, or <see langword="null"/> if the video does not change.</returns>
    public static VideoTrigger? EffectOnVideo(JobTrigger trigger) =>
        trigger switch
        {
            JobTrigger.WorkClaimed => VideoTrigger.WorkClaimed,
            JobTrigger.LastTaskDone => VideoTrigger.OutputsVerified,
            JobTrigger.TaskFailed or JobTrigger.Cancelled => VideoTrigger.ProcessingFailed,
            JobTrigger.Replayed => VideoTrigger.Retried,
            _ => null,
        };
}
