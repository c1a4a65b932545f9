using System.Diagnostics;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Versions;

namespace Lifecycle.Store.Uploads;

public static class UploadStoreServices
{
    public static IServiceCollection AddUploadStore(this IServiceCollection services) =>
        services
            .AddLimitStore()
            .AddVideoIndex()
            .AddStore<UploadStore>()
            .AddStore<UploadSessions>()
            .AddStore<UploadLocks>()
            .AddStore<UploadReservations>()
            .AddStore<Recordings>()
            .AddStore<UploadTokens>()
            .AddStore<IdempotencyStore>();
}

public sealed record ExpiredUpload(Guid VideoId, VideoState State, long Token, string? S3UploadId, long? Bytes);

/// <param name="Sha256">Null until a worker has computed it, unless the client sent it.</param>
/// <param name="Xxh128">Recognizes a repeated request. Null if the source was not sent in a form.</param>
public sealed record SourceHashes(byte[]? Sha256, byte[]? Xxh128 = null)
{
    /// <summary>Reads the columns <c>source_sha256</c> and <c>source_xxh128</c>, which must come first.</summary>
    internal static SourceHashes Map(NpgsqlDataReader row) => new(row.GetNullable<byte[]>(0), row.GetNullable<byte[]>(1));
}

/// <summary>
/// Stores uploads until they are UPLOADED. Every write after <see cref="BeginAsync"/> carries the upload's fencing token, so that a request
/// that has lost its upload changes nothing.
/// </summary>
public sealed class UploadStore(LifecycleDatabase database, Quotas quotas, IOptions<LeaseOptions> leases, IOptions<VideoOptions> videos)
{
    /// <summary>What a form is assumed to have at most besides its file.</summary>
    private const int FormOverheadBytes = 1 << 20;

    public TimeSpan Lease => leases.Value.Lease;

    public TimeSpan HeartbeatInterval => leases.Value.HeartbeatInterval;

    /// <summary>Whether the id belongs to a video, even a deleted one, or is reserved for the recording of a stream.</summary>
    public Task<bool> IsTakenAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            "select exists (select from videos where id = $1) or exists (select from streams where video_id = $1)",
            [videoId],
            ct
        );

    /// <summary>Returns the object that an upload writes.</summary>
    public async Task<string> SourceKeyAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.ScalarAsync<string>("select source_key from videos where id = $1", [videoId], ct)
        ?? ObjectKeys.Source(videoId);

    /// <summary>Whether a finished upload was meant as a video's new file, and will never become that.</summary>
    public Task<bool> HasReplacedNothingAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>($"select {VersionJobs.ReplacedNothingSql} from videos v where id = $1", [videoId], ct);

    /// <summary>Refuses a form that cannot fit before its transfer. The exact size is checked when it has arrived.</summary>
    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    public async Task CheckRoomAsync(Guid? ownerId, long? formBytes, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.EnforceStorageQuotaAsync(ownerId, Math.Max(1, (formBytes ?? 0) - FormOverheadBytes), ct);
    }

    /// <summary>Begins an upload whose fields are not known yet.</summary>
    public Task<long> BeginAsync(
        Guid videoId,
        Guid? ownerId,
        string? client,
        string? fileName,
        bool isPartial,
        UploadTokenUse? use,
        CancellationToken ct
    ) => BeginAsync(videoId, ownerId, client, fileName, isPartial, use, UploadFields.None, ct);

    /// <param name="ownerId">Null if the upload has no account.</param>
    /// <param name="client">Identifies a sender without an account, for quotas and fair scheduling. Null if unknown.</param>
    /// <param name="isPartial">A partial tus upload does not count as a video.</param>
    /// <param name="use">The upload token, or null if the account itself uploads.</param>
    /// <returns>The upload's fencing token.</returns>
    /// <exception cref="QuotaExceededException">
    /// The daily quota is used up. Routes do not catch this: it is answered in one place.
    /// </exception>
    /// <exception cref="UploadTokenException">The upload token cannot begin an upload.</exception>
    public async Task<long> BeginAsync(
        Guid videoId,
        Guid? ownerId,
        string? client,
        string? fileName,
        bool isPartial,
        UploadTokenUse? use,
        UploadFields fields,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var earlier = use is null ? null : await UploadTokens.LockAsync(transaction, use, ct);
        if (ownerId is { } owner)
        {
            await quotas.AdmitAsync(transaction, owner, isVideo: !isPartial, ct);
        }
        else if (client is not null)
        {
            await quotas.AdmitClientAsync(transaction, client, ct);
        }

        var state = VideoLifecycle.Table.InitialName(VideoTrigger.UploadBegun);
        var token = await transaction.Connection.ScalarAsync<long>(
            """
            with begun as (
                insert into videos (
                    id, state, file_name, upload_token, upload_lease, trace_parent, owner_id, is_partial, client, privacy)
                values ($1, $2, $3, nextval('lease_tokens'), now() + $4, $5, $7, $8, $9, $10) returning id, sequence, upload_token),
            noted as (insert into video_history (video_id, sequence, trigger, state) select id, sequence, $6, $2 from begun)
            select upload_token from begun
            """,
            [
                videoId,
                state,
                fileName,
                Lease,
                Activity.Current?.Id,
                nameof(VideoTrigger.UploadBegun),
                ownerId,
                isPartial,
                client,
                ownerId is null ? videos.Value.OwnerlessVisibility : videos.Value.DefaultVisibility,
            ],
            ct
        );
        await fields.StoreAsync(transaction.Connection, videoId, ct);
        if (use is not null)
        {
            await UploadTokens.UseAsync(transaction, use, earlier, videoId, ct);
        }

        if (use?.Replaces is { } replaced)
        {
            await transaction.Connection.ExecuteAsync(
                """
                update videos set replaces = $2, source_key = $3, removes_older = (select removes_older from upload_tokens where id = $4)
                where id = $1
                """,
                [videoId, replaced, ObjectKeys.Upload(videoId, replaced), use.TokenId],
                ct
            );
            await PendingEdits.MarkEditedAsync(transaction, replaced, ct);
        }

        await transaction.CommitAsync(ct);
        return token;
    }

    /// <returns>False if the upload was taken over. The caller must stop.</returns>
    public async Task<bool> NoteS3UploadAsync(Guid videoId, long token, string s3UploadId, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            "update videos set s3_upload_id = $3 where id = $1 and upload_token = $2",
            [videoId, token, s3UploadId],
            ct
        ) == 1;

    /// <returns>False if the upload was taken over. The caller must stop.</returns>
    public async Task<bool> RenewAsync(Guid videoId, long token, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            "update videos set upload_lease = now() + $3 where id = $1 and upload_token = $2",
            [videoId, token, Lease],
            ct
        ) == 1;

    /// <summary>
    /// Moves the video to COMPLETING after all bytes were stored. From here on, recovery completes the upload if this process fails.
    /// </summary>
    public Task<TransitionOutcome> BytesSentAsync(Guid videoId, long token, long bytes, SourceHashes hashes, CancellationToken ct) =>
        BytesSentAsync(videoId, token, bytes, hashes, UploadFields.None, ct);

    /// <param name="fields">Those of a form, where they can follow the file.</param>
    public Task<TransitionOutcome> BytesSentAsync(
        Guid videoId,
        long token,
        long bytes,
        SourceHashes hashes,
        UploadFields fields,
        CancellationToken ct
    ) =>
        BytesSentAsync(
            videoId,
            token,
            bytes,
            hashes,
            async transaction =>
            {
                await fields.StoreAsync(transaction.Connection, videoId, ct);
                var ownerId = await transaction.Connection.ScalarAsync<Guid?>("select owner_id from videos where id = $1", [videoId], ct);
                await transaction.EnforceStorageQuotaAsync(ownerId, 0, ct);
                return true;
            },
            ct
        );

    /// <param name="with">Further writes of the transaction. False rolls it back.</param>
    internal async Task<TransitionOutcome> BytesSentAsync(
        Guid videoId,
        long token,
        long bytes,
        SourceHashes? hashes,
        Func<LifecycleTransaction, Task<bool>> with,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (video is null || video.UploadToken != token)
        {
            return TransitionOutcome.Missing;
        }

        await transaction.Connection.ExecuteAsync(
            "update videos set source_bytes = $2, source_sha256 = $3, source_xxh128 = $4, upload_lease = now() + $5 where id = $1",
            [videoId, bytes, hashes?.Sha256, hashes?.Xxh128, Lease],
            ct
        );
        var outcome = await transaction.MoveAsync(video, VideoTrigger.BytesSent, null, ct);
        if (outcome == TransitionOutcome.Moved && !await with(transaction))
        {
            return TransitionOutcome.Missing;
        }

        if (outcome == TransitionOutcome.Moved)
        {
            // An upload token acts for its account. The web client sends every file with one.
            var issuer = transaction.Actor is { UserId: null } ? video.OwnerId : null;
            if (issuer is { } account)
            {
                transaction.ActingAs(account);
            }

            await transaction.AuditAsync(
                "video.upload",
                videoId,
                [("owner", video.OwnerId?.ToString()), ("by", issuer is null ? null : "upload_token")],
                ct
            );
        }

        await transaction.CommitAsync(ct);
        return outcome;
    }

    /// <summary>Moves the video to UPLOADED and creates its job, the first task and a permit in the same transaction.</summary>
    public async Task<TransitionOutcome> VerifiedAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video)
        {
            return TransitionOutcome.Missing;
        }

        var replaces = await transaction.Connection.ScalarAsync<Guid?>("select replaces from videos where id = $1", [videoId], ct);
        var outcome = await transaction.MoveAsync(
            video,
            replaces is null ? VideoTrigger.ObjectVerified : VideoTrigger.HandedOver,
            null,
            ct
        );
        if (outcome == TransitionOutcome.NotAllowed && VideoLifecycle.IsVisible(video.State))
        {
            outcome = TransitionOutcome.AlreadyThere; // recovery was faster, and a worker has already started
        }

        if (outcome == TransitionOutcome.Moved)
        {
            await transaction.Connection.ExecuteAsync(
                "update videos set upload_token = null, upload_lease = null, s3_upload_id = null where id = $1",
                [videoId],
                ct
            );
            if (replaces is not { } replaced)
            {
                await JobStore.InsertAsync(transaction, video, JobTrigger.Created, new(JobKind.Ingest, Version: 1), ct);
            }
            else
            {
                await VersionJobs.HandOverAsync(transaction, video, replaced, ct);
            }

            if (
                await transaction.Connection.ScalarAsync<bool>(
                    "select exists (select from chunk_uploads where video_id = $1)",
                    [videoId],
                    ct
                )
            )
            {
                await JobStore.InsertAsync(transaction, video, JobTrigger.Created, new(JobKind.Distribute, Version: 0), ct);
            }

            await UploadSessions.SweepTailsAsync(transaction, videoId, ct);
        }

        await transaction.CommitAsync(ct);
        return outcome;
    }

    /// <summary>
    /// Moves an upload without a client to ABORTING. The caller then aborts it in the store and calls <see cref="DeleteRowAsync"/>.
    /// </summary>
    public Task<TransitionOutcome> AbandonAsync(Guid videoId, long token, CancellationToken ct) =>
        MoveAsync(videoId, token, VideoTrigger.UploadExpired, transaction => UploadSessions.TellExpiredAsync(transaction, videoId, ct), ct);

    /// <summary>
    /// Moves a COMPLETING upload whose bytes the store has lost to ABORTING. In UPLOADING, its offset would tell a client that it is whole.
    /// </summary>
    public Task<TransitionOutcome> AbandonLostAsync(Guid videoId, long token, CancellationToken ct) =>
        MoveAsync(
            videoId,
            token,
            VideoTrigger.ObjectMissing,
            async transaction =>
            {
                await transaction.MoveAsync((await transaction.LockVideoAsync(videoId, ct))!, VideoTrigger.UploadExpired, null, ct);
                await UploadSessions.TellExpiredAsync(transaction, videoId, ct);
            },
            ct
        );

    /// <summary>Deletes the row of an aborted upload. Object cleanup removes what a request writes after that.</summary>
    public async Task DeleteRowAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await UploadSessions.SweepTailsAsync(transaction, videoId, ct);
        // Until its id is noted, the S3 upload can still begin. That of a replacement is among the objects of the video that it is for.
        const string NotBegun = "select coalesce(replaces, id) from videos where id = $1 and s3_upload_id is null";
        if (await transaction.Connection.ScalarAsync<Guid>(NotBegun, [videoId], ct) is var swept && swept != default)
        {
            await transaction.SweepAsync(swept, ct);
        }

        await transaction.Connection.ExecuteAsync("delete from videos where id = $1 and state = 'ABORTING'", [videoId], ct);
        await transaction.CommitAsync(ct);
    }

    /// <summary>Takes over at most <paramref name="most"/> uploads with an expired lease. Each gets a new token and a new lease.</summary>
    public async Task<IReadOnlyList<ExpiredUpload>> TakeOverExpiredAsync(int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            update videos set upload_token = nextval('lease_tokens'), upload_lease = now() + $2
            where id in (select id from videos where state in ('UPLOADING', 'COMPLETING', 'ABORTING') and upload_lease < now()
                order by upload_lease for update skip locked limit $1)
            returning id as video_id, state, upload_token as token, s3_upload_id, source_bytes as bytes
            """,
            [most, Lease],
            row => row.Map(rows => rows.GetRowParser<ExpiredUpload>()),
            ct
        );

    /// <summary>
    /// The bytes that count towards the storage budget: kept sources and job outputs, also of videos that can be restored, and what open
    /// sessions have announced.
    /// </summary>
    public async Task<long> StoredBytesAsync(CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return await StoredBytesAsync(connection, ct);
    }

    internal static async Task<long> StoredBytesAsync(NpgsqlConnection connection, CancellationToken ct) =>
        (long)
            await connection.ScalarAsync<decimal>(
                """
                select (coalesce(sum(amount), 0)
                    + coalesce((
                        select sum(s.total_size) from upload_sessions s join videos v on v.id = s.video_id where v.state = 'UPLOADING'), 0)
                    + coalesce((
                        select sum((select source_bytes from videos where id = r.video_id)) from restorable_videos r), 0))::numeric
                from totals where kind = 'bytes'
                """,
                [],
                ct
            );

    /// <param name="with">Further writes of the transaction, if the video has moved.</param>
    internal async Task<TransitionOutcome> MoveAsync(
        Guid videoId,
        long token,
        VideoTrigger trigger,
        Func<LifecycleTransaction, Task> with,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (video is null || video.UploadToken != token)
        {
            return TransitionOutcome.Missing;
        }

        var outcome = await transaction.MoveAsync(video, trigger, null, ct);
        if (outcome == TransitionOutcome.Moved)
        {
            // A session's lease lasts for hours. A short one lets recovery continue soon if this process fails.
            await transaction.Connection.ExecuteAsync("update videos set upload_lease = now() + $2 where id = $1", [videoId, Lease], ct);
            await with(transaction);
        }

        await transaction.CommitAsync(ct);
        return outcome;
    }
}
