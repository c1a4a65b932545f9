using Lifecycle.Store.Captions;

namespace VideoPlatform.Management.Captions;

/// <param name="Views">Within <see cref="CaptionGaps.Days"/>.</param>
/// <param name="Reason">The best that it has: automatic, live, forced or none.</param>
public sealed record CaptionGap(Guid VideoId, Guid? OwnerId, string? Title, string Visibility, long Views, string Reason);

/// <summary>Finds the ready videos that have audio and no reviewed captions.</summary>
public sealed class CaptionGaps(LifecycleDatabase database)
{
    /// <summary>Recent views say where captions help now, and bound the rows that are summed.</summary>
    public const int Days = 30;

    private const string Tracks = $"from captions c where {CaptionRows.IsOfferedSql} and c.bytes > 0";

    /// <summary>Forced subtitles translate only signs and foreign speech.</summary>
    private const string IsForced = "c.language like '%-x-forced'";

    /// <summary>Lists the most watched first, and then the newest.</summary>
    /// <param name="ownerId">Null for all accounts.</param>
    public async Task<List<CaptionGap>> ListAsync(Guid? ownerId, (long Views, Guid Id)? after, int limit, CancellationToken ct)
    {
        var (views, id) = after ?? (long.MaxValue, Guid.AllBitsSet);
        var isOwned = ownerId is null ? "$1::uuid is null" : "v.owner_id = $1";
        var isCounted = ownerId is null ? "true" : "video_id in (select id from videos where owner_id = $1)";
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("set local jit = off", [], ct); // or a large library waits for the compiler
        return await transaction.Connection.ListAsync(
            $"""
            with watched as (
                select video_id, sum(counts[1])::bigint as views from viewing_days
                where day > (now() at time zone 'utc')::date - {Days} and {isCounted} group by 1),
            ranked as (
                select v.id, v.version, coalesce(w.views, 0) as views from videos v left join watched w on w.video_id = v.id
                where {isOwned} and v.state = 'READY' and (coalesce(w.views, 0), v.id) < ($2, $3)
                    and not exists (select {Tracks} and not {IsForced} and not {CaptionRows.NeedsReviewSql})
                order by 3 desc, 1 desc offset 0), -- keeps the next filter outside, because a catalogue can have megabytes
            page as (
                select id, views from ranked r
                where (select catalogue -> 'audio' <> '[]' from video_versions where video_id = r.id and version = r.version)
                order by views desc, id desc limit $4)
            select v.id as video_id, v.owner_id, coalesce(v.title, v.file_name) as title, v.privacy as visibility, page.views, coalesce((
                select case when {IsForced} then 'forced' when c.origin = 'automatic' then 'automatic' else 'live' end
                {Tracks} order by {IsForced}, c.origin limit 1), 'none') as reason
            from page join videos v using (id) order by page.views desc, v.id desc
            """,
            [ownerId, views, id, limit],
            row => row.Map(rows => rows.GetRowParser<CaptionGap>()),
            ct
        );
    }
}
