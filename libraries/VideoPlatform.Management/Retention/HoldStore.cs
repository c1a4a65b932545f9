using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Retention;

/// <summary>Places and ends holds. Deletions and object cleanup read them in the video's row.</summary>
public sealed class HoldStore(LifecycleDatabase database)
{
    /// <summary>SQL: the files of video <c>v</c>, the current one first.</summary>
    private const string Files = """
        (select v.source_key, v.file_name, true as is_current
        union all select source_key, file_name, false from video_sources where video_id = v.id and source_key is distinct from v.source_key
        order by is_current desc, source_key desc nulls last)
        """;

    private const string Select = $"""
        select v.id, v.title, v.file_name, v.hold_reason, v.hold_review_on, v.state = 'DELETED',
            array(select coalesce(file_name, 'video') from {Files} f)
        from videos v where v.hold_reason is not null
        """;

    /// <summary>Release 1.0.0 would remove the files.</summary>
    private static readonly GuardedFeature _holds = new("holds", 5);

    /// <summary>Lists holds, newest video first.</summary>
    /// <param name="onlyDue">Lists only those whose day of review has come.</param>
    public Task<List<HoldBody>> ListAsync(bool onlyDue, Page page, CancellationToken ct) =>
        database.Source.ListAsync(
            $"{Select} and v.id < $1 and (not $2 or v.hold_review_on <= current_date) order by v.id desc limit $3",
            [page.Below ?? Guid.AllBitsSet, onlyDue, page.Asked],
            Map,
            ct
        );

    public Task<HoldBody?> FindAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} and v.id = $1", [videoId], Map, ct);

    /// <summary>Lists the held videos that an account owns, or owned until its deletion.</summary>
    public Task<List<HoldBody>> OfAccountAsync(Guid userId, CancellationToken ct) =>
        database.Source.ListAsync($"{Select} and $1 in (v.owner_id, v.hold_owner_id) order by v.id", [userId], Map, ct);

    /// <returns>The object's key and the file's name, or null if the video is not held or has no such file.</returns>
    public Task<(string Key, string Name)?> FileAsync(Guid videoId, int number, CancellationToken ct) =>
        database.Source.FirstAsync<(string, string)?>(
            $"select f.source_key, f.file_name from videos v, lateral {Files} f where v.id = $1 and v.hold_reason is not null offset $2",
            [videoId, (long)number],
            row => (row.GetNullable<string>(0) ?? ObjectKeys.Source(videoId), row.GetNullable<string>(1) ?? "video"),
            ct
        );

    /// <returns>False if there is no such video, or it was deleted for good.</returns>
    public async Task<bool> PlaceAsync(Guid videoId, string reason, DateOnly reviewOn, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.UseAsync(_holds, ct);
        await transaction.LockVideoAsync(videoId, ct);
        const string Place = """
            update videos set hold_reason = $2, hold_review_on = $3
            where id = $1 and (state = any($4) or exists (select from restorable_videos where video_id = $1))
            """;
        if (await transaction.Connection.ExecuteAsync(Place, [videoId, reason, reviewOn, VideoLifecycle.VisibleNames], ct) == 0)
        {
            return false;
        }

        await transaction.AuditAsync("video.hold", videoId, [("reason", reason), ("review_on", $"{reviewOn:O}")], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Replaced files are then removed, and so is a deleted video whose time in the trash is over.</summary>
    public async Task ReleaseAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        const string Release =
            "update videos set hold_reason = null, hold_review_on = null, hold_owner_id = null where id = $1 and hold_reason is not null";
        if (await transaction.Connection.ExecuteAsync(Release, [videoId], ct) > 0)
        {
            await transaction.SweepAsync(videoId, ct);
            await transaction.AuditAsync("video.release_hold", videoId, ct);
            await transaction.CommitAsync(ct);
        }
    }

    private static HoldBody Map(NpgsqlDataReader row) =>
        new(
            row.GetGuid(0),
            OwnerFields.TitleOf(row.GetNullable<string>(1), row.GetNullable<string>(2)),
            row.GetString(3),
            row.GetFieldValue<DateOnly>(4),
            row.GetBoolean(5),
            row.GetFieldValue<string[]>(6)
        );
}
