using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Jobs;

/// <summary>
/// Starts or fails jobs that depend on others. A dependency can belong to another video, and videos are locked first, so each dependent job
/// is decided in its own transaction after the dependency has ended. Task recovery decides those that a crash left pending. Jobs can only
/// depend on existing jobs, so there are no cycles.
/// </summary>
public sealed class JobDependencies(LifecycleDatabase database)
{
    /// <summary>Pending jobs that can be decided: all dependencies are completed, or one has failed or was cancelled.</summary>
    private const string Decided = """
        from jobs j where j.state = 'pending' and (
            exists (select from job_dependencies d join jobs o on o.id = d.depends_on where d.job_id = j.id and o.state = any($2))
            or not exists (select from job_dependencies d join jobs o on o.id = d.depends_on
                where d.job_id = j.id and o.state <> 'completed'))
        """;

    public async Task DecideDependentsAsync(Guid jobId, CancellationToken ct)
    {
        foreach (
            var (dependent, videoId) in await ReadAsync(
                $"select j.id, j.video_id {Decided} and j.id in (select job_id from job_dependencies where depends_on = $1)",
                [jobId, JobLifecycle.LostNames],
                ct
            )
        )
        {
            await DecideAsync(dependent, videoId, ct);
        }
    }

    /// <summary>Pending jobs that can be decided, oldest first.</summary>
    internal Task<List<(Guid JobId, Guid VideoId)>> DecidedAsync(int most, CancellationToken ct) =>
        ReadAsync($"select j.id, j.video_id {Decided} order by j.sequence limit $1", [most, JobLifecycle.LostNames], ct);

    /// <summary>Queues the job, or fails it if a dependency has failed or was cancelled.</summary>
    public async Task DecideAsync(Guid jobId, Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || await transaction.LockJobAsync(jobId, ct) is not { } job)
        {
            return;
        }

        var lost = await transaction.Connection.FirstAsync(
            """
            select o.id, o.state from job_dependencies d join jobs o on o.id = d.depends_on where d.job_id = $1 and o.state = any($2)
            order by o.sequence limit 1
            """,
            [jobId, JobLifecycle.LostNames],
            row => new { Id = row.GetGuid(0), State = row.GetString(1) },
            ct
        );
        if (lost is not null)
        {
            await transaction.MoveAsync(
                job,
                video,
                JobTrigger.TaskFailed,
                new(FailureCategory.Cancelled, $"This job depends on job {lost.Id}, which is {lost.State}.", null, IsPermanent: true),
                ct
            );
        }
        else if (
            await transaction.Connection.ScalarAsync<bool>(
                """
                select exists (select from job_dependencies d join jobs o on o.id = d.depends_on
                where d.job_id = $1 and o.state <> 'completed')
                """,
                [jobId],
                ct
            )
        )
        {
            return; // a dependency was replayed in the meantime
        }
        else if (await transaction.MoveAsync(job, video, JobTrigger.DependenciesMet, null, ct) == TransitionOutcome.Moved)
        {
            await transaction.PermitAsync(job, 1, ct);
        }

        await transaction.CommitAsync(ct);
    }

    private Task<List<(Guid JobId, Guid VideoId)>> ReadAsync(string sql, object?[] parameters, CancellationToken ct) =>
        database.Source.ListAsync(sql, parameters, row => (row.GetGuid(0), row.GetGuid(1)), ct);
}
