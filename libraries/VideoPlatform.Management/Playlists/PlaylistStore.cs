using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Playlists;
using Lifecycle.Store.Trash;
using Lifecycle.Store.Webhooks;

namespace VideoPlatform.Management.Playlists;

/// <summary>Keeps playlists. A playlist's row is locked after accounts and videos.</summary>
public sealed class PlaylistStore(LifecycleDatabase database, TrashCan trash)
{
    /// <summary>$1 is the names of the visible states. The offset makes Postgres read each video by its id.</summary>
    private const string Select = """
        select l.id, l.owner_id, l.title, l.description, l.visibility, l.video_ids,
            array(select i.id from unnest(l.video_ids) with ordinality i (id, place),
                lateral (select owner_id, state from videos where id = i.id offset 0) v
                where v.state = any($1) and (v.owner_id = l.owner_id
                    or v.owner_id = (select added_by from playlist_entries where playlist_id = l.id and video_id = i.id))
                order by i.place) as visible_ids,
            l.created_at, l.updated_at
        from playlists l join users u on u.id = l.owner_id and u.closed_at is null
        """;

    public Task<VideoPlaylist?> FindAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where l.id = $2", [VideoLifecycle.VisibleNames, id], Map, ct);

    /// <summary>Lists an account's playlists, newest first.</summary>
    /// <param name="visibilities">Null for all.</param>
    public Task<List<VideoPlaylist>> ListAsync(Guid ownerId, Visibility[]? visibilities, Guid? below, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"{Select} where l.owner_id = $2 and l.id < $3 and ($4::text[] is null or l.visibility = any($4)) order by l.id desc limit $5",
            [VideoLifecycle.VisibleNames, ownerId, below ?? Guid.AllBitsSet, visibilities?.Select(VisibilityNames.Name).ToArray(), most],
            Map,
            ct
        );

    /// <summary>Lists the playlists that an account owns or edits, newest first.</summary>
    public Task<List<VideoPlaylist>> ListEditableAsync(Guid userId, Guid? below, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            {Select} where l.id < $3 and l.id = any(array(
                select id from playlists where owner_id = $2
                union select playlist_id from user_grants where user_id = $2 and role = 'editor'))
            order by l.id desc limit $4
            """,
            [VideoLifecycle.VisibleNames, userId, below ?? Guid.AllBitsSet, most],
            Map,
            ct
        );

    /// <summary>Reads the visible videos in the playlist's order.</summary>
    public Task<List<VideoDetails>> VideosAsync(VideoPlaylist playlist, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select {VideoStore.Columns} {VideoStore.Tables}
            where v.id = any($1) and v.state = any($2) order by array_position($1, v.id)
            """,
            [playlist.VisibleIds.ToArray(), VideoLifecycle.VisibleNames],
            VideoStore.Map,
            ct
        );

    /// <summary>Reads the visible videos, and those that would be visible if their deletion were undone.</summary>
    public Task<List<VideoDetails>> VideosWithRestorableAsync(Guid id, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select {VideoStore.Columns} {VideoStore.Tables}
            where v.id = any(array(select unnest(visible_ids) from ({Select} where l.id = $2) l))
                and (v.state <> 'DELETED' or exists (select from restorable_videos r where r.video_id = v.id and r.until > now()))
            """,
            [VideoLifecycle.VisibleNames.Append("DELETED").ToArray(), id],
            VideoStore.Map,
            ct
        );

    /// <param name="fill">Gets an empty, private playlist.</param>
    public async Task<PlaylistOutcome> CreateAsync(Guid id, Guid ownerId, Func<VideoPlaylist, VideoPlaylist> fill, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(ownerId, ct);
        var added = await transaction.Connection.ExecuteAsync(
            "insert into playlists (id, owner_id, title) select $1, $2, '' where (select count(*) from playlists where owner_id = $2) < $3",
            [id, ownerId, VideoPlaylist.MaxPerOwner],
            ct
        );
        return added == 0 ? PlaylistOutcome.TooManyPlaylists : await SaveAsync(transaction, id, new(ownerId), fill, isNew: true, ct);
    }

    /// <summary>Changes a playlist under a lock, so that no other change is lost.</summary>
    public async Task<PlaylistOutcome> ChangeAsync(
        Guid id,
        Principal caller,
        Func<VideoPlaylist, VideoPlaylist> change,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        return await SaveAsync(transaction, id, caller, change, isNew: false, ct);
    }

    /// <summary>Moves a playlist to the trash, with its grants and links. Its videos stay.</summary>
    public async Task DeleteAsync(VideoPlaylist playlist, CancellationToken ct)
    {
        var period = await trash.PeriodAsync(ct);
        await using var transaction = await database.BeginAsync(ct);
        await TrashCan.LockAsync(transaction, ct);
        await transaction.LockAccountAsync(playlist.OwnerId, ct); // no link is created meanwhile
        await TrashCan.PutAsync(transaction, "playlist", playlist.Id, period, ct);
        await transaction.Connection.ExecuteAsync(
            "delete from signing_keys where id in (select id from share_links where playlist_id = $1)",
            [playlist.Id],
            ct
        );
        if (await transaction.Connection.ExecuteAsync("delete from playlists where id = $1", [playlist.Id], ct) > 0)
        {
            await transaction.AuditAsync("playlist.delete", playlist.Id, [("name", playlist.Title)], ct);
            await NotifyAsync(transaction, WebhookEvents.PlaylistDeleted, playlist, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Lets playlists follow their videos to another account, and revokes the former owner's share links.</summary>
    internal static Task<int> TransferAsync(LifecycleTransaction transaction, Guid from, Guid to, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            """
            with revoked as (delete from signing_keys k using share_links s where s.id = k.id and k.owner_id = $1)
            update playlists set owner_id = $2 where owner_id = $1
            """,
            [from, to],
            ct
        );

    /// <summary>For webhooks, a playlist that is back from the trash is a new one.</summary>
    internal static async Task RestoredAsync(LifecycleTransaction transaction, Guid id, CancellationToken ct)
    {
        var playlist = await transaction.Connection.FirstAsync($"{Select} where l.id = $2", [VideoLifecycle.VisibleNames, id], Map, ct);
        await NotifyAsync(transaction, WebhookEvents.PlaylistCreated, playlist!, ct);
    }

    private static async Task<PlaylistOutcome> SaveAsync(
        LifecycleTransaction transaction,
        Guid id,
        Principal caller,
        Func<VideoPlaylist, VideoPlaylist> change,
        bool isNew,
        CancellationToken ct
    )
    {
        var connection = transaction.Connection;
        await connection.ExecuteAsync("select from playlists where id = $1 for no key update", [id], ct);
        if (await connection.FirstAsync($"{Select} where l.id = $2", [VideoLifecycle.VisibleNames, id], Map, ct) is not { } old)
        {
            return PlaylistOutcome.Missing;
        }

        var next = change(old);
        var owners = await connection.ListAsync(
            """
            select id, owner_id, state = any($2) from videos v
            where id = any($1) and (state <> 'DELETED' or exists (select from restorable_videos r where r.video_id = v.id))
            """,
            [old.VideoIds.Union(next.VideoIds).ToArray(), VideoLifecycle.VisibleNames],
            row => new PlaylistVideo(row.GetGuid(0), row.GetNullable<Guid?>(1), row.GetBoolean(2)),
            ct
        );
        PlaylistChange edit = new(old, next, caller, owners.ToDictionary(video => video.Id));
        if (edit.Refusal() is { } refusal)
        {
            return refusal;
        }

        var changed = await connection.ExecuteAsync(
            """
            update playlists set title = $2, description = $3, visibility = $4, video_ids = $5, updated_at = now()
            where id = $1 and (title, description, visibility, video_ids) <> ($2, $3, $4, $5)
            """,
            [id, next.Title, next.Description, next.Visibility.Name(), edit.Order()],
            ct
        );
        if (edit.Contributed() is [_, ..] contributed)
        {
            await connection.ExecuteAsync(
                "update playlist_entries set added_by = $3 where playlist_id = $1 and video_id = any($2)",
                [id, contributed, caller.UserId],
                ct
            );
        }

        if (isNew || changed > 0)
        {
            await transaction.AuditAsync(isNew ? "playlist.create" : "playlist.update", id, [("visibility", next.Visibility.Name())], ct);
            await NotifyAsync(transaction, isNew ? WebhookEvents.PlaylistCreated : WebhookEvents.PlaylistUpdated, next, ct);
            await transaction.CommitAsync(ct);
        }

        return PlaylistOutcome.Saved;
    }

    private static Task NotifyAsync(LifecycleTransaction transaction, string name, VideoPlaylist playlist, CancellationToken ct) =>
        WebhookOutbox.PublishAsync(
            transaction,
            playlist.OwnerId,
            name,
            new(playlist.Id, playlist.Title, playlist.Visibility.Name()),
            WebhookJson.Default.PlaylistEventData,
            ct
        );

    private static VideoPlaylist Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<VideoPlaylist>());
}
