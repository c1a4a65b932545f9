namespace Lifecycle.Store.Tasks;

public sealed partial class TaskOutcomes
{
    /// <summary>Completes an optimisation that has nothing better to publish. Object cleanup removes what it has encoded.</summary>
    public Task<RunEnd> CompleteUnchangedAsync(ClaimedTask task, string reason, CancellationToken ct) =>
        EndJobAsync(
            task with
            {
                Version = 0,
            },
            transaction =>
                transaction.Connection.ExecuteAsync("update optimizations set reason = $2 where job_id = $1", [task.JobId, reason], ct),
            ct
        );
}
