namespace Lifecycle.Store.Tasks;

public sealed partial class TaskOutcomes
{
    /// <summary>An upgrade can outlast the first repeat. A pool that stays mixed must not encode forever.</summary>
    private const int MaxRepeats = 2;

    /// <summary>Ends a finalizing task whose chunks do not fit together. It spends an attempt, and waits for new chunks.</summary>
    /// <param name="failure">Fails the job if no repeat is left.</param>
    public Task<RunEnd> RepeatChunksAsync(ClaimedTask task, TaskFailure failure, CancellationToken ct) =>
        task.Attempt > MaxRepeats ? FailAsync(task, failure, ct) : EndAsync(task, run => ReopenChunksAsync(run, ct), ct);

    private static async Task ReopenChunksAsync(LockedRun run, CancellationToken ct)
    {
        await WriteEndAsync(run, TaskTrigger.ChunksDiffer, TimeSpan.Zero, null, null, ct);
        var runnable = await run.Transaction.Connection.ExecuteAsync(
            """
            update tasks set state = $2, run_after = now(), progress = 0, output = null, finished_at = null
            where job_id = $1 and kind = 'chunk' and state = 'done'
            """,
            [run.Job.Id, TaskLifecycle.Table.NameAfter(TaskState.Done, TaskTrigger.ChunksDiffer)],
            ct
        );
        await run.Transaction.PermitAsync(run.Job, runnable, ct);
    }
}
