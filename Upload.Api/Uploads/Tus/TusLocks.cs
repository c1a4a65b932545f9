namespace Upload.Api.Uploads.Tus;

/// <summary>The exclusive right to write to an upload, until it is disposed or lost.</summary>
internal sealed class TusLock : IAsyncDisposable
{
    private static readonly TimeSpan _releaseWithin = TimeSpan.FromSeconds(5);

    private readonly Guid _id;
    private readonly UploadLocks _locks;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _stop;
    private readonly Heartbeat _beat;

    public TusLock(Guid id, long token, UploadLocks locks, TimeProvider time, CancellationToken stopping)
    {
        (_id, Token, _locks, _time) = (id, token, locks, time);
        _stop = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        _beat = new(UploadLocks.HeartbeatInterval, BeatAsync, time);
    }

    public long Token { get; }

    /// <summary>
    /// Cancelled when another request waits or this server is shutting down: accept no more bytes, and store those received.
    /// </summary>
    public CancellationToken Stop => _stop.Token;

    /// <summary>Cancelled when another request has the lock: nothing more can be committed.</summary>
    public CancellationToken Lost => _beat.Lost;

    public async ValueTask DisposeAsync()
    {
        await _beat.DisposeAsync();
        _stop.Dispose();
        using CancellationTokenSource within = new(_releaseWithin, _time);
        // If this fails, the lease expires.
        await _locks.ReleaseAsync(_id, Token, within.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<bool> BeatAsync(CancellationToken ct)
    {
        var found = await _locks.RenewAsync(_id, Token, ct);
        if (found != LockHeartbeat.Held)
        {
            await _stop.CancelAsync();
        }

        return found != LockHeartbeat.Lost;
    }
}

/// <summary>
/// Acquires the locks of uploads. A running holder stores what it has received and releases its lock; the lease of a dead one expires.
/// </summary>
internal sealed class TusLocks(UploadLocks locks, UploadSessions sessions, IHostApplicationLifetime lifetime, TimeProvider time)
{
    /// <summary>Longer than a lease, so only a running holder that does not release its lock causes a timeout.</summary>
    private static readonly TimeSpan _waitFor = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan _look = TimeSpan.FromMilliseconds(100);

    /// <returns>The lock, or <see langword="null"/> if the session has disappeared or the holder does not release its lock.</returns>
    public async Task<TusLock?> AcquireAsync(Guid id, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            if (await locks.AcquireAsync(id, ct) is { } token)
            {
                return Hold(id, token);
            }

            if (time.GetElapsedTime(started) > _waitFor || await sessions.FindAsync(id, ct) is null)
            {
                return null;
            }

            await Task.Delay(_look, time, ct);
        }
    }

    /// <summary>Keeps a lock that was just acquired.</summary>
    public TusLock Hold(Guid id, long token) => new(id, token, locks, time, lifetime.ApplicationStopping);

    /// <summary>Waits until no request writes to the upload, so that its offset remains valid until the next PATCH.</summary>
    /// <returns>The session and whether its offset is final, or <see langword="null"/> if the session no longer exists.</returns>
    public async Task<(UploadSession Session, bool Settled)?> SettleAsync(UploadSession session, CancellationToken ct)
    {
        if (IsSettled(session))
        {
            return (session, true);
        }

        await using var held = await AcquireAsync(session.Id, ct);
        // The request that holds the lock can have finished the upload by now.
        return await sessions.FindAsync(session.Id, ct) is { } now ? (now, held is not null || IsSettled(now)) : null;
    }

    private static bool IsSettled(UploadSession session) => !session.IsOpen || session.HasAllBytes;
}
