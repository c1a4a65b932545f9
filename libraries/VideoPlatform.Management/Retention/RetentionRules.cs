using Lifecycle.Store.Archiving;
using Lifecycle.Store.Trash;
using VideoPlatform.Management.Mail;
using static VideoPlatform.Management.Retention.RetentionSql;

namespace VideoPlatform.Management.Retention;

/// <summary>Warns the owners of unused videos, and archives or deletes these on the announced day.</summary>
public sealed class RetentionRules(LifecycleDatabase database, TrashCan trash, MailSender mail)
{
    /// <summary>The notice before a rule applies, and the least time in the trash afterwards.</summary>
    public const int NoticeDays = 30;

    private const int MaxWarned = 20_000;
    private const int MaxApplied = 500;

    /// <summary>A large library must not fill the queue.</summary>
    private const int MaxArchiving = 100;

    public async Task PassAsync(CancellationToken ct)
    {
        const string Withdraw = $"""
            with void as (delete from retention_warnings w where not {Holds} returning *)
            select video_id from void where action = 'archive' and due_on <= current_date
                and video_id in (select video_id from jobs where kind = 'archive' and state in ('queued', 'processing'))
            """;
        foreach (var videoId in await database.Source.ListAsync(Withdraw, [], row => row.GetGuid(0), ct))
        {
            await using var transaction = await database.BeginAsync(ct);
            await ArchiveJobs.CancelAsync(transaction, (await transaction.LockVideoAsync(videoId, ct))!, ct);
            await transaction.CommitAsync(ct);
        }

        foreach (var action in (string[])["archive", "trash"])
        {
            await WarnAsync(action, ct);
        }

        var due = await database.Source.ListAsync(
            """
            (select video_id, action from retention_warnings where action = 'trash' and due_on <= current_date order by due_on limit $1)
            union all (select video_id, action from retention_warnings w where action = 'archive' and due_on <= current_date
                and not exists (select from jobs j where j.video_id = w.video_id and j.edit is not null and j.kind <> 'optimize'
                    and j.state not in ('completed', 'cancelled') and (j.state <> 'failed' or j.id in (select job_id from dead_letters)))
                order by due_on
                limit (select greatest(0, $2 - count(*)) from jobs where kind = 'archive' and state in ('queued', 'processing')))
            """,
            [MaxApplied, MaxArchiving],
            row => (row.GetGuid(0), row.GetString(1)),
            ct
        );
        foreach (var (videoId, action) in due)
        {
            await ApplyAsync(videoId, action, ct);
        }
    }

    private Task<int> WarnAsync(string action, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            $"""
            insert into retention_warnings (video_id, action, owner_id, due_on, tells_admins)
            select v.id, w.action, v.owner_id, greatest({DueOn}, current_date + $2),
                $4 or not exists (select from users o where o.id = v.owner_id and {HasMail})
            from {UsedVideos}, (select $1::text as action) w
            where (select {action}_months is not null from site)
                and {LastUse} + make_interval(months => s.{action}_months) <= current_date + $2 and {DueOn} is not null
                and not exists (select from retention_warnings where video_id = v.id and action = $1)
            limit $3 on conflict do nothing
            """,
            [action, NoticeDays, MaxWarned, !mail.IsEnabled],
            ct
        );

    /// <summary>The warning of an archiving stays until that has ended, and then no longer holds.</summary>
    private async Task ApplyAsync(Guid videoId, string action, CancellationToken ct)
    {
        var period = TimeSpan.FromDays(Math.Max(NoticeDays, (await trash.PeriodAsync(ct)).TotalDays));
        await using var transaction = await database.BeginAsync(ct);
        const string IsDue =
            $"select true from retention_warnings w where video_id = $1 and action = $2 and due_on <= current_date and {Holds}";
        if (
            await transaction.LockVideoAsync(videoId, ct) is not { } video
            || !await transaction.Connection.ScalarAsync<bool>(IsDue, [videoId, action], ct)
        )
        {
            return;
        }

        if (action == "trash")
        {
            await VideoStore.DeleteAsync(transaction, video, period, ct);
            await transaction.Connection.ExecuteAsync("delete from retention_warnings where video_id = $1", [videoId], ct);
            await transaction.AuditAsync("video.delete", videoId, [("by", "retention")], ct);
        }
        else
        {
            await ArchiveJobs.ArchiveAsync(transaction, video, ct);
        }

        await transaction.CommitAsync(ct);
    }
}
