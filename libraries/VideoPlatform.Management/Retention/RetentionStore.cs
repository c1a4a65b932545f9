using Lifecycle.Store.Archiving;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Trash;
using VideoPlatform.Management.YearEnd;
using static VideoPlatform.Management.Retention.RetentionSql;

namespace VideoPlatform.Management.Retention;

/// <summary>Keeps the site's periods and owners' exemptions, and reads what the rules will do.</summary>
public sealed class RetentionStore(LifecycleDatabase database, TrashCan trash)
{
    /// <summary>Release 1.0.0 records no use and no launch, so the rules would remove what people need.</summary>
    private static readonly GuardedFeature _rules = new("retention rules", 5);

    public async Task<RetentionBody> GetAsync(CancellationToken ct)
    {
        var days = (await trash.PeriodAsync(ct)).TotalDays;
        return (
            await database.Source.FirstAsync(
                "select coalesce(archive_months, 0), coalesce(trash_months, 0), removes_lms_accounts from site",
                [],
                row => new RetentionBody(days, trash.IsFixed, row.GetInt32(0), row.GetInt32(1), row.GetBoolean(2)),
                ct
            )
        )!;
    }

    /// <returns>False if videos would be deleted before they are archived.</returns>
    public async Task<bool> UpdateAsync(RetentionPatch patch, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (patch is { ArchiveMonths: > 0 } or { TrashMonths: > 0 } or { RemovesLmsAccounts: true })
        {
            await transaction.UseAsync(_rules, ct);
        }

        if (
            await transaction.Connection.ScalarAsync<bool>(
                """
                update site set trash_days = coalesce($1::int, trash_days), archive_months = nullif(coalesce($2::int, archive_months), 0),
                    trash_months = nullif(coalesce($3::int, trash_months), 0),
                    removes_lms_accounts = coalesce($4::boolean, removes_lms_accounts)
                returning trash_months <= archive_months
                """,
                [patch.TrashDays, patch.ArchiveMonths, patch.TrashMonths, patch.RemovesLmsAccounts],
                ct
            )
        )
        {
            return false;
        }

        await transaction.AuditAsync(
            "site.set_retention",
            "site",
            [
                ("trash_days", patch.TrashDays?.ToString()),
                ("archive_months", patch.ArchiveMonths?.ToString()),
                ("trash_months", patch.TrashMonths?.ToString()),
                ("removes_lms_accounts", patch.RemovesLmsAccounts?.ToString().ToLowerInvariant()),
            ],
            ct
        );
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>A video that both rules would take counts for the trash.</summary>
    public async Task<RetentionPreview> PreviewAsync(int archiveMonths, int trashMonths, CancellationToken ct)
    {
        // One day for each rule, so that no row needs date arithmetic.
        const string IsTrashed = $"($2 > 0 and {LastUse} <= (select (current_date + $3 - make_interval(months => $2))::date))";
        const string IsArchived = $"$1 > 0 and {LastUse} <= (select (current_date + $3 - make_interval(months => $1))::date)";
        const string Archived = $"where {IsSubject} and {IsArchived} and not {IsTrashed} and {CanShrink}";
        const string Sized = $"{UsedVideos} join video_usage b on b.video_id = v.id";
        return (
            await database.Source.FirstAsync(
                $"""
                select a.videos, coalesce(a.bytes * (
                        select avg(1 - share) from (
                            select (select min(rate::float8) / nullif(sum(rate::float8), 0)
                                from video_versions p, jsonb_path_query(p.summary, '$.renditions[*].bitrate') rate
                                where p.video_id = v.id and p.version = v.version) as share
                            from {UsedVideos} {Archived} limit 1000) sample), 0)::bigint,
                    t.videos, t.bytes, (select count(*) from ({LapsedLmsAccounts.Sql}) lapsed)
                from (select count(*) as videos, sum(b.renditions) as bytes from {Sized} {Archived}) a,
                    (select count(*) as videos, coalesce(sum(b.source + b.renditions + b.outputs), 0)::bigint as bytes
                        from {Sized} where {IsSubject} and {IsTrashed}) t
                """,
                [archiveMonths, trashMonths, RetentionRules.NoticeDays],
                row => new RetentionPreview(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3), row.GetInt64(4)),
                ct
            )
        )!;
    }

    /// <summary>Lists the warnings of an account. An admin also gets those that reach no owner.</summary>
    public Task<List<RetentionWarning>> WarningsAsync(Guid ownerId, bool isAdmin, Page page, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select d.id, d.title, d.file_name, min(due_on) filter (where action = 'archive'), min(due_on) filter (where action = 'trash'),
                d.owner_id
            from retention_warnings w join videos d on d.id = w.video_id
            where (w.owner_id = $1 or $2 and (w.tells_admins or not exists (select from users o where o.id = w.owner_id and {HasMail})))
                and w.video_id < $3 and {Holds}
            group by d.id order by d.id desc limit $4
            """,
            [ownerId, isAdmin, page.Below ?? Guid.AllBitsSet, page.Asked],
            row => new RetentionWarning(
                row.GetGuid(0),
                OwnerFields.TitleOf(row.GetNullable<string>(1), row.GetNullable<string>(2)),
                row.GetNullable<DateOnly?>(3),
                row.GetNullable<DateOnly?>(4),
                row.GetNullable<Guid?>(5)
            ),
            ct
        );

    /// <summary>Exempts a video from the rules, or ends that.</summary>
    public async Task KeepAsync(Guid videoId, bool isKept, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is { } video && isKept)
        {
            await ArchiveJobs.CancelAsync(transaction, video, ct);
        }

        const string Keep = """
            with withdrawn as (delete from retention_warnings where video_id = $1 and $2)
            update videos set is_kept = $2 where id = $1 and is_kept <> $2
            """;
        if (await transaction.Connection.ExecuteAsync(Keep, [videoId, isKept], ct) > 0)
        {
            await transaction.AuditAsync(isKept ? "video.keep" : "video.stop_keeping", videoId, ct);
        }

        await transaction.CommitAsync(ct);
    }
}
