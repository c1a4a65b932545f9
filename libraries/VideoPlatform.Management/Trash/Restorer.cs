using Lifecycle.Store.Live;
using Lifecycle.Store.Playlists;
using Lifecycle.Store.Trash;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Playlists;

namespace VideoPlatform.Management.Trash;

public enum RestoreOutcome
{
    Restored,
    Missing,
    TooMany,
    NameTaken,

    /// <summary>A launch has made a new group for the same course of a learning platform.</summary>
    CourseTaken,
}

/// <summary>Puts back the rows that the function <c>move_to_trash</c> has kept (ADR 84).</summary>
public sealed class Restorer(LifecycleDatabase database)
{
    /// <summary>The tables, each after those that it refers to, and which of their rows <c>r</c> still have a place.</summary>
    private static readonly (string Table, string Condition)[] _tables =
    [
        ("signing_keys", "true"),
        ("share_links", "exists (select from signing_keys where id = r.id)"),
        ("playlist_entries", "true"),
        ("restream_targets", "true"),
        ("group_members", "true"),
        ("grants", "true"),
        ("offers", "r.expires_at > now()"),
        ("completion_requests", "true"),
        ("completions", "exists (select from completion_requests where playlist_id = r.playlist_id)"),
        ("lti_courses", "true"),
        ("lti_links", "true"),
        ("lti_uses", "exists (select from lti_courses where group_id = r.group_id)"),
        ("lti_scores", "exists (select from lti_identities where id = r.identity_id)"),
        ("lti_progress", "exists (select from lti_scores where id = r.score_id)"),
    ];

    /// <summary>A row that also belongs to another entry waits there. One whose other side no longer exists is dropped.</summary>
    private static readonly string[] _preparations =
    [
        """
            update trashed_rows r set entry_id = t.id from trash t
            where r.entry_id = $1 and t.id <> $1 and t.id in (data ->> 'group_id', data ->> 'playlist_id', data ->> 'channel_id')
            """,
        """
            delete from trashed_rows r where entry_id = $1 and (
                user_id is not null and not exists (select from users where id = r.user_id and closed_at is null and left_at is null)
                or data ->> 'group_id' is not null and not exists (select from groups where id = (data ->> 'group_id')::uuid)
                or data ->> 'playlist_id' is not null and not exists (select from playlists where id = (data ->> 'playlist_id')::uuid)
                or data ->> 'channel_id' is not null and not exists (select from channels where id = data ->> 'channel_id'))
            """,
        """
            update trashed_rows set data = data || jsonb_build_object('spared_until', now() + interval '30 days')
            where entry_id = $1 and source = 'completions'
            """,
        "update trashed_rows set data = data - 'watched' where entry_id = $1 and source = 'lti_scores'", // lti_progress has that and more
        "delete from playlist_entries where playlist_id::text = $1", // a trigger has made them again, without who has added them
    ];

    private const string Relink = """
        with kept as (select source, data from trashed_rows where entry_id = $1),
        broadcasts as (update streams set channel_id = $1 from kept where source = 'streams.channel_id' and id = data ->> 'id'),
        recorded as (
            update channels c set playlist_id = l.id from kept join playlists l on l.id::text = data ->> 'playlist_id'
            where source = 'channels.playlist_id' and c.id = data ->> 'channel_id' and c.playlist_id is null and c.owner_id = l.owner_id)
        update lti_scores s set link_id = l.id from kept join lti_links l on l.id::text = data ->> 'link_id'
        where source = 'lti_scores.link_id' and s.id::text = data ->> 'id' and s.link_id is null
        """;

    /// <summary>Restores a playlist, a channel or a group.</summary>
    public async Task<RestoreOutcome> RestoreAsync(TrashEntry entry, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        await TrashCan.LockAsync(transaction, ct);
        await LockedAccount.LockAdminsAsync(transaction, ct); // as every change of an account does, so that none runs meanwhile
        await (entry.OwnerId is { } ownerId ? transaction.LockAccountAsync(ownerId, ct) : Task.CompletedTask);
        const string Lock = """
            select true from trash t where id = $1 and until > now() and owner_id is not distinct from $2::uuid and is_takedown = $3
                and not exists (select from users where id = t.owner_id and closed_at is not null) for update
            """;
        if (!await connection.ScalarAsync<bool>(Lock, [entry.Id, entry.OwnerId, entry.IsTakedown], ct))
        {
            return RestoreOutcome.Missing;
        }

        if (await RefusalAsync(connection, entry, ct) is { } refusal)
        {
            return refusal;
        }

        if (await InsertAsync(connection, entry.Id, $"{entry.Kind}s", "true", ct) == 0)
        {
            return RestoreOutcome.NameTaken;
        }

        foreach (var statement in _preparations)
        {
            await connection.ExecuteAsync(statement, [entry.Id], ct);
        }

        foreach (var (table, condition) in _tables)
        {
            await InsertAsync(connection, entry.Id, table, condition, ct);
        }

        await connection.ExecuteAsync(Relink, [entry.Id], ct);
        await connection.ExecuteAsync("delete from trash where id = $1", [entry.Id], ct);
        await (entry.Kind == "playlist" ? PlaylistStore.RestoredAsync(transaction, Guid.Parse(entry.Id), ct) : Task.CompletedTask);
        await transaction.AuditAsync($"{entry.Kind}.restore", entry.Id, ct);
        await transaction.CommitAsync(ct);
        return RestoreOutcome.Restored;
    }

    private static async Task<RestoreOutcome?> RefusalAsync(NpgsqlConnection connection, TrashEntry entry, CancellationToken ct)
    {
        const string IsCourseTaken = """
            select true from trashed_rows t, jsonb_populate_record(null::lti_courses, t.data) r
                join lti_courses using (platform_id, deployment_id, context_id) where t.entry_id = $1 and t.source = 'lti_courses'
            """;
        if (entry.Kind == "group")
        {
            return await connection.ScalarAsync<bool>(IsCourseTaken, [entry.Id], ct) ? RestoreOutcome.CourseTaken : null;
        }

        var owned = await connection.ScalarAsync<long>($"select count(*) from {entry.Kind}s where owner_id = $1", [entry.OwnerId], ct);
        return owned < (entry.Kind == "playlist" ? VideoPlaylist.MaxPerOwner : ChannelStore.MaxPerOwner) ? null : RestoreOutcome.TooMany;
    }

    /// <summary>Inserts only the columns that the rows have, so that a revoked key and a newer column get their defaults.</summary>
    private static async Task<int> InsertAsync(NpgsqlConnection connection, string id, string table, string condition, CancellationToken ct)
    {
        var shapes = await connection.ListAsync(
            """
            select keys,
                (select string_agg(quote_ident(attname), ', ') from pg_attribute where attrelid = $2::regclass and attname = any(keys))
            from (select distinct array(select jsonb_object_keys(data)) as keys
                from trashed_rows where entry_id = $1 and source = $2) shapes
            """,
            [id, table],
            row => (Keys: row.GetFieldValue<string[]>(0), Columns: row.GetString(1)),
            ct
        );
        var inserted = 0;
        foreach (var (keys, columns) in shapes)
        {
            inserted += await connection.ExecuteAsync(
                $"""
                insert into {table} ({columns}) select {columns} from (
                    select r.* from trashed_rows t, jsonb_populate_record(null::{table}, t.data) r
                    where t.entry_id = $1 and t.source = $2 and array(select jsonb_object_keys(t.data)) = $3 and {condition}) kept
                on conflict do nothing
                """,
                [id, table, keys],
                ct
            );
        }

        return inserted;
    }
}
