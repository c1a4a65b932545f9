using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Moderation;

/// <param name="ReporterId">Null if the viewer had no account.</param>
public sealed record VideoReport(
    Guid Id,
    Guid VideoId,
    string Title,
    VideoState State,
    Guid? OwnerId,
    Guid? ReporterId,
    string Reason,
    DateTimeOffset CreatedAt
);

/// <summary>Keeps viewers' reports until an admin dismisses them or takes the video down.</summary>
public sealed class ReportStore(LifecycleDatabase database)
{
    public const int MaxPerReporter = 20;

    /// <summary>Further reports of a video tell an admin nothing new.</summary>
    public const int MaxPerVideo = 50;

    /// <summary>Viewers without an account can fill half of the queue, so that they cannot keep accounts from reporting.</summary>
    private const int MaxOpen = 10_000;

    /// <summary>Adds a report, unless the video has one by this reporter or <see cref="MaxPerVideo"/> by others.</summary>
    /// <param name="reporter">The account's id, or a pseudonym of the address.</param>
    /// <returns>False if the reporter or the queue has too many open reports.</returns>
    public async Task<bool> AddAsync(Guid videoId, string reporter, Guid? accountId, string reason, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (
            await transaction.LockVideoAsync(videoId, ct) is null or { State: VideoState.Deleted }
            || await connection.ScalarAsync<bool>(
                "select count(*) >= $3 or bool_or(reporter = $2) from reports where video_id = $1",
                [videoId, reporter, MaxPerVideo],
                ct
            )
        )
        {
            return true;
        }

        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended('reports', 0))", [], ct);
        var added = await connection.ExecuteAsync(
            """
            insert into reports (id, video_id, reporter, account_id, reason) select $1, $2, $3, $4::uuid, $5
            where (select count(*) from reports where reporter = $3) < $6 and (select count(*) from reports) < $7
            """,
            [OrderedIds.Next(), videoId, reporter, accountId, reason, MaxPerReporter, accountId is null ? MaxOpen / 2 : MaxOpen],
            ct
        );
        if (added == 0)
        {
            return false;
        }

        await transaction.AuditAsync("video.report", videoId, [("reason", reason)], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Lists open reports, newest first.</summary>
    public Task<List<VideoReport>> ListAsync(Guid? below, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            """
            select r.id, r.video_id, v.title as own_title, v.file_name, v.state, v.owner_id, r.reason, r.created_at,
                r.account_id as reporter_id
            from reports r join videos v on v.id = r.video_id where $1::uuid is null or r.id < $1 order by r.id desc limit $2
            """,
            [below, most],
            row =>
                row.Map(rows => rows.GetRowParser<VideoReport>(), nameof(VideoReport.Title)) with
                {
                    Title = OwnerFields.TitleOf(row.GetNullable<string>("own_title"), row.GetNullable<string>("file_name")),
                },
            ct
        );

    /// <returns>False if there is no such open report.</returns>
    public async Task<bool> DismissAsync(Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.Connection.ScalarAsync<Guid?>("delete from reports where id = $1 returning video_id", [id], ct)
            is not { } videoId
        )
        {
            return false;
        }

        await transaction.AuditAsync("video.dismiss_report", videoId, [("report", $"{id}")], ct);
        await transaction.CommitAsync(ct);
        return true;
    }
}
