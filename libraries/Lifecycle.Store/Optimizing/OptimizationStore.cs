using Lifecycle.Contracts.Media;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Versions;

namespace Lifecycle.Store.Optimizing;

/// <summary>The last attempt to optimise what a video shows now.</summary>
/// <param name="JobId">Null if there was none.</param>
/// <param name="Reason">Why it published nothing.</param>
/// <param name="Report">Of the served version, if that is optimised.</param>
public sealed record OptimizationDetails(Guid? JobId, bool? Normalizes, string? Reason, OptimizationReport? Report);

/// <param name="Samples">What earlier runs of the plan task have saved, as JSON.</param>
public sealed record OptimizationInput(FinishedVersion Served, bool? Normalizes, string? Samples);

/// <summary>Reads optimisations for their owners and their tasks.</summary>
public sealed class OptimizationStore(LifecycleDatabase database)
{
    public Task<OptimizationDetails?> FindAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select o.job_id, o.normalizes, o.reason, p.catalogue ->> 'optimization'
            from videos v join video_versions p on p.video_id = v.id and p.version = v.version
            left join optimizations o on o.video_id = v.id and o.is_attempt and o.first_version = {SameContent.FirstVersionSql}
            where v.id = $1 order by o.version desc limit 1
            """,
            [videoId],
            row => new OptimizationDetails(
                row.GetNullable<Guid?>(0),
                row.GetNullable<bool?>(1),
                row.GetNullable<string>(2),
                row.IsDBNull(3) ? null : JsonSerializer.Deserialize(row.GetString(3), MediaJson.Default.OptimizationReport)
            ),
            ct
        );

    /// <summary>The served version cannot change under the job, because every edit cancels it first.</summary>
    public async Task<OptimizationInput> InputAsync(ClaimedTask task, CancellationToken ct) =>
        await database.Source.FirstAsync(
            """
            select p.catalogue::text, p.conformance::text, p.media::text, o.normalizes, o.samples::text
            from optimizations o join videos v on v.id = o.video_id join video_versions p on p.video_id = v.id and p.version = v.version
            where o.job_id = $1
            """,
            [task.JobId],
            row => new OptimizationInput(
                new(row.GetString(0), row.GetString(1), row.GetString(2)),
                row.GetNullable<bool?>(3),
                row.GetNullable<string>(4)
            ),
            ct
        ) ?? throw new InvalidOperationException("The video was deleted.");

    /// <summary>Does nothing if the task's lease was lost.</summary>
    public Task SaveSamplesAsync(ClaimedTask task, string samples, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update optimizations set samples = $3::jsonb where job_id = (select job_id from tasks where id = $1 and lease_token = $2)",
            [task.TaskId, task.LeaseToken, samples],
            ct
        );
}
