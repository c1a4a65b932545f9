namespace Lifecycle.Store.Tasks;

public sealed partial class TaskQueue
{
    /// <summary>Claims a task of an optimisation. A worker calls this when it has found no other, and preempts it for any other.</summary>
    /// <returns><see langword="null"/> if there is none, it needs more slots, or another worker was faster.</returns>
    public async Task<ClaimedTask?> ClaimIdleAsync(string workerId, ClaimRoom room, CancellationToken ct)
    {
        var candidate = await database.Source.FirstAsync(
            $"""
            select t.id, t.job_id, t.video_id, least(t.slots, $1) from tasks t join jobs j on j.id = t.job_id
            where t.owner = {IdleWork.Owner} and t.state = 'runnable' and {Due} <= now() and j.state in ('queued', 'processing')
            and t.encoders <@ $2 order by t.priority desc, t.job_sequence, t.ordinal, t.kind limit 1
            """,
            [room.Slots, room.Encoders.ToArray()],
            row => new Candidate(row.GetGuid(0), row.GetGuid(1), row.GetGuid(2), row.GetInt32(3), CanBeExtra: false),
            ct
        );
        if (candidate is null || candidate.Slots > room.Free)
        {
            return null;
        }

        await using var transaction = await database.BeginAsync(ct);
        var task =
            await transaction.LockVideoAsync(candidate.VideoId, ct) is { } video
            && await transaction.LockJobAsync(candidate.JobId, ct) is { } job
                ? await TryLeaseAsync(transaction, video, job, candidate, workerId, ct)
                : null;
        await transaction.CommitAsync(ct);
        return task;
    }

    /// <summary>Whether any task can be claimed now or later, including those of optimisations.</summary>
    public Task<bool> HasWorkAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            """
            select count(*) > 0 from tasks t join jobs j on j.id = t.job_id
            where t.state = 'runnable' and j.state in ('queued', 'processing')
            """,
            [],
            ct
        );
}
