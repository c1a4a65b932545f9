using System.Data;

namespace Storage.Metadata.Repair;

/// <summary>
/// Runs a job on one replica at a time. This only avoids duplicate work: every move is a compare-and-swap and safe on any replica.
/// </summary>
internal sealed class LeaderLock(NpgsqlDataSource database)
{
    /// <summary>
    /// Does the work that <paramref name="find"/> returns, unless another replica holds the lock. Takes the lock only if there is work. A
    /// replica that dies loses its connection, which releases the lock.
    /// </summary>
    public async Task RunAsync<T>(string job, Func<Task<List<T>>> find, Func<List<T>, Task> work, CancellationToken ct)
    {
        if ((await find()).Count == 0)
        {
            return;
        }

        await using var connection = await database.OpenConnectionAsync(ct);
        try
        {
            if (await connection.ScalarAsync<bool>("select pg_try_advisory_lock(hashtext($1))", [job], ct))
            {
                await work(await find()); // the last holder may have done some of it
            }
        }
        finally
        {
            // Not cancellable: otherwise the connection could return to the pool with the lock.
            if (connection.State == ConnectionState.Open)
            {
                await connection.ExecuteAsync("select pg_advisory_unlock_all()", [], CancellationToken.None);
            }
        }
    }
}
