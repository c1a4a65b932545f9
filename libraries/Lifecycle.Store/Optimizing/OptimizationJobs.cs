using Lifecycle.Store.Jobs;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Versions;
using Lifecycle.Store.Workers;

namespace Lifecycle.Store.Optimizing;

/// <summary>Which videos are optimised without their owners' request.</summary>
/// <param name="MinViews">0 for all videos, null for none.</param>
/// <param name="Delay">The time since the version's publication.</param>
public sealed record OptimizationPolicy(long? MinViews, TimeSpan Delay);

/// <summary>Starts the jobs that make optimised versions (ADR 56).</summary>
public sealed class OptimizationJobs(LifecycleDatabase database)
{
    /// <summary>SQL: whether the content of video <c>v</c> was never tried, and no repair or edit is unfinished or has failed.</summary>
    private const string IsUntried = $"""
        v.state = 'READY' and not v.is_archived and not exists (
            select from optimizations o where o.video_id = v.id and o.is_attempt and o.first_version = {SameContent.FirstVersionSql})
        and not exists (select from video_versions p where p.video_id = v.id and p.version = v.version and p.needs_repair)
        and not exists (select from jobs j where j.video_id = v.id and {PendingEdits.IsPendingSql})
        """;

    private const string IsSettled =
        "exists (select from video_versions p where p.video_id = v.id and p.version = v.version and p.created_at <= now() - $2)";

    /// <param name="normalizes">Null keeps the owner's earlier choice, or else the operator's.</param>
    public async Task<EditOutcome> RequestAsync(Guid videoId, bool? normalizes, CancellationToken ct)
    {
        const string Adopt = """
            update optimizations set is_requested = true where job_id = $1 and ($2::boolean is null or normalizes = $2)
            """;
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (await VersionStore.CheckAsync(transaction, video, changesContent: false, ct) is not EditOutcome.Accepted and var refusal)
        {
            return refusal;
        }

        if (await transaction.Connection.ScalarAsync<bool>("select is_archived from videos where id = $1", [videoId], ct))
        {
            return EditOutcome.Archived;
        }

        var pending = await PendingEdits.FindAsync(transaction, videoId, ct);
        if (pending is { Kind: > EditKind.Repair })
        {
            return EditOutcome.Busy;
        }

        if (
            pending is not { IsOpen: true, Kind: EditKind.Optimize }
            || await transaction.Connection.ExecuteAsync(Adopt, [pending.JobId, normalizes], ct) == 0
        )
        {
            await StartAsync(transaction, video!, isRequested: true, normalizes, ct);
        }

        await transaction.AuditAsync("video.optimize", videoId, [("normalize_loudness", normalizes?.ToString().ToLowerInvariant())], ct);
        await transaction.CommitAsync(ct);
        return EditOutcome.Accepted;
    }

    /// <summary>Starts one job, unless a task waits for a worker with these encoders. So a large library never fills the queue.</summary>
    /// <returns>Its video: one whose owner has asked before an edit, or else the most watched.</returns>
    public async Task<Guid?> StartNextAsync(OptimizationPolicy policy, string[] encoders, CancellationToken ct)
    {
        var videoId = await database.Source.ScalarAsync<Guid>(
            $"""
            select id from (
                (select v.id from optimizations r join videos v on v.id = r.video_id where r.is_requested and {IsUntried} limit 1)
                union all (select v.id from video_views w join videos v on v.id = w.video_id
                    where w.count >= $1::bigint and {IsUntried} and {IsSettled} order by w.count desc limit 1)
                union all (select v.id from videos v where $1 = 0 and {IsUntried} and {IsSettled} limit 1)) candidates
            where not exists (select from tasks t join jobs j on j.id = t.job_id
                where t.state = 'runnable' and j.state in ('queued', 'processing') and t.needs <@ $3)
            limit 1
            """,
            [policy.MinViews, policy.Delay, ClaimRoom.CapabilitiesOf(encoders)],
            ct
        );
        if (videoId == default)
        {
            return null;
        }

        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.LockVideoAsync(videoId, ct) is not { } video
            || !await transaction.Connection.ScalarAsync<bool>($"select {IsUntried} from videos v where v.id = $1", [videoId], ct)
        )
        {
            return null;
        }

        await StartAsync(transaction, video, isRequested: false, normalizes: null, ct);
        await transaction.CommitAsync(ct);
        return videoId;
    }

    private static async Task StartAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        bool isRequested,
        bool? normalizes,
        CancellationToken ct
    )
    {
        NewJob job = new(JobKind.Optimize, 0, Priority: isRequested ? 1 : 0);
        var jobId = await SameContent.StartAsync(transaction, video, EditKind.Optimize, job, ct);

        // The plan task encodes samples, so it needs the slots of an AV1 chunk, and a worker with that encoder if the pool has one.
        await transaction.Connection.ExecuteAsync(
            """
            with task as (
                update tasks set slots = 2, needs = needs
                    || array(select 'libsvtav1' from workers where 'libsvtav1' = any(encoders) and last_seen > now() - $4 limit 1)
                where job_id = $1)
            update optimizations set is_requested = $2, normalizes = coalesce($3::boolean, normalizes) where job_id = $1
            """,
            [jobId, isRequested, normalizes, WorkerRegistry.OfflineAfter],
            ct
        );
    }
}
