using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>
/// Writes <c>job.progress</c>. For each processing job and each subscribed webhook, at most one delivery is pending, with the latest
/// progress. A delivery that was never attempted gets the new payload. One that waits for a retry is replaced by a new one, which keeps its
/// attempts. While one is being sent, none is written. Every replica can call this, but only one at a time does the work.
/// </summary>
public sealed class ProgressReports(LifecycleDatabase database, WebhookSignal signal)
{
    /// <summary>An arbitrary constant that identifies this advisory lock.</summary>
    private const long AdvisoryLock = 0x56_50_57_48_50; // "VPWHP"

    /// <summary>Pairs of job and webhook that one pass handles. The next pass continues.</summary>
    private const int Batch = 1000;

    private static string Outdated { get; } = DeliveryLifecycle.Table.NameAfter(DeliveryState.Pending, DeliveryTrigger.Outdated);

    public async Task PassAsync(CancellationToken ct)
    {
        if (!await HasWorkAsync(ct))
        {
            return;
        }

        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (!await connection.ScalarAsync<bool>("select pg_try_advisory_xact_lock($1)", [AdvisoryLock], ct))
        {
            return;
        }

        await OutdateAsync(connection, ct);
        var changed = (await ReportsAsync(connection, ct))
            .Where(report => report.Job.Progress != Math.Round(report.Last?.Progress ?? 0, 1))
            .ToLookup(report => report.Last is { IsPending: true, IsTried: false });
        await UpdateAsync(connection, [.. changed[true]], ct);
        await InsertAsync(connection, [.. changed[false]], ct);
        await transaction.CommitAsync(ct);
        signal.Set();
    }

    private Task<bool> HasWorkAsync(CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            """
            select exists (select from jobs where state = 'processing')
                or exists (select from webhook_deliveries where state = 'pending' and job_id is not null)
            """,
            [],
            ct
        );

    /// <summary>Supersedes the pending progress of jobs that have ended, because their end is reported separately.</summary>
    private static Task OutdateAsync(NpgsqlConnection connection, CancellationToken ct) =>
        connection.ExecuteAsync(
            """
            update webhook_deliveries d set state = $1, ended_at = now(), lease_token = null, lease_until = null
            where d.job_id is not null and d.state = 'pending' and (d.lease_until is null or d.lease_until < now())
            and not exists (select from jobs j where j.id = d.job_id and j.state = any($2))
            """,
            [Outdated, JobLifecycle.OpenNames],
            ct
        );

    private static Task<List<Report>> ReportsAsync(NpgsqlConnection connection, CancellationToken ct) =>
        connection.ListAsync(
            $"""
            select {JobEventRow.Columns}, now() as at, w.id as webhook_id, coalesce(j.trace_parent, v.trace_parent) as trace_parent,
                d.id as last_id, d.progress as last_progress, d.state = 'pending', d.tried
            from jobs j join videos v on v.id = j.video_id join webhooks w on w.owner_id = v.owner_id and {WebhookOutbox.Listens}
            left join lateral (
                select l.id, l.progress, l.state, l.lease_until, exists (select from webhook_attempts a where a.delivery_id = l.id) as tried
                from webhook_deliveries l where l.job_id = j.id and l.webhook_id = w.id order by l.id desc limit 1) d on true
            where j.state = 'processing' and j.sends_webhooks and (d.lease_until is null or d.lease_until < now())
            order by d.id nulls first limit $1
            """,
            [Batch, WebhookEvents.KeyOf(WebhookEvents.JobProgress)],
            Map,
            ct
        );

    /// <summary>
    /// Gives pending deliveries a new payload. Skips those that a dispatcher has just claimed. The next pass writes others for them.
    /// </summary>
    private static Task UpdateAsync(NpgsqlConnection connection, Report[] reports, CancellationToken ct) =>
        connection.ExecuteAsync(
            """
            update webhook_deliveries d set payload = r.payload, progress = r.progress
            from unnest($1::uuid[], $2::bytea[], $3::real[]) as r (id, payload, progress)
            where d.id = r.id and d.state = 'pending' and d.lease_token is null
            and not exists (select from webhook_attempts a where a.delivery_id = d.id)
            """,
            [
                reports.Select(report => report.Last!.Id).ToArray(),
                reports.Select(PayloadOf).ToArray(),
                reports.Select(report => (float)report.Job.Progress).ToArray(),
            ],
            ct
        );

    /// <summary>Writes new deliveries. Each replaces the pending one, unless a dispatcher has just claimed that.</summary>
    private static Task InsertAsync(NpgsqlConnection connection, Report[] reports, CancellationToken ct) =>
        connection.ExecuteAsync(
            """
            with reports as (
                select * from unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bytea[], $5::uuid[], $6::real[], $7::text[])
                as r (id, webhook_id, replaces, payload, job_id, progress, trace_parent)),
            replaced as (
                update webhook_deliveries d set state = $8, ended_at = now(), lease_token = null, lease_until = null from reports r
                where d.id = r.replaces and d.state = 'pending' and (d.lease_until is null or d.lease_until < now())
                returning d.id, d.attempts, d.due)
            insert into webhook_deliveries (id, webhook_id, event, payload, job_id, progress, attempts, due, trace_parent)
            select r.id, w.id, $9, r.payload, r.job_id, r.progress, coalesce(o.attempts, 0), coalesce(o.due, now()), r.trace_parent
            from reports r join webhooks w on w.id = r.webhook_id left join replaced o on o.id = r.replaces
            where r.replaces is null or o.id is not null for key share of w
            """,
            [
                reports.Select(_ => OrderedIds.Next()).ToArray(),
                reports.Select(report => report.WebhookId).ToArray(),
                reports.Select(report => report.Last is { IsPending: true } last ? last.Id : (Guid?)null).ToArray(),
                reports.Select(PayloadOf).ToArray(),
                reports.Select(report => report.Job.Id).ToArray(),
                reports.Select(report => (float)report.Job.Progress).ToArray(),
                reports.Select(report => report.TraceParent).ToArray(),
                Outdated,
                WebhookEvents.JobProgress,
            ],
            ct
        );

    private static byte[] PayloadOf(Report report) =>
        WebhookPayload.Of(WebhookEvents.JobProgress, report.At, report.Job, WebhookJson.Default.JobEventData);

    private static Report Map(NpgsqlDataReader row)
    {
        var at = row.GetOrdinal("last_id");
        return row.Map(rows => rows.GetRowParser<Report>(), nameof(Report.Job), nameof(Report.Last)) with
        {
            Job = JobEventRow.Map(row),
            Last = row.IsDBNull(at) ? null : new(row.GetGuid(at), row.GetFloat(at + 1), row.GetBoolean(at + 2), row.GetBoolean(at + 3)),
        };
    }

    /// <param name="Last">The webhook's latest progress delivery for this job, or <see langword="null"/> if there is none.</param>
    internal sealed record Report(JobEventData Job, DateTime At, Guid WebhookId, LastReport? Last, string? TraceParent);

    internal sealed record LastReport(Guid Id, float Progress, bool IsPending, bool IsTried);
}
