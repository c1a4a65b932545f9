namespace Lifecycle.Store.Database;

/// <summary>
/// Detects that the database's clock was set back, and sets the ends of leases, retries and rate limits back with it. Otherwise a dead
/// worker's lease would last that much longer. A clock set forward only ends leases early, and fencing tokens refuse their former holders.
/// </summary>
public sealed partial class ClockSteps(LifecycleDatabase database, ILogger<ClockSteps> logger)
{
    /// <summary>Smaller steps are normal clock synchronization.</summary>
    private static readonly TimeSpan _minStep = TimeSpan.FromSeconds(1);

    private static readonly (string Table, string Column)[] _deadlines =
    [
        ("tasks", "lease_until"),
        ("tasks", "run_after"),
        ("live_sessions", "lease_until"),
        ("live_sessions", "run_after"),
        ("live_sessions", "held_until"),
        ("streams", "workflow_due"),
        ("imports", "due"),
        ("lti_scores", "due"),
        ("lti_uses", "mail_due"),
        ("webhook_deliveries", "lease_until"),
        ("webhook_deliveries", "due"),
        ("idempotency_keys", "lease_until"),
        ("upload_sessions", "lock_until"),
        ("upload_sessions", "ends_at"),
        ("upload_sessions", "mail_due"),
        ("rate_buckets", "full_at"),
        ("rate_buckets", "seen_at"),
        ("sweeps", "due"),
        ("offers", "mail_due"),
        ("retention_warnings", "mail_due"),
    ];

    public async Task PassAsync(CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (
            await connection.ScalarAsync<TimeSpan?>("select at - clock_timestamp() from clock for update skip locked", [], ct)
            is not { } back
        )
        {
            return; // another replica is checking
        }

        if (back > _minStep)
        {
            foreach (var (table, column) in _deadlines)
            {
                await connection.ExecuteAsync(
                    $"update {table} set {column} = {column} - $1 where {column} > clock_timestamp()",
                    [back],
                    ct
                );
            }

            Log.SetBack(logger, back.TotalSeconds);
        }

        await connection.ExecuteAsync("update clock set at = clock_timestamp()", [], ct);
        await transaction.CommitAsync(ct);
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Warning,
            "The database's clock was set back by {Seconds:0} s: leases, retries and rate limits were set back by the same amount"
        )]
        public static partial void SetBack(ILogger logger, double seconds);
    }
}
