namespace Lifecycle.Store.Uploads;

public enum LockHeartbeat
{
    Held,

    /// <summary>Another request waits for the lock. Commit the received bytes and release it.</summary>
    Wanted,

    /// <summary>Another request has the lock. Commits with the old token are refused.</summary>
    Lost,
}

/// <summary>
/// Allows one writer per session, across all replicas. A lock is a lease with a fencing token, which every commit carries, so that an
/// expired holder changes nothing. A request that needs the lock marks it as wanted, and the holder releases it at its next heartbeat.
/// </summary>
public sealed class UploadLocks(LifecycleDatabase database, UploadStore uploads)
{
    /// <summary>Six heartbeats: the longest time for which a dead holder blocks the next one.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(6);

    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(1);

    /// <summary>SQL: all $3 bytes are in whole parts.</summary>
    private const string HasAllBytes = "received = $3, total_size = $3, is_deferred = false, tail_key = null, earlier_tails = '{}'";

    /// <returns>Null if another request holds the lock. It is asked to release it.</returns>
    public async Task<long?> AcquireAsync(Guid id, CancellationToken ct)
    {
        var token = await database.Source.ScalarAsync<long>(
            """
            update upload_sessions set lock_token = nextval('lease_tokens'), lock_until = now() + $2, lock_wanted = false
            where id = $1 and (lock_token is null or lock_until < now()) returning lock_token
            """,
            [id, Lease],
            ct
        );
        if (token != 0)
        {
            return token;
        }

        await database.Source.ExecuteAsync(
            "update upload_sessions set lock_wanted = true where id = $1 and lock_token is not null and not lock_wanted",
            [id],
            ct
        );
        return null;
    }

    public async Task<LockHeartbeat> RenewAsync(Guid id, long token, CancellationToken ct) =>
        await database.Source.ScalarAsync<bool?>(
            "update upload_sessions set lock_until = now() + $3 where id = $1 and lock_token = $2 returning lock_wanted",
            [id, token, Lease],
            ct
        ) switch
        {
            null => LockHeartbeat.Lost,
            true => LockHeartbeat.Wanted,
            false => LockHeartbeat.Held,
        };

    public Task ReleaseAsync(Guid id, long token, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update upload_sessions set lock_token = null, lock_until = null, lock_wanted = false where id = $1 and lock_token = $2",
            [id, token],
            ct
        );

    /// <summary>Locks a recording that the server must end. If that fails, it is due again a minute later.</summary>
    /// <returns>Its session and the lock's token, or <see langword="null"/> if none is due.</returns>
    public Task<(Guid Id, long Token)?> ClaimAbandonedAsync(CancellationToken ct) =>
        database.Source.FirstAsync<(Guid, long)?>(
            """
            update upload_sessions set lock_token = nextval('lease_tokens'), lock_until = now() + $1, lock_wanted = false,
                ends_at = now() + interval '1 minute'
            where id = (select id from upload_sessions where ends_at < now() and (lock_token is null or lock_until < now())
                order by ends_at limit 1 for update skip locked)
            returning id, lock_token
            """,
            [Lease],
            row => (row.GetGuid(0), row.GetInt64(1)),
            ct
        );

    /// <summary>Records that the upload is durable up to <paramref name="received"/>, in whole parts and the tail.</summary>
    /// <param name="tails">The objects with the bytes after the last whole part, in order.</param>
    /// <returns>False if the lock was lost, or the upload is being removed. The offset is then unchanged.</returns>
    public async Task<bool> CommitAsync(Guid id, long token, long received, string[] tails, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            """
            update upload_sessions s set received = $3, tail_key = $4, earlier_tails = $5
            from videos v where s.id = $1 and s.lock_token = $2 and v.id = s.video_id and v.state = 'UPLOADING'
            """,
            [id, token, received, tails.LastOrDefault(), tails.SkipLast(1).ToArray()],
            ct
        ) == 1;

    /// <summary>Records the last byte of a partial upload, and with it the length.</summary>
    /// <returns>False if the lock was lost.</returns>
    public async Task<bool> CommitPieceAsync(UploadSession session, long token, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            $"update upload_sessions set {HasAllBytes} where id = $1 and lock_token = $2",
            [session.Id, token, session.TotalBytes],
            ct
        ) == 1;

    /// <summary>Records the last byte and the length in the same transaction that moves the video to COMPLETING.</summary>
    /// <param name="isInterrupted">Whether the server ends a recording without its client. The owner is then notified.</param>
    /// <returns>False if the lock or the session was lost.</returns>
    public async Task<bool> CommitLastAsync(UploadSession session, long token, TimeSpan life, bool isInterrupted, CancellationToken ct) =>
        await uploads.BytesSentAsync(
            session.VideoId,
            session.UploadToken ?? 0,
            session.TotalBytes,
            null,
            async transaction =>
            {
                if (session is { IsRecording: true, Replaces: { } videoId })
                {
                    await Recordings.WithdrawNoticesAsync(transaction.Connection, session.OwnerId, videoId, ct);
                }

                return await transaction.Connection.ExecuteAsync(
                        $"""
                        update upload_sessions set {HasAllBytes}, expires_at = now() + $4, ends_at = null, idempotency_key = null,
                            interrupted_at = case when $5 then now() end, mail_due = case when $5 then now() end
                        where id = $1 and lock_token = $2
                        """,
                        [session.Id, token, session.TotalBytes, life, isInterrupted],
                        ct
                    ) == 1;
            },
            ct
        ) == TransitionOutcome.Moved;
}
