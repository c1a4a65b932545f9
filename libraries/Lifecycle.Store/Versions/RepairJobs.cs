using Lifecycle.Store.Captions;
using Lifecycle.Store.Jobs;

namespace Lifecycle.Store.Versions;

/// <param name="Repaired">Videos whose repair is completed.</param>
/// <param name="Remaining">Videos that still have the timing of an earlier release.</param>
/// <param name="Blocked">Those of them whose repair has failed or is paused.</param>
public sealed record RepairProgress(long Repaired, long Remaining, long Blocked);

/// <summary>Starts the jobs that give the videos of earlier releases today's timing (ADR 67).</summary>
public sealed class RepairJobs(LifecycleDatabase database)
{
    /// <summary>SQL: whether <c>p.catalogue</c> has a rendition with the old timing.</summary>
    internal const string IsNeededSql = "jsonb_path_exists(p.catalogue, '$.video[*] ? (!exists(@.delay))')";

    /// <summary>A large library must not fill the queue.</summary>
    private const int MaxOpen = 20;

    /// <summary>Above that of optimisations.</summary>
    private const int Priority = 2;

    private const string Unrepaired =
        "video_versions p join videos v on v.id = p.video_id and v.version = p.version and v.state = 'READY' and p.needs_repair";

    /// <summary>SQL: the jobs of video <c>v</c> that a repair waits for: another repair, and edits that are queued or run.</summary>
    private const string Rivals = $"""
        select from jobs j where j.video_id = v.id and {PendingEdits.IsPendingSql} and (j.kind = 'repair'
            or j.state not in ('failed', 'paused') or exists (select from tasks t where t.job_id = j.id and t.state = 'leased'))
        """;

    /// <summary>SQL: about the bytes that are stored twice, because a repair is open or its old version is kept.</summary>
    private const string SpareBytes = """
        select coalesce(sum(first_bytes), 0)::bigint from optimizations where job_id in (
            select id from jobs where kind = 'repair' and state in ('queued', 'processing')
            union all select j.id from video_versions p join jobs j on j.video_id = p.video_id and j.base_version = p.version
            where p.played_until is not null and j.kind = 'repair' and j.state = 'completed')
        """;

    public async Task<RepairProgress> ProgressAsync(CancellationToken ct) =>
        (
            await database.Source.FirstAsync(
                $"""
                select (select count(*) from jobs where kind = 'repair' and state = 'completed'), count(*),
                    count(*) filter (where exists ({Rivals} and j.kind = 'repair' and j.state in ('failed', 'paused')))
                from {Unrepaired}
                """,
                [],
                row => new RepairProgress(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2)),
                ct
            )
        )!;

    /// <summary>Starts the repair of the most watched videos.</summary>
    /// <param name="maxSpareBytes">No repair starts while this much is stored twice.</param>
    public async Task StartNextAsync(long maxSpareBytes, CancellationToken ct)
    {
        var videoIds = await database.Source.ListAsync(
            $"""
            select v.id from {Unrepaired} left join video_views w on w.video_id = v.id
            where ({SpareBytes}) < $1 and not exists ({Rivals}) order by w.count desc nulls last, v.id desc
            limit (select greatest(0, {MaxOpen} - count(*)) from jobs where kind = 'repair' and state in ('queued', 'processing'))
            """,
            [maxSpareBytes],
            row => row.GetGuid(0),
            ct
        );
        foreach (var videoId in videoIds)
        {
            await StartAsync(videoId, maxSpareBytes, ct);
        }
    }

    private async Task StartAsync(Guid videoId, long maxSpareBytes, CancellationToken ct)
    {
        const string Check = $"select {IsNeededSql} from {Unrepaired} where v.id = $1 and ({SpareBytes}) < $2 and not exists ({Rivals})";
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (
            await transaction.LockVideoAsync(videoId, ct) is not { } video
            || await connection.ScalarAsync<bool?>(Check, [videoId, maxSpareBytes], ct) is not { } isNeeded
        )
        {
            return;
        }

        if (isNeeded)
        {
            await SameContent.StartAsync(transaction, video, EditKind.Repair, new NewJob(JobKind.Repair, 0, Priority: Priority), ct);
        }
        else
        {
            await connection.ExecuteAsync("update video_versions set needs_repair = false where video_id = $1", [videoId], ct);
            await CaptionVersions.IndexAsync(connection, videoId, ct); // earlier releases also indexed cues of which little remains
        }

        await transaction.CommitAsync(ct);
    }
}
