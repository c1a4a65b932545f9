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

    /// <summary>Records that the upload is durable up to <paramref name="received"/>, in whole parts and the tail.</summary>
    /// <returns>False if the lock was lost. The offset is then unchanged.</returns>
    public async Task<bool> CommitAsync(Guid id, long token, long received, string? tailKey, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            "update upload_sessions set received = $3, tail_key = $4 where id = $1 and lock_token = $2",
            [id, token, received, tailKey],
            ct
        ) == 1;

    /// <summary>Records the last byte in the same transaction that moves the video to COMPLETING.</summary>
    /// <returns>False if the lock or the session was lost.</returns>
    public async Task<bool> CommitLastAsync(UploadSession session, long token, TimeSpan life, CancellationToken ct) =>
        await uploads.BytesSentAsync(
            session.VideoId,
            session.UploadToken ?? 0,
            session.TotalBytes,
            null,
            async transaction =>
                await transaction.Connection.ExecuteAsync(
                    """
                    update upload_sessions set received = total_size, tail_key = null, expires_at = now() + $3
                    where id = $1 and lock_token = $2
                    """,
                    [session.Id, token, life],
                    ct
                ) == 1,
            ct
        ) == TransitionOutcome.Moved;
}
