using Lifecycle.Store.Playback;
using Lifecycle.Store.Trash;
using Lifecycle.Store.Videos;

namespace Lifecycle.Store.Live;

public sealed record ChannelSettings(
    string Title,
    Visibility Visibility = Visibility.Unlisted,
    string Latency = "normal",
    int ReconnectSeconds = 60,
    int Slots = 1,
    bool Passthrough = true,
    bool Rehearsal = false,
    Guid? PlaylistId = null,
    DateTime? NextStartAt = null,
    string? TimeZone = null,
    bool PrivateRecordings = false
);

/// <param name="Refusal">Why the last push with the right key started no broadcast.</param>
public sealed record LiveChannel(
    string Id,
    Guid OwnerId,
    Guid KeySalt,
    string? Refusal,
    DateTime CreatedAt,
    ChannelSettings Settings,
    DateTime? PosterAt
)
{
    public AccessResource Resource => new(OwnerId, Settings.Visibility, Id);
}

/// <summary>Keeps channels. A channel is locked before its broadcast, so a change and a push never overlap.</summary>
public sealed class ChannelStore(LifecycleDatabase database, StreamUpdates streams, GrantedRoles roles, TrashCan trash)
{
    public const int MaxPerOwner = 20;

    private const string EndedByOwner = "Ended by its owner.";

    private const string Settings = """
        title, visibility, latency, reconnect_seconds, slots, passthrough, is_rehearsal, playlist_id, next_start_at, time_zone,
        has_private_recordings
        """;
    private const string Values = "$3, $4, $5, $6, $7, $8, $9, (select id from playlists where id = $10 and owner_id = $2), $11, $12, $13";
    private const string Columns = $"""
        id, owner_id, key_salt, refusal, created_at, poster_at, {Settings},
        is_rehearsal as rehearsal, has_private_recordings as private_recordings
        """;

    /// <returns><see langword="null"/> if the owner has <see cref="MaxPerOwner"/>.</returns>
    public async Task<LiveChannel?> CreateAsync(Guid ownerId, ChannelSettings settings, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended($1, 0))", [$"channels of {ownerId}"], ct);
        var insert = $"""
            insert into channels (id, owner_id, {Settings})
            select $1, $2, {Values} where (select count(*) from channels where owner_id = $2) < {MaxPerOwner}
            """;
        return await CommitAsync(transaction, "channel.create", insert, ValuesOf(ChannelIds.New(), ownerId, settings), ct);
    }

    public Task<LiveChannel?> FindAsync(string id, CancellationToken ct) =>
        database.Source.FirstAsync($"select {Columns} from channels where id = $1", [id], Map, ct);

    /// <returns>The channel, and the caller with its role for it. <see langword="null"/> if there is none.</returns>
    public async Task<(LiveChannel Channel, Principal Caller)?> FindForAsync(string? id, Principal caller, CancellationToken ct) =>
        ChannelIds.IsValid(id) && await FindAsync(id, ct) is { } channel
            ? (channel, await roles.ForChannelAsync(caller, channel.Resource, ct))
            : null;

    public Task<List<LiveChannel>> ListAsync(Guid ownerId, CancellationToken ct) =>
        database.Source.ListAsync($"select {Columns} from channels where owner_id = $1 order by created_at desc", [ownerId], Map, ct);

    public Task<bool> OwnsPlaylistAsync(Guid ownerId, Guid playlistId, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select true from playlists where id = $1 and owner_id = $2", [playlistId, ownerId], ct);

    /// <summary>The database converts the times, so its list counts.</summary>
    public Task<bool> KnowsTimeZoneAsync(string name, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>("select true from pg_timezone_names where name = $1", [name], ct);

    public Task<byte[]?> PosterAsync(string id, CancellationToken ct) =>
        database.Source.ScalarAsync<byte[]>("select poster from channels where id = $1", [id], ct);

    /// <param name="jpeg"><see langword="null"/> removes the poster.</param>
    public async Task<LiveChannel?> SetPosterAsync(string id, byte[]? jpeg, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        const string Update = "update channels set poster = $2::bytea, poster_at = case when $2 is not null then now() end where id = $1";
        return await CommitAsync(transaction, "channel.update", Update, [id, jpeg], ct);
    }

    /// <summary>Leaves out unpublished recordings, which a channel adds to its playlist like any other.</summary>
    public async Task<List<VideoDetails>> PublishedAsync(List<VideoDetails> videos, CancellationToken ct)
    {
        var unpublished = await database.Source.ListAsync(
            $"select v.id from streams s join videos v on v.id = s.video_id where s.video_id = any($1) and {AccessSql.IsUnpublished}",
            [videos.Select(video => video.Id).ToArray()],
            row => row.GetGuid(0),
            ct
        );
        return videos.FindAll(video => !unpublished.Contains(video.Id));
    }

    /// <summary>Lists the newest recordings that the channel's tokens open.</summary>
    public Task<List<VideoDetails>> RecordingsAsync(LiveChannel channel, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select {VideoStore.Columns} {VideoStore.Tables} where v.id = any(array(
                select v.id from streams s join videos v on v.id = s.video_id
                where s.channel_id = $1 and {AccessSql.Channel} is not null and v.owner_id = $2 and v.state = any($3)
                order by s.accepted_at desc limit $4))
            order by v.created_at desc
            """,
            [channel.Id, channel.OwnerId, VideoLifecycle.VisibleNames, Playlists.VideoPlaylist.MaxVideos],
            VideoStore.Map,
            ct
        );

    /// <summary>
    /// A new audience also applies to broadcasts that are no video yet. A rehearsal and a real broadcast never share a recording, so a
    /// change between them ends the running one.
    /// </summary>
    public async Task<LiveChannel?> UpdateAsync(string id, Func<ChannelSettings, ChannelSettings> change, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockAsync(transaction, id, ct) is not { } channel)
        {
            return null;
        }

        var settings = change(channel.Settings);
        if (settings.Rehearsal != channel.Settings.Rehearsal)
        {
            await EndBroadcastAsync(transaction, id, settings.Rehearsal ? "A rehearsal has begun." : "The rehearsal is over.", ct);
        }

        await transaction.Connection.ExecuteAsync(
            """
            update streams s set metadata = metadata || jsonb_build_object('visibility', $2),
                has_private_recording = $3 or has_private_recording and ended_at is not null
            where channel_id = $1 and not is_rehearsal and (metadata ->> 'visibility', has_private_recording) <> ($2, $3)
                and not exists (select from videos where id = s.video_id)
            """,
            [id, settings.Visibility.Name(), settings.PrivateRecordings],
            ct
        );
        const string Update = $"update channels set ({Settings}) = ({Values}) where id = $1";
        return await CommitAsync(transaction, "channel.update", Update, ValuesOf(id, channel.OwnerId, settings), ct);
    }

    public async Task<LiveChannel?> RotateKeyAsync(string id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        return await CommitAsync(transaction, "channel.rotate_key", "update channels set key_salt = default where id = $1", [id], ct);
    }

    /// <summary>Ends the running broadcast, if there is one.</summary>
    public async Task<LiveChannel?> EndAsync(string id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await LockAsync(transaction, id, ct);
        await EndBroadcastAsync(transaction, id, EndedByOwner, ct);
        return await CommitAsync(transaction, "channel.end", "update channels set refusal = null where id = $1", [id], ct);
    }

    /// <summary>Moves it to the trash. Its broadcasts and their recordings stay.</summary>
    public async Task<LiveChannel?> DeleteAsync(string id, CancellationToken ct)
    {
        var period = await trash.PeriodAsync(ct);
        await using var transaction = await database.BeginAsync(ct);
        await TrashCan.LockAsync(transaction, ct);
        if (await LockAsync(transaction, id, ct) is not { } channel)
        {
            return null;
        }

        await EndBroadcastAsync(transaction, id, EndedByOwner, ct);
        await TrashCan.PutAsync(transaction, "channel", id, period, ct);
        await transaction.Connection.ExecuteAsync("delete from channels where id = $1", [id], ct);
        await transaction.AuditAsync("channel.delete", id, [("name", channel.Settings.Title)], ct);
        await transaction.CommitAsync(ct);
        return channel;
    }

    /// <summary>
    /// Gives an account's channels, with their broadcasts, to another. Keys and restream targets are the former owner's secrets, so the
    /// channels get new keys, and send to no target until the new owner turns it on.
    /// </summary>
    /// <returns>The number of channels.</returns>
    internal async Task<int> TransferAsync(LifecycleTransaction transaction, Guid from, Guid to, CancellationToken ct)
    {
        var ids = await transaction.Connection.ListAsync(
            "update channels set owner_id = $2, key_salt = default where owner_id = $1 returning id",
            [from, to],
            row => row.GetString(0),
            ct
        );
        foreach (var id in ids)
        {
            await EndBroadcastAsync(transaction, id, "The channel has a new owner.", ct);
            await transaction.AuditAsync("channel.transfer", id, [("from", $"{from}"), ("to", $"{to}")], ct);
        }

        await transaction.Connection.ExecuteAsync(
            """
            with paused as (update restream_targets set is_enabled = false where channel_id = any($1))
            update streams set owner_id = $2 where channel_id = any($1)
            """,
            [ids.ToArray(), to],
            ct
        );
        return ids.Count;
    }

    /// <summary>Lets the members of a recording's channel and playlists watch it. It stays private.</summary>
    public async Task PublishAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        const string Publish = "update streams set has_private_recording = false where video_id = $1 and has_private_recording";
        if (await transaction.Connection.ExecuteAsync(Publish, [videoId], ct) > 0)
        {
            await transaction.AuditAsync("video.publish", videoId, ct);
            await transaction.CommitAsync(ct);
        }
    }

    internal static Task<LiveChannel?> LockAsync(LifecycleTransaction transaction, string id, CancellationToken ct) =>
        transaction.Connection.FirstAsync($"select {Columns} from channels where id = $1 for no key update", [id], Map, ct);

    internal static Task<string?> RunningAsync(LifecycleTransaction transaction, string id, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<string>(
            "select id from streams where channel_id = $1 and status not in ('COMPLETE', 'FAILED')",
            [id],
            ct
        );

    private static async Task<LiveChannel?> CommitAsync(
        LifecycleTransaction transaction,
        string action,
        string sql,
        object?[] values,
        CancellationToken ct
    )
    {
        var channel = await transaction.Connection.FirstAsync($"{sql} returning {Columns}", values, Map, ct);
        if (channel is not null)
        {
            await transaction.AuditAsync(action, channel.Id, ct);
            await transaction.CommitAsync(ct);
        }

        return channel;
    }

    private static object?[] ValuesOf(string id, Guid ownerId, ChannelSettings s) =>
        [
            id,
            ownerId,
            s.Title,
            s.Visibility.Name(),
            s.Latency,
            s.ReconnectSeconds,
            s.Slots,
            s.Passthrough,
            s.Rehearsal,
            s.PlaylistId,
            s.NextStartAt,
            s.TimeZone,
            s.PrivateRecordings,
        ];

    private static LiveChannel Map(NpgsqlDataReader row) =>
        row.Map(rows => rows.GetRowParser<LiveChannel>(), nameof(LiveChannel.Settings)) with
        {
            Settings = row.Map(rows => rows.GetRowParser<ChannelSettings>()),
        };

    private async Task EndBroadcastAsync(LifecycleTransaction transaction, string id, string reason, CancellationToken ct)
    {
        if (await RunningAsync(transaction, id, ct) is { } streamId)
        {
            await streams.EndAsync(transaction, streamId, reason, ct);
        }
    }
}
