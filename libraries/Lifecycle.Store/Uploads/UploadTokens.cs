using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Versions;

namespace Lifecycle.Store.Uploads;

/// <summary>Lets a client without an account upload one video for the token's owner.</summary>
/// <param name="MaxBytes">The largest accepted file.</param>
/// <param name="Fields">What the token fixes for its video.</param>
/// <param name="ExpiresAt">No upload can begin after this. One that has begun can be finished.</param>
/// <param name="VideoId">The token's latest upload. It has no row if it failed.</param>
public sealed record UploadToken(
    Guid Id,
    Guid OwnerId,
    long MaxBytes,
    UploadFields Fields,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    Guid? VideoId
)
{
    /// <summary>The video whose file the upload replaces, or <see langword="null"/> if it makes a new video.</summary>
    public Guid? Replaces { get; init; }
}

/// <param name="KeptFor">How long the upload can need the token from now on, even if it expires.</param>
public sealed record UploadTokenUse(Guid TokenId, TimeSpan KeptFor, Guid? Replaces = null);

/// <summary>
/// The token cannot begin an upload. Routes do not catch this: it is answered in one place, like
/// <see cref="Limiting.QuotaExceededException"/>.
/// </summary>
/// <param name="isBusy">
/// Whether another request is sending or completing the token's upload. Otherwise the token was used, has expired or was revoked.
/// </param>
public sealed class UploadTokenException(bool isBusy)
    : Exception(isBusy ? "Another request uses the upload token." : "The upload token was used, has expired or was revoked.")
{
    public bool IsBusy => isBusy;
}

/// <summary>
/// Stores upload tokens as SHA-256 hashes. A token makes at most one video: each upload begins under a lock on the token's row, and removes
/// the token's earlier upload if that was interrupted.
/// </summary>
public sealed class UploadTokens(LifecycleDatabase database)
{
    private const string MayUpload = "u.closed_at is null and u.disabled_at is null and u.role <> 'viewer'";

    private const string Columns =
        "t.id, t.owner_id, t.max_bytes, t.title, t.visibility, t.created_at, t.expires_at, t.video_id, t.description, t.tags, t.replaces";

    /// <param name="most">Unexpired tokens that an account can have.</param>
    /// <returns>The token, or <see langword="null"/> if the account has <paramref name="most"/> tokens.</returns>
    public async Task<UploadToken?> CreateAsync(
        Guid ownerId,
        byte[] hash,
        long maxBytes,
        UploadFields fields,
        Guid? replaces,
        bool removesOlder,
        TimeSpan life,
        int most,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.LockAccountAsync(ownerId, ct);
        var token = await transaction.Connection.FirstAsync(
            $"""
            insert into upload_tokens as t (
                id, owner_id, hash, max_bytes, title, visibility, expires_at, kept_until, description, tags, replaces, removes_older)
            select $1, u.id, $3, $4, $5, $6, now() + $7, now() + $7, $9, $10, $11::uuid, $12 from users u
            where u.id = $2 and {MayUpload}
            and (select count(*) from (select from upload_tokens o where o.owner_id = u.id and o.expires_at > now() limit $8) open) < $8
            returning {Columns}
            """,
            [
                Guid.CreateVersion7(),
                ownerId,
                hash,
                maxBytes,
                fields.Title,
                fields.Visibility?.Name(),
                life,
                (long)most,
                fields.Description,
                fields.Tags?.ToArray(),
                replaces,
                removesOlder,
            ],
            Map,
            ct
        );
        if (token is not null)
        {
            await transaction.AuditAsync("upload_token.create", token.Id, ct);
        }

        await transaction.CommitAsync(ct);
        return token;
    }

    /// <returns>
    /// The token, or <see langword="null"/> if it was revoked, has expired without an upload, or belongs to a closed account.
    /// </returns>
    public Task<UploadToken?> FindAsync(byte[] hash, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select {Columns} from upload_tokens t join users u on u.id = t.owner_id
            where t.hash = $1 and t.kept_until > now() and {MayUpload} and (t.replaces is null
                or exists (select from videos v where v.id = t.replaces and v.state = 'READY' and v.owner_id = t.owner_id))
            """,
            [hash],
            Map,
            ct
        );

    /// <summary>Tokens that can still make a video, newest first.</summary>
    /// <param name="below">The last id of the previous page, or null for the first page.</param>
    public async Task<IReadOnlyList<UploadToken>> ListOpenAsync(Guid ownerId, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select {Columns} from upload_tokens t left join videos v on v.id = t.video_id and v.state <> 'ABORTING'
            where t.owner_id = $1 and (v.state = 'UPLOADING' or (v.id is null and t.expires_at > now()))
            and ($2::uuid is null or t.id < $2) order by t.id desc limit $3
            """,
            [ownerId, below, most],
            Map,
            ct
        );

    /// <returns>Null if there is none.</returns>
    public Task<KeyResult?> FindVideoAsync(Guid tokenId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select v.source_sha256, v.source_xxh128, v.id from videos v join upload_tokens t on t.video_id = v.id
            where t.id = $1 and v.state not in ('UPLOADING', 'COMPLETING', 'ABORTING') and not {VersionJobs.ReplacedNothingSql}
            """,
            [tokenId],
            row => new KeyResult(KeyOutcome.Answered, row.GetGuid(2), SourceHashes.Map(row)),
            ct
        );

    /// <summary>Deletes a token, and aborts its unfinished upload. A finished video stays.</summary>
    /// <returns>False if the account has no such token.</returns>
    public async Task<bool> RevokeAsync(Guid ownerId, Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.Connection.FirstAsync(
                "delete from upload_tokens where id = $1 and owner_id = $2 returning video_id",
                [id, ownerId],
                row => new Held(row.GetNullable<Guid?>(0)),
                ct
            )
            is not { } held
        )
        {
            return false;
        }

        if (held.VideoId is { } videoId && await transaction.LockVideoAsync(videoId, ct) is { State: VideoState.Uploading } video)
        {
            await AbortAsync(transaction, video, ct);
        }

        await transaction.AuditAsync("upload_token.revoke", id, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    public Task DeleteExpiredAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from upload_tokens where kept_until < now()", [], ct);

    /// <summary>Locks a token for a new upload. Must run before the account is locked.</summary>
    /// <returns>The token's earlier upload, if any.</returns>
    /// <exception cref="UploadTokenException">The token has expired or was revoked, or its owner's account was closed.</exception>
    internal static async Task<Guid?> LockAsync(LifecycleTransaction transaction, UploadTokenUse use, CancellationToken ct) =>
        await transaction.Connection.FirstAsync(
            $"""
            select video_id from upload_tokens t where id = $1 and expires_at > now()
            and exists (select from users u where u.id = t.owner_id and {MayUpload}) for update
            """,
            [use.TokenId],
            row => new Held(row.GetNullable<Guid?>(0)),
            ct
        )
            is { } held
            ? held.VideoId
            : throw new UploadTokenException(isBusy: false);

    /// <summary>Makes a new upload the token's only one.</summary>
    /// <param name="earlier">The result of <see cref="LockAsync"/>.</param>
    /// <exception cref="UploadTokenException">The earlier upload is in progress or has become a video.</exception>
    internal static async Task UseAsync(
        LifecycleTransaction transaction,
        UploadTokenUse use,
        Guid? earlier,
        Guid videoId,
        CancellationToken ct
    )
    {
        if (earlier is { } id && await transaction.LockVideoAsync(id, ct) is { State: not VideoState.Aborting } video)
        {
            if (video.State != VideoState.Uploading || await IsBeingSentAsync(transaction, id, ct))
            {
                throw new UploadTokenException(isBusy: video.State is VideoState.Uploading or VideoState.Completing);
            }

            await AbortAsync(transaction, video, ct);
        }

        await transaction.Connection.ExecuteAsync(
            "update upload_tokens set video_id = $2, kept_until = greatest(kept_until, now() + $3) where id = $1",
            [use.TokenId, videoId, use.KeptFor],
            ct
        );
    }

    /// <summary>
    /// Whether a request is sending the upload now: a tus PATCH holds its lock, and a form renews its lease. An upload in parts can always
    /// be replaced.
    /// </summary>
    private static Task<bool> IsBeingSentAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<bool>(
            """
            select case when s.id is null then v.upload_lease > now() else coalesce(s.lock_until > now(), false) end
            from videos v left join upload_sessions s on s.video_id = v.id where v.id = $1
            """,
            [videoId],
            ct
        );

    /// <summary>Aborts an upload. Its requests lose it immediately, and upload cleanup removes it.</summary>
    private static async Task AbortAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        await transaction.MoveAsync(video, VideoTrigger.UploadExpired, null, ct);
        await transaction.Connection.ExecuteAsync(
            "update videos set upload_token = nextval('lease_tokens'), upload_lease = now() where id = $1",
            [video.Id],
            ct
        );
    }

    private static UploadToken Map(NpgsqlDataReader row) =>
        row.Map(rows => rows.GetRowParser<UploadToken>(), nameof(UploadToken.Fields)) with
        {
            Fields = row.Map(rows => rows.GetRowParser<UploadFields>()),
        };

    private sealed record Held(Guid? VideoId);
}
