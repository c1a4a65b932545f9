namespace VideoPlatform.Management.Monitoring;

/// <summary>What is overdue. An age is zero if nothing waits.</summary>
/// <param name="QueueAge">How long the oldest task that could run has been due.</param>
/// <param name="StuckVideos">Unfinished videos of which no task has finished for an hour. Paused ones do not count.</param>
/// <param name="OutboxAge">Of the oldest message that the broker has not confirmed.</param>
/// <param name="BackupAge">Since the last successful backup. Without one, since backups are recorded.</param>
public sealed record PlatformBacklog(TimeSpan QueueAge, long StuckVideos, TimeSpan OutboxAge, TimeSpan BackupAge, bool HasBackupFailed);

/// <summary>Reads only unfinished work, so finished videos do not slow it down.</summary>
public sealed class BacklogReader(LifecycleDatabase database)
{
    private static readonly TimeSpan _stuckAfter = TimeSpan.FromHours(1);

    public Task<PlatformBacklog?> ReadAsync(CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            select
                now() - least(now(), (
                    select min(t.run_after) from tasks t join jobs j on j.id = t.job_id
                    where t.state = 'runnable' and j.state in ('queued', 'processing') and not t.is_idle)),
                (select count(*) from videos v
                    where v.state in ('COMPLETING', 'UPLOADED', 'PROCESSING') and v.updated_at < now() - $1
                    and not exists (select from jobs j where j.video_id = v.id and j.kind = 'ingest' and j.state = 'paused')
                    and not exists (select from tasks t where t.video_id = v.id and t.state = 'done' and t.finished_at > now() - $1)),
                now() - least(now(), (select created_at from outbox order by id limit 1)),
                now() - coalesce(succeeded_at, created_at), has_failed
            from backup_status
            """,
            [_stuckAfter],
            row => new PlatformBacklog(row.GetTimeSpan(0), row.GetInt64(1), row.GetTimeSpan(2), row.GetTimeSpan(3), row.GetBoolean(4)),
            ct
        );
}
