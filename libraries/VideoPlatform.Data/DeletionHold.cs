using Npgsql;

namespace VideoPlatform.Data;

/// <summary>
/// Keeps cleanup from deleting stored objects while a backup copies them. It is an advisory lock in Postgres: backups hold it exclusively,
/// and every deletion shares it for its transaction. A backup that dies loses its connection, which releases the lock.
/// </summary>
public static class DeletionHold
{
    /// <summary>An arbitrary number that identifies the lock.</summary>
    private const long Lock = 0x56_50_48_4f_4c_44; // "VPHOLD"

    /// <summary>Waits for the deletions in progress. Later ones are postponed until the connection is closed.</summary>
    /// <exception cref="PostgresException">Another session holds the lock for longer than the connection's lock_timeout.</exception>
    public static Task TakeAsync(NpgsqlConnection connection, CancellationToken ct) =>
        connection.ExecuteAsync("select pg_advisory_lock($1)", [Lock], ct);

    /// <summary>Releases the lock before its connection returns to the pool.</summary>
    public static async Task ReleaseAsync(NpgsqlConnection connection)
    {
        using CancellationTokenSource within = new(TimeSpan.FromSeconds(10));
        try
        {
            await connection.ExecuteAsync("select pg_advisory_unlock_all()", [], within.Token);
        }
        catch (Exception exception) when (exception is NpgsqlException or InvalidOperationException or OperationCanceledException)
        {
            // The lock ends with its session.
        }
    }

    /// <summary>Whether the current transaction can delete objects. If so, a backup that begins waits for the transaction's end.</summary>
    public static Task<bool> AllowsAsync(NpgsqlConnection connection, CancellationToken ct) =>
        connection.ScalarAsync<bool>("select pg_try_advisory_xact_lock_shared($1)", [Lock], ct);
}
