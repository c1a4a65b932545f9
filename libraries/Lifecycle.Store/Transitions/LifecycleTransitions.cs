using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Webhooks;

namespace Lifecycle.Store.Transitions;

/// <summary>Moves videos and jobs from state to state. Each move reports itself in the same transaction.</summary>
public static class LifecycleTransitions
{
    /// <summary>
    /// Moves a locked video, writes its history and publishes the change. Does nothing if the state does not allow the trigger.
    /// </summary>
    public static async Task<TransitionOutcome> MoveAsync(
        this LifecycleTransaction transaction,
        LockedVideo video,
        VideoTrigger trigger,
        TaskFailure? failure,
        CancellationToken ct
    )
    {
        if (VideoLifecycle.Table.Next(video.State, trigger) is not { } next)
        {
            return VideoLifecycle.Table.Refusal(video.State, trigger);
        }

        var state = VideoLifecycle.Table.NameOf(next);
        await transaction.Connection.ExecuteAsync(
            """
            with moved as (
                update videos set state = $2, sequence = sequence + 1, updated_at = now(), failure_category = $4, failure_reason = $5
                where id = $1 returning sequence)
            insert into video_history (video_id, sequence, trigger, state, reason) select $1, sequence, $3, $2, $5 from moved
            """,
            [video.Id, state, trigger.ToString(), failure?.CategoryName, failure?.Reason],
            ct
        );
        if (VideoLifecycle.IsVisible(next) || trigger == VideoTrigger.Deleted)
        {
            await transaction.PublishAsync(video with { State = next, Sequence = video.Sequence + 1 }, failure?.Reason, ct);
        }

        await VideoIndex.MovedAsync(transaction.Connection, video.Id, next, ct);
        if (WebhookEvents.Of(trigger) is { } name)
        {
            await WebhookOutbox.VideoChangedAsync(transaction, video.Id, name, next, video.TraceParent, ct);
        }

        return TransitionOutcome.Moved;
    }

    internal static async Task PublishAsync(this LifecycleTransaction transaction, LockedVideo video, string? reason, CancellationToken ct)
    {
        var state = VideoLifecycle.Table.NameOf(video.State);
        await transaction.EnqueueAsync(
            Topology.VideoEvents,
            Topology.RoutingKeyOf(state),
            VideoStateChanged.Type,
            video.Id,
            new VideoStateChanged(video.Id, video.Sequence, state, new(await transaction.NowAsync(ct)), reason),
            EventJson.Default.CloudEventVideoStateChanged,
            video.OwnerId,
            video.TraceParent,
            copies: 1,
            ct
        );
    }

    /// <summary>Only the event streams of accounts report jobs, so nothing is published for a video without an owner.</summary>
    internal static Task PublishAsync(
        this LifecycleTransaction transaction,
        LockedVideo video,
        JobStateChanged change,
        CancellationToken ct
    ) =>
        video.OwnerId is null
            ? Task.CompletedTask
            : transaction.EnqueueAsync(
                Topology.VideoEvents,
                Topology.JobChangedRoutingKey,
                JobStateChanged.Type,
                change.JobId,
                change,
                EventJson.Default.CloudEventJobStateChanged,
                video.OwnerId,
                video.TraceParent,
                copies: 1,
                ct
            );

    /// <summary>Moves a locked job. An ingest job also moves its video.</summary>
    public static async Task<TransitionOutcome> MoveAsync(
        this LifecycleTransaction transaction,
        LockedJob job,
        LockedVideo video,
        JobTrigger trigger,
        TaskFailure? failure,
        CancellationToken ct
    )
    {
        if (JobLifecycle.Table.Next(job.State, trigger) is not { } next)
        {
            return JobLifecycle.Table.Refusal(job.State, trigger);
        }

        var state = JobLifecycle.Table.NameOf(next);
        var at = await transaction.Connection.ScalarAsync<DateTime>(
            """
            update jobs set state = $2, failure_category = $3, failure_reason = $4,
                started_at = case when $5 then coalesce(started_at, now()) when not $7 then started_at end,
                finished_at = case when $6 then now() end
            where id = $1 returning clock_timestamp()
            """,
            [
                job.Id,
                state,
                failure?.CategoryName,
                failure?.Reason,
                trigger == JobTrigger.WorkClaimed,
                JobLifecycle.IsOver(next),
                trigger == JobTrigger.Replayed,
            ],
            ct
        );
        if (next == JobState.Cancelled)
        {
            await transaction.CloseTasksAsync([job.Id], ct);
        }

        await transaction.PublishAsync(video, new JobStateChanged(job.Id, state, new(at)), ct);
        await WebhookOutbox.JobChangedAsync(transaction, job.Id, trigger, job.TraceParent, ct);
        if (job.Kind == JobKind.Ingest && JobLifecycle.EffectOnVideo(trigger) is { } effect)
        {
            await transaction.MoveAsync(video, effect, failure, ct);
        }

        return TransitionOutcome.Moved;
    }

    /// <summary>
    /// Ends the open tasks of jobs that have ended for good, except running ones. Otherwise every claim would have to skip them. What their
    /// tasks have made can no longer be played.
    /// </summary>
    internal static Task CloseTasksAsync(this LifecycleTransaction transaction, Guid[] jobIds, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            """
            with withdrawn as (delete from early_segments where job_id = any($1)),
            unplanned as (delete from outlines where job_id = any($1))
            update tasks set state = $2, finished_at = now() where job_id = any($1) and state in ('waiting', 'runnable')
            """,
            [jobIds, TaskLifecycle.Table.NameAfter(TaskState.Runnable, TaskTrigger.Cancelled)],
            ct
        );
}
