namespace Lifecycle.Store.Uploads;

public enum KeyOutcome
{
    /// <summary>The key now belongs to this request, which must release it on failure.</summary>
    Claimed,

    /// <summary>The first request is still running, or its upload is being recovered.</summary>
    InFlight,

    /// <summary>The first request created a video. Repeat its answer if the body is the same.</summary>
    Answered,
}

/// <param name="Source">Hashes of the video's source, if the key was answered.</param>
public sealed record KeyResult(KeyOutcome Outcome, Guid VideoId, SourceHashes? Source);

/// <summary>Stores Idempotency-Keys for all replicas. A key is scoped to principal and route.</summary>
public sealed class IdempotencyStore(LifecycleDatabase database, IOptions<LeaseOptions> leases)
{
    /// <summary>How long a key is kept. Longer than any client retries.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromHours(24);

    /// <summary>
    /// Claims the key for a new video, or returns the video that it belongs to. If the lease of the earlier request has expired, its key
    /// and its upload are taken over, so that it can no longer create a second video.
    /// </summary>
    public async Task<KeyResult> ClaimAsync(string scope, string key, Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await LockOrInsertAsync(transaction, scope, key, videoId, ct) is not { } held)
        {
            await transaction.CommitAsync(ct);
            return new(KeyOutcome.Claimed, videoId, null);
        }

        var connection = transaction.Connection;
        if (held.Kept)
        {
            var video = await transaction.LockVideoAsync(held.VideoId, ct);
            if (video is not null && (VideoLifecycle.IsVisible(video.State) || video.State == VideoState.Deleted))
            {
                return new(
                    KeyOutcome.Answered,
                    video.Id,
                    await connection.FirstAsync(
                        "select source_sha256, source_xxh128 from videos where id = $1",
                        [video.Id],
                        SourceHashes.Map,
                        ct
                    )
                );
            }

            if (held.Leased || video?.State == VideoState.Completing)
            {
                return new(KeyOutcome.InFlight, held.VideoId, null);
            }

            if (video?.State == VideoState.Uploading)
            {
                // The earlier request does not have the new token. Upload cleanup aborts its upload.
                await connection.ExecuteAsync(
                    "update videos set upload_token = nextval('lease_tokens'), upload_lease = now() where id = $1",
                    [video.Id],
                    ct
                );
            }
        }

        await connection.ExecuteAsync(
            "update idempotency_keys set video_id = $3, lease_until = now() + $4, expires_at = now() + $5 where scope = $1 and key = $2",
            [scope, key, videoId, leases.Value.Lease, Retention],
            ct
        );
        await transaction.CommitAsync(ct);
        return new(KeyOutcome.Claimed, videoId, null);
    }

    /// <returns>False if another request has taken over the key.</returns>
    public async Task<bool> RenewAsync(string scope, string key, Guid videoId, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            "update idempotency_keys set lease_until = now() + $4 where scope = $1 and key = $2 and video_id = $3",
            [scope, key, videoId, leases.Value.Lease],
            ct
        ) == 1;

    /// <summary>
    /// Releases the key after a failure, so that the next request with it counts as the first. Keeps the key if the video exists after all
    /// (the commit succeeded and only its response was lost) or if recovery is still completing it.
    /// </summary>
    public async Task ReleaseAsync(string scope, string key, Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync(
            "select from idempotency_keys where scope = $1 and key = $2 for update",
            [scope, key],
            ct
        );
        if (await transaction.LockVideoAsync(videoId, ct) is null or { State: VideoState.Uploading or VideoState.Aborting })
        {
            await transaction.Connection.ExecuteAsync(
                "delete from idempotency_keys where scope = $1 and key = $2 and video_id = $3",
                [scope, key, videoId],
                ct
            );
        }

        await transaction.CommitAsync(ct);
    }

    public Task DeleteExpiredAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from idempotency_keys where expires_at < now()", [], ct);

    /// <summary>Locks the key's row, or inserts it.</summary>
    /// <returns>The existing row, or <see langword="null"/> if it was inserted.</returns>
    private async Task<HeldKey?> LockOrInsertAsync(
        LifecycleTransaction transaction,
        string scope,
        string key,
        Guid videoId,
        CancellationToken ct
    )
    {
        while (
            await transaction.Connection.ExecuteAsync(
                """
                insert into idempotency_keys (scope, key, video_id, lease_until, expires_at) values ($1, $2, $3, now() + $4, now() + $5)
                on conflict do nothing
                """,
                [scope, key, videoId, leases.Value.Lease, Retention],
                ct
            ) == 0
        )
        {
            if (
                await transaction.Connection.FirstAsync(
                    """
                    select video_id, lease_until > now(), expires_at > now() from idempotency_keys where scope = $1 and key = $2 for update
                    """,
                    [scope, key],
                    row => new HeldKey(row.GetGuid(0), row.GetBoolean(1), row.GetBoolean(2)),
                    ct
                ) is
                { } held
            )
            {
                return held;
            }

            // Released in the meantime. One of the waiting requests inserts it.
        }

        return null;
    }

    private sealed record HeldKey(Guid VideoId, bool Leased, bool Kept);
}
