using Lifecycle.Store.Limiting;

namespace Lifecycle.Store.Uploads;

public enum UploadBound
{
    FileSize,
    DailyQuota,
    StorageQuota,
    Budget,
}

/// <summary>How long an upload can become.</summary>
/// <param name="MaxBytes">Never less than what the upload has reserved.</param>
/// <param name="Bound">The tightest limit.</param>
/// <param name="ResetsAt">When the daily quota resets, if that is the bound.</param>
public sealed record UploadRoom(long MaxBytes, UploadBound Bound, DateTimeOffset? ResetsAt = null);

/// <summary>The settings that limit an upload.</summary>
/// <param name="BudgetBytes">0: no budget.</param>
/// <param name="Idle">How long a recording waits for its next PATCH.</param>
/// <param name="Life">How long a recording can take.</param>
public sealed record UploadLimits(long MaxBytes, long BudgetBytes, TimeSpan Idle, TimeSpan Life);

/// <param name="EndsAt">When the server ends the upload, if it is a recording.</param>
public sealed record Reservation(UploadRoom Room, DateTimeOffset? EndsAt);

/// <summary>
/// Applies limits and quotas to uploads of unknown length (ADR 89). Bytes are reserved in <c>total_size</c> before they are stored, so
/// every quota counts them like the announced length of another upload.
/// </summary>
public sealed class UploadReservations(LifecycleDatabase database, Quotas quotas)
{
    public async Task<UploadRoom> RoomAsync(UploadSession session, UploadLimits limits, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return await MeasureAsync(connection, session, session.TotalBytes, limits, ct);
    }

    /// <summary>Reserves the upload's first <paramref name="bytes"/>, and postpones the end of a recording.</summary>
    /// <remarks>If they do not fit, a recording reserves what does, and another upload nothing.</remarks>
    /// <param name="isLength">Whether they become the upload's length. If they do not fit, nothing is reserved.</param>
    /// <returns>Null if the lock was lost.</returns>
    public async Task<Reservation?> ReserveAsync(
        UploadSession session,
        long lockToken,
        long bytes,
        bool isLength,
        UploadLimits limits,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        const string Reserved = "select total_size from upload_sessions where id = $1 and lock_token = $2 for no key update";
        if (await connection.ScalarAsync<long?>(Reserved, [session.Id, lockToken], ct) is not { } reserved)
        {
            return null;
        }

        await StorageQuotas.LockAsync(connection, session.OwnerId, ct);
        if (limits.BudgetBytes > 0)
        {
            await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended('storage budget', 0))", [], ct);
        }

        var room = await MeasureAsync(connection, session, reserved, limits, ct);
        var fits = bytes <= room.MaxBytes;
        var total =
            fits ? (isLength ? bytes : Math.Max(bytes, reserved))
            : session.IsRecording && !isLength ? room.MaxBytes
            : reserved;
        var endsAt = await connection.FirstAsync(
            """
            update upload_sessions set total_size = $2, is_deferred = is_deferred and not $3,
                ends_at = case when ends_at is not null then least(now() + $4, created_at + $5) end
            where id = $1 returning ends_at
            """,
            [session.Id, total, fits && isLength, limits.Idle, limits.Life],
            row => row.GetNullable<DateTimeOffset?>(0),
            ct
        );
        await transaction.CommitAsync(ct);
        return new(room, endsAt);
    }

    private async Task<UploadRoom> MeasureAsync(
        NpgsqlConnection connection,
        UploadSession session,
        long reserved,
        UploadLimits limits,
        CancellationToken ct
    )
    {
        // What a recording has copied replaces the original, so it does not count a second time.
        var copied = session.CopiedBytes;
        List<UploadRoom> rooms = [new(Math.Min(limits.MaxBytes, (long)session.PartBytes * Limits.S3MaximumParts), UploadBound.FileSize)];
        if (await StorageQuotas.FreeAsync(connection, session.OwnerId, ct) is { } free)
        {
            rooms.Add(new(reserved + free + copied, UploadBound.StorageQuota));
        }

        if (await quotas.LeftForAsync(connection, session.OwnerId, session.VideoId, ct) is var (left, resetsAt))
        {
            rooms.Add(new(left + copied, UploadBound.DailyQuota, resetsAt));
        }

        if (limits.BudgetBytes > 0)
        {
            rooms.Add(new(reserved + limits.BudgetBytes - await UploadStore.StoredBytesAsync(connection, ct) + copied, UploadBound.Budget));
        }

        var tightest = rooms.MinBy(room => room.MaxBytes)!;
        return tightest with { MaxBytes = Math.Max(tightest.MaxBytes, reserved) };
    }
}
