using Lifecycle.Store.Limiting;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Versions;
using Lifecycle.Store.Webhooks;

namespace Lifecycle.Store.Uploads;

/// <summary>Stores resumable uploads. No session is kept in memory, so any replica can receive any part.</summary>
public sealed class UploadSessions(LifecycleDatabase database, UploadStore uploads)
{
    /// <summary>SQL: the bytes of session <c>s</c> that are stored durably.</summary>
    private const string Received = """
        case when s.kind = 'parts' then coalesce((select sum(p.size) from upload_parts p where p.session_id = s.id), 0)::bigint
            else s.received end
        """;

    internal const string Select = $"""
        select s.id, s.video_id, s.owner_id, s.kind, v.file_name, s.total_size as total_bytes, s.part_size as part_bytes,
            {Received} as received, s.tail_key, s.metadata, s.concat, s.expires_at, coalesce(r.state, v.state) as state,
            v.upload_token, v.s3_upload_id, v.replaces, s.is_deferred, v.is_tus_recording as is_recording, s.ends_at, s.copied_bytes,
            s.earlier_tails, s.has_copies
        from upload_sessions s join videos v on v.id = s.video_id
        left join videos r on r.id = v.replaces and v.state = 'DELETED' and r.owner_id = s.owner_id
            and not {VersionJobs.ReplacedNothingSql}
        where coalesce(r.state, v.state) not in ('ABORTING', 'DELETED')
        """;

    /// <summary>Release 1.0.0 would take the reserved bytes for the length, and remove a recording when it expires.</summary>
    private static readonly GuardedFeature _unknownLength = new("recordings and uploads of unknown length", 5);

    /// <summary>Opens the session of a video that <see cref="UploadStore"/> began.</summary>
    /// <param name="uploadToken">The video's fencing token.</param>
    /// <param name="lease">Time until upload cleanup takes over: the same, or shorter if one request sends everything.</param>
    public async Task<OpenOutcome> OpenAsync(
        NewSession session,
        long uploadToken,
        string s3UploadId,
        TimeSpan life,
        TimeSpan lease,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var isStream = session.IsDeferred || session.EndsAfter is not null;
        if (isStream)
        {
            await transaction.UseAsync(_unknownLength, ct);
        }

        if (
            await transaction.Connection.ExecuteAsync(
                "update videos set s3_upload_id = $3, upload_lease = now() + $4 where id = $1 and upload_token = $2",
                [session.VideoId, uploadToken, s3UploadId, lease],
                ct
            ) == 0
        )
        {
            return OpenOutcome.TakenOver;
        }

        if (
            await transaction.Connection.ExecuteAsync(
                """
                insert into upload_sessions
                    (id, video_id, owner_id, kind, total_size, part_size, metadata, concat, idempotency_key, expires_at,
                    is_deferred, ends_at, copied_bytes, has_copies)
                values ($1, $2, $3, $4, $5, $6, $7, $8, $9, now() + $10, $11, now() + $12::interval, $13, $14)
                on conflict (owner_id, idempotency_key) where idempotency_key is not null do nothing
                """,
                [
                    session.Id,
                    session.VideoId,
                    session.OwnerId,
                    session.Kind.ToString().ToLowerInvariant(),
                    session.TotalBytes,
                    session.PartBytes,
                    session.Metadata,
                    session.Concat,
                    session.IdempotencyKey,
                    life,
                    session.IsDeferred,
                    session.EndsAfter,
                    session.CopiedBytes,
                    isStream && session.Kind == UploadKind.Tus,
                ],
                ct
            ) == 0
        )
        {
            return OpenOutcome.KeyUsed;
        }

        if (session.Kind != UploadKind.Final)
        {
            await transaction.EnforceStorageQuotaAsync(session.OwnerId, 0, ct);
        }

        await transaction.CommitAsync(ct);
        return OpenOutcome.Opened;
    }

    /// <returns>Null if the session does not exist, has expired, or is being aborted.</returns>
    public Task<UploadSession?> FindAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} and s.id = $1 and s.expires_at > now()", [id], Map, ct);

    public Task<UploadSession?> FindByKeyAsync(Guid ownerId, string idempotencyKey, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"{Select} and s.owner_id = $1 and s.idempotency_key = $2 and s.expires_at > now()",
            [ownerId, idempotencyKey],
            Map,
            ct
        );

    /// <summary>Finds the session of an upload that is not concatenated.</summary>
    public Task<UploadSession?> FindByVideoAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} and s.video_id = $1 and s.expires_at > now()", [videoId], Map, ct);

    /// <summary>Finds the final upload from which a video was made.</summary>
    public Task<UploadSession?> FindFinalAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} and s.video_id = $1 and s.kind = 'final'", [videoId], Map, ct);

    /// <summary>Open sessions of numbered parts, newest first.</summary>
    /// <param name="below">The last id of the previous page, or null for the first page.</param>
    public async Task<IReadOnlyList<UploadSession>> ListOpenAsync(Guid ownerId, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            {Select} and s.owner_id = $1 and s.kind = 'parts' and s.expires_at > now() and v.state = 'UPLOADING'
            and ($2::uuid is null or s.id < $2) order by s.id desc limit $3
            """,
            [ownerId, below, most],
            Map,
            ct
        );

    /// <summary>Whether the account has reached its maximum number of concurrent uploads, including those sent in one request.</summary>
    public async Task<bool> HasOpenAsync(Guid ownerId, int most, CancellationToken ct) =>
        // The state is a literal, and there is no join, so that a partial index is used even if the planner's statistics are outdated.
        await database.Source.ScalarAsync<long>(
            "select count(*) from (select from videos where owner_id = $1 and state = 'UPLOADING' limit $2) v",
            [ownerId, most],
            ct
        ) >= most;

    public async Task<IReadOnlyList<SessionPart>> PartsAsync(Guid id, CancellationToken ct) =>
        await database.Source.ListAsync(
            "select number, size, etag, uploaded_at from upload_parts where session_id = $1 order by number",
            [id],
            MapPart,
            ct
        );

    public Task<string?> ETagOfPartAsync(Guid videoId, int number, CancellationToken ct) =>
        database.Source.ScalarAsync<string>(
            "select p.etag from upload_parts p join upload_sessions s on s.id = p.session_id where s.video_id = $1 and p.number = $2",
            [videoId, number],
            ct
        );

    /// <summary>Records a stored part. A later part with the same number replaces it.</summary>
    /// <returns>Null if the session is no longer open.</returns>
    public Task<SessionPart?> NotePartAsync(Guid id, int number, long bytes, string etag, CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            insert into upload_parts (session_id, number, size, etag)
            select s.id, $2, $3, $4 from upload_sessions s join videos v on v.id = s.video_id where s.id = $1 and v.state = 'UPLOADING'
            on conflict (session_id, number) do update set size = excluded.size, etag = excluded.etag, uploaded_at = now()
            returning number, size, etag, uploaded_at
            """,
            [id, number, bytes, etag],
            MapPart,
            ct
        );

    /// <summary>
    /// Moves the video to COMPLETING after all parts were stored. Keeps the session for <paramref name="life"/>, so that a repeated request
    /// gets its answer. Updates the rows from the store: if two replicas wrote the same part, their rows can be in the wrong order.
    /// </summary>
    public Task<TransitionOutcome> PartsSentAsync(
        UploadSession session,
        IReadOnlyList<UploadedPart> parts,
        TimeSpan life,
        CancellationToken ct
    ) =>
        uploads.BytesSentAsync(
            session.VideoId,
            session.UploadToken ?? 0,
            session.TotalBytes,
            null,
            async transaction =>
            {
                await transaction.Connection.ExecuteAsync(
                    """
                    insert into upload_parts (session_id, number, size, etag) select $1, * from unnest($2::int[], $3::bigint[], $4::text[])
                    on conflict (session_id, number) do update set size = excluded.size, etag = excluded.etag
                        where upload_parts.etag <> excluded.etag
                    """,
                    [
                        session.Id,
                        parts.Select(part => part.Number).ToArray(),
                        parts.Select(part => part.Bytes).ToArray(),
                        parts.Select(part => part.ETag.Trim('"')).ToArray(),
                    ],
                    ct
                );
                return await transaction.Connection.ExecuteAsync(
                        "update upload_sessions set expires_at = now() + $2 where id = $1",
                        [session.Id, life],
                        ct
                    ) == 1;
            },
            ct
        );

    /// <summary>Moves a COMPLETING video back to UPLOADING, without parts, for the rest of its session's time.</summary>
    /// <param name="s3UploadId">A new, empty multipart upload.</param>
    public Task ReopenAsync(Guid videoId, long uploadToken, string s3UploadId, CancellationToken ct) =>
        uploads.MoveAsync(
            videoId,
            uploadToken,
            VideoTrigger.ObjectMissing,
            transaction =>
                transaction.Connection.ExecuteAsync(
                    """
                    with lost as (delete from upload_parts p using upload_sessions s where s.id = p.session_id and s.video_id = $1)
                    update videos v set s3_upload_id = $2, source_bytes = null, upload_lease = s.expires_at
                    from upload_sessions s where v.id = $1 and s.video_id = $1
                    """,
                    [videoId, s3UploadId],
                    ct
                ),
            ct
        );

    /// <summary>
    /// Moves the final upload to COMPLETING after all pieces were copied into it. Upload cleanup deletes the videos of the pieces. Their
    /// sessions are kept for clients that missed the answer.
    /// </summary>
    /// <returns>False if another final upload has already used a piece, or this one was taken over.</returns>
    public async Task<bool> ConcatenatedAsync(
        UploadSession session,
        long uploadToken,
        IReadOnlyList<UploadSession> pieces,
        TimeSpan life,
        CancellationToken ct
    ) =>
        await uploads.BytesSentAsync(
            session.VideoId,
            uploadToken,
            session.TotalBytes,
            null,
            async transaction =>
            {
                foreach (var piece in pieces.OrderBy(piece => piece.VideoId))
                {
                    if (
                        await transaction.LockVideoAsync(piece.VideoId, ct) is not { State: VideoState.Uploading } video
                        || await transaction.Connection.ExecuteAsync(
                            "update upload_sessions set video_id = $3, expires_at = now() + $4 where id = $1 and video_id = $2",
                            [piece.Id, piece.VideoId, session.VideoId, life],
                            ct
                        ) == 0
                    )
                    {
                        return false;
                    }

                    await transaction.MoveAsync(video, VideoTrigger.UploadExpired, null, ct);
                    await transaction.Connection.ExecuteAsync("update videos set upload_lease = now() where id = $1", [video.Id], ct);
                }

                return await transaction.Connection.ExecuteAsync(
                        "update upload_sessions set received = total_size, expires_at = now() + $2 where id = $1",
                        [session.Id, life],
                        ct
                    ) == 1;
            },
            ct
        ) == TransitionOutcome.Moved;

    /// <summary>Deletes expired sessions of finished uploads. The others are deleted with their video's row.</summary>
    public Task DeleteExpiredAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            delete from upload_sessions s using videos v
            where v.id = s.video_id and s.expires_at < now() and v.state not in ('UPLOADING', 'COMPLETING', 'ABORTING')
            """,
            [],
            ct
        );

    /// <summary>
    /// Schedules cleanup of what a tus upload left beside its source, including objects of requests that had lost the lock.
    /// </summary>
    internal static async Task SweepTailsAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct)
    {
        if (
            await transaction.Connection.ScalarAsync<bool>(
                "select exists (select from upload_sessions where video_id = $1 and kind in ('tus', 'partial'))",
                [videoId],
                ct
            )
        )
        {
            await transaction.SweepAsync(videoId, ct);
        }
    }

    /// <summary>
    /// Reports an abandoned upload whose time had run out to its owner's webhooks. One that its client cancelled is not reported, nor is a
    /// partial upload (tus).
    /// </summary>
    internal static async Task TellExpiredAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct)
    {
        var expired = await transaction.Connection.FirstAsync(
            $"""
            select s.owner_id, s.id, v.file_name, s.total_size, {Received} from upload_sessions s join videos v on v.id = s.video_id
            where s.video_id = $1 and s.kind <> 'partial' and s.expires_at <= now()
            """,
            [videoId],
            row => new
            {
                OwnerId = row.GetGuid(0),
                Data = new UploadEventData(row.GetGuid(1), row.GetNullable<string>(2), row.GetInt64(3), row.GetInt64(4)),
            },
            ct
        );
        if (expired is not null)
        {
            await WebhookOutbox.PublishAsync(
                transaction,
                expired.OwnerId,
                WebhookEvents.UploadExpired,
                expired.Data,
                WebhookJson.Default.UploadEventData,
                ct
            );
        }
    }

    internal static UploadSession Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<UploadSession>());

    private static SessionPart MapPart(NpgsqlDataReader row) =>
        new(row.GetInt32(0), row.GetInt64(1), row.GetString(2), row.GetFieldValue<DateTimeOffset>(3));
}
