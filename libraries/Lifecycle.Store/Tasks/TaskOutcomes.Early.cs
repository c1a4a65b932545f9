using Lifecycle.Contracts.Media;
using Lifecycle.Store.Objects;

namespace Lifecycle.Store.Tasks;

/// <summary>
/// Publishes segments before their version is READY. A row is a promise to players: its objects are kept, and the finished version has them
/// too, even if the task runs again and writes others.
/// </summary>
public sealed partial class TaskOutcomes
{
    /// <summary>Lets players load segments of a task that continues. Does nothing if the lease was lost or the job was given up.</summary>
    public async Task PublishAsync(ClaimedTask task, EarlySegments early, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockAsync(transaction, task, ct) is { } run)
        {
            await AddEarlyAsync(run, early, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Reads what a job has published.</summary>
    public async Task<EarlyCatalogue> EarlyAsync(Guid jobId, CancellationToken ct)
    {
        EarlyCatalogue early = new();
        foreach (
            var published in await database.Source.ListAsync(
                "select first, part::text from early_segments where job_id = $1 order by sequence",
                [jobId],
                row => new EarlySegments(row.GetInt32(0), JsonSerializer.Deserialize(row.GetString(1), MediaJson.Default.Catalogue)!),
                ct
            )
        )
        {
            early.Add(published);
        }

        return early;
    }

    /// <summary>The video is locked, so the sequence numbers of its rows have the order of their commits.</summary>
    /// <returns>Whether the segments were published.</returns>
    private static async Task<bool> AddEarlyAsync(LockedRun run, EarlySegments? early, CancellationToken ct)
    {
        var (transaction, task, video, job) = run;

        // Players get the older version until the new one is READY.
        if (early is null || !early.Part.Tracks.Any() || job.Kind != JobKind.Ingest || video.Version > 0)
        {
            return false;
        }

        var added = await transaction.Connection.ExecuteAsync(
            $"""
            insert into early_segments (job_id, lease_token, first, is_sound, part)
            select j.id, $2, $3, $4, $5::jsonb from jobs j where j.id = $1 and {ObjectReferences.KeepsResultsSql}
            """,
            [job.Id, task.LeaseToken, early.First, early.IsSound, JsonSerializer.Serialize(early.Part, MediaJson.Default.Catalogue)],
            ct
        );
        return added > 0;
    }
}
