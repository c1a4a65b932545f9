using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Moderation;

namespace VideoPlatform.Management.Trash;

/// <param name="Kind">video, playlist, channel or group.</param>
/// <param name="Until">When it is deleted for good, unless it is held.</param>
/// <param name="IsTakedown">Whether an admin has deleted it from another account. Only admins see such an entry.</param>
/// <param name="IsHeld">Whether an admin's hold keeps it beyond that time.</param>
/// <param name="Bytes">What a video stores.</param>
/// <param name="Owner">Only for admins.</param>
public sealed record TrashEntry(
    string Id,
    string Kind,
    string Title,
    DateTimeOffset DeletedAt,
    DateTimeOffset Until,
    bool IsTakedown,
    bool IsHeld,
    long? Bytes,
    [property: JsonIgnore] Guid? OwnerId,
    AccountName? Owner = null
);

/// <summary>Lists what is in the trash, and deletes it for good.</summary>
public sealed class TrashStore(LifecycleDatabase database)
{
    private const int Batch = 20;

    private const string Columns = "id, kind, title, deleted_at, until, is_takedown, is_held, bytes, owner_id, file_name";

    private const string Videos = $"""
        select v.id::text as id, 'video' as kind, v.title, v.updated_at as deleted_at, r.until, v.taken_down_at is not null as is_takedown,
            v.hold_reason is not null as is_held, (select source + renditions + outputs from video_usage where video_id = v.id) as bytes,
            v.owner_id, v.file_name
        from restorable_videos r join videos v on v.id = r.video_id where {VideoStore.IsRestorableSql}
        """;

    private const string Others =
        "select id, kind, title, deleted_at, until, is_takedown, false, null::bigint, owner_id, null from trash where until > now()";

    /// <summary>Lists the entries, the last deletion first.</summary>
    /// <param name="ownerId">Null for all.</param>
    public Task<List<TrashEntry>> ListAsync(Guid? ownerId, bool isAdmin, (DateTime At, string Id)? below, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select {Columns} from ({Videos} union all {Others}) e
            where ($1::uuid is null or owner_id = $1) and ($2 or not is_takedown)
                and ($3::timestamptz is null or (deleted_at, id) < ($3, $4::text))
            order by deleted_at desc, id desc limit $5
            """,
            [ownerId, isAdmin, below?.At, below?.Id, most],
            Map,
            ct
        );

    public Task<TrashEntry?> FindAsync(string id, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"select {Columns} from ({Videos} and v.id = $2::uuid union all {Others} and id = $1) e",
            [id, Guid.TryParseExact(id, "D", out var videoId) ? videoId : null],
            Map,
            ct
        );

    /// <returns>False if it was restored, taken down or held meanwhile.</returns>
    public async Task<bool> PurgeAsync(TrashEntry entry, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var sql = "delete from trash where id = $1 and is_takedown = $2";
        if (entry.Kind == "video")
        {
            await transaction.LockVideoAsync(Guid.Parse(entry.Id), ct);
            sql = """
                update restorable_videos r set until = now() from videos v
                where v.id = $1::uuid and r.video_id = v.id and v.hold_reason is null and (v.taken_down_at is not null) = $2
                """;
        }

        if (await transaction.Connection.ExecuteAsync(sql, [entry.Id, entry.IsTakedown], ct) == 0)
        {
            return false;
        }

        await transaction.AuditAsync($"{entry.Kind}.purge", entry.Id, [("name", entry.Kind == "video" ? null : entry.Title)], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    public async Task DeleteExpiredAsync(CancellationToken ct)
    {
        const string Delete = """
            delete from trash where id = any(array(select id from trash where until <= now() limit $1 for update skip locked))
            """;
        while (await database.Source.ExecuteAsync(Delete, [Batch], ct) == Batch) { }
    }

    /// <summary>Does to an account's trash what a transfer does to its playlists and channels.</summary>
    internal static Task TransferAsync(LifecycleTransaction transaction, Guid from, Guid to, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            """
            with moved as (update trash set owner_id = $2 where owner_id = $1 returning id),
            revoked as (delete from trashed_rows where entry_id in (table moved) and source in ('signing_keys', 'share_links')),
            broadcasts as (
                update streams set owner_id = $2 where owner_id = $1
                    and id in (select data ->> 'id' from trashed_rows where entry_id in (table moved) and source = 'streams.channel_id'))
            update trashed_rows set data = data - 'key_salt' || case source
                when 'restream_targets' then jsonb_build_object('is_enabled', false) else jsonb_build_object('owner_id', $2) end
            where entry_id in (table moved) and source in ('playlists', 'channels', 'restream_targets')
            """,
            [from, to],
            ct
        );

    private static TrashEntry Map(NpgsqlDataReader row) =>
        new(
            row.GetString(0),
            row.GetString(1),
            OwnerFields.TitleOf(row.GetNullable<string>(2), row.GetNullable<string>(9)),
            row.GetFieldValue<DateTimeOffset>(3),
            row.GetFieldValue<DateTimeOffset>(4),
            row.GetBoolean(5),
            row.GetBoolean(6),
            row.GetNullable<long?>(7),
            row.GetNullable<Guid?>(8)
        );
}
