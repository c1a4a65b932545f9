using Lifecycle.Contracts.Media;

namespace Lifecycle.Store.Tasks;

/// <summary>Stores what viewers need to ask for a segment, and the renditions that were made for them (ADR 54).</summary>
public sealed partial class TaskOutcomes
{
    /// <summary>Ends a run that has made only some renditions of its chunk. The task returns to its place.</summary>
    /// <param name="output">The next run's <see cref="ClaimedTask.EarlierOutput"/>.</param>
    public Task<RunEnd> CompleteWantedAsync(ClaimedTask task, string output, EarlySegments early, CancellationToken ct) =>
        EndAsync(
            task,
            async run =>
            {
                // Only the published row keeps this run's objects from cleanup.
                var isKept = await AddEarlyAsync(run, early, ct);
                await WriteEndAsync(run, TaskTrigger.Preempted, TimeSpan.Zero, isKept ? output : null, null, ct);
                await run.Transaction.Connection.ExecuteAsync(
                    """
                    update tasks set served_tracks = served_tracks || $2,
                        wanted_at = case when not wanted_tracks <@ (served_tracks || $2) then wanted_at end
                    where id = $1
                    """,
                    [task.TaskId, early.Part.Video.Select(rendition => rendition.Name).ToArray()],
                    ct
                );
                await run.Transaction.PermitAsync(run.Job, 1, ct);
            },
            ct
        );

    private static async Task AddOutlineAsync(LockedRun run, VersionOutline? outline, CancellationToken ct)
    {
        if (outline is not null && run.Video.Version == 0)
        {
            await run.Transaction.Connection.ExecuteAsync(
                "insert into outlines (job_id, outline) values ($1, $2::jsonb)",
                [run.Job.Id, JsonSerializer.Serialize(outline, MediaJson.Default.VersionOutline)],
                ct
            );
        }
    }
}
