namespace VideoPlatform.Management.Sharing;

/// <summary>Opens one playlist, video or channel without an account.</summary>
/// <param name="Id">Also the id of its signing key.</param>
public sealed record ShareLink(
    Guid Id,
    Guid OwnerId,
    string Name,
    byte[] PublicKey,
    Guid? PlaylistId,
    Guid? VideoId,
    byte[] SecretHash,
    string? PasswordHash,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    string? ChannelId = null
);

public enum ShareLinkOutcome
{
    Created,
    TooMany,

    /// <summary>The owner is suspended, or no longer has the playlist, video or channel.</summary>
    NotAllowed,
}

/// <summary>Keeps share links, each with its signing key (ADR 52). Expired links count as missing.</summary>
public sealed class ShareLinkStore(LifecycleDatabase database)
{
    /// <summary>Streaming replicas read all keys of an account every five seconds while its private videos are watched.</summary>
    public const int MaxPerOwner = 200;

    private const string Select = """
        select s.id, k.owner_id, k.name, k.public_key, s.playlist_id, s.video_id, s.secret_hash, s.password_hash, k.created_at,
            s.expires_at, s.channel_id
        from share_links s join signing_keys k on k.id = s.id and s.expires_at > now()
        """;

    public Task<ShareLink?> FindAsync(byte[] secretHash, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where s.secret_hash = $1", [secretHash], Map, ct);

    /// <param name="target">The id of a playlist, video or channel, or null for all of the account's links.</param>
    public Task<List<ShareLink>> ListAsync(Guid ownerId, string? target, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            {Select} where k.owner_id = $1 and ($2::text is null or $2 in (s.playlist_id::text, s.video_id::text, s.channel_id))
            order by s.id desc
            """,
            [ownerId, target],
            Map,
            ct
        );

    public async Task<ShareLinkOutcome> CreateAsync(ShareLink link, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        await transaction.LockAccountAsync(link.OwnerId, ct);
        var isAllowed = await connection.ScalarAsync<bool>(
            """
            select disabled_at is null
                and id in (select owner_id from playlists where id = $2::uuid union all select owner_id from videos where id = $3::uuid
                    union all select owner_id from channels where id = $4::text)
            from users where id = $1
            """,
            [link.OwnerId, link.PlaylistId, link.VideoId, link.ChannelId],
            ct
        );
        if (!isAllowed)
        {
            return ShareLinkOutcome.NotAllowed;
        }

        // Links that will never open again make room.
        await connection.ExecuteAsync(
            """
            delete from signing_keys k using share_links s
            where s.id = k.id and k.owner_id = $1 and (s.expires_at <= now() or (
                (select state from videos where id = s.video_id) = 'DELETED'
                and not exists (select from restorable_videos r where r.video_id = s.video_id)))
            """,
            [link.OwnerId],
            ct
        );
        var added = await connection.ExecuteAsync(
            """
            with added as (
                insert into signing_keys (id, owner_id, name, public_key, created_at) select $1, $2, $3, $4, $9
                where (select count(*) from signing_keys join share_links using (id) where owner_id = $2) < $11 returning id)
            insert into share_links (id, playlist_id, video_id, secret_hash, password_hash, expires_at, channel_id)
            select id, $5::uuid, $6::uuid, $7, $8::text, $10, $12::text from added
            """,
            [
                link.Id,
                link.OwnerId,
                link.Name,
                link.PublicKey,
                link.PlaylistId,
                link.VideoId,
                link.SecretHash,
                link.PasswordHash,
                link.CreatedAt,
                link.ExpiresAt,
                MaxPerOwner,
                link.ChannelId,
            ],
            ct
        );
        if (added == 0)
        {
            return ShareLinkOutcome.TooMany;
        }

        await transaction.AuditAsync("share_link.create", link.Id, [("opens", link.ChannelId ?? $"{link.PlaylistId ?? link.VideoId}")], ct);
        await transaction.CommitAsync(ct);
        return ShareLinkOutcome.Created;
    }

    /// <param name="ownerId">Null for a link of any account.</param>
    /// <returns>False if there is no such link.</returns>
    public async Task<bool> RevokeAsync(Guid id, Guid? ownerId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var deleted = await transaction.Connection.ScalarAsync<int>(
            """
            with revoked as (
                delete from signing_keys k using share_links s
                where s.id = k.id and k.id = $1 and ($2::uuid is null or k.owner_id = $2) returning 1),
            trashed as (
                delete from trashed_rows
                where source = 'signing_keys' and data ->> 'id' = $1::text and ($2 is null or user_id = $2) returning 1)
            table revoked union all table trashed
            """,
            [id, ownerId],
            ct
        );
        if (deleted > 0)
        {
            await transaction.AuditAsync("share_link.revoke", id, ct);
            await transaction.CommitAsync(ct);
        }

        return deleted > 0;
    }

    public Task ReplaceKeyAsync(Guid id, byte[] publicKey, CancellationToken ct) =>
        database.Source.ExecuteAsync("update signing_keys set public_key = $2 where id = $1", [id, publicKey], ct);

    private static ShareLink Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<ShareLink>());
}
