using System.Data;

namespace Lifecycle.Store.Workers;

/// <summary>Holds this process's worker id (<c>worker-N</c>) while its database connection is open.</summary>
public sealed class WorkerIdentity(NpgsqlDataSource source) : IAsyncDisposable
{
    /// <summary>The first key of the advisory locks. The second key is the ordinal.</summary>
    private const int LockClass = 0x5650_57; // "VPW"

    /// <summary>Limits the search for a free ordinal. No pool is larger.</summary>
    private const int MaximumWorkers = 1024;

    /// <summary>The work loop and the heartbeat share the connection, which executes one command at a time.</summary>
    private readonly SemaphoreSlim _gate = new(1);
    private NpgsqlConnection? _connection;
    private int? _ordinal;

    public Guid Instance { get; } = Guid.CreateVersion7();

    /// <summary>The id that this process took last, or <see langword="null"/> before the first.</summary>
    public string? LastId => _ordinal is null ? null : Id;

    private string Id => $"worker-{_ordinal}";

    /// <summary>
    /// Returns the worker's id. If the connection was lost, claims an id again and keeps the old one if it is still free.
    /// </summary>
    public Task<string> GetAsync(CancellationToken ct) => UseAsync(connection => connection.ExecuteAsync("select 1", [], ct), ct);

    /// <summary>Records a heartbeat over the connection that holds the id. So it is never recorded under an id that was lost.</summary>
    /// <returns>The worker's id, as from <see cref="GetAsync"/>.</returns>
    public Task<string> BeatAsync(WorkerHeartbeat beat, CancellationToken ct) =>
        UseAsync(connection => WorkerRegistry.RecordHeartbeatAsync(connection, Id, Instance, beat, ct), ct);

    public async ValueTask DisposeAsync()
    {
        await ReleaseAsync();
        _gate.Dispose();
    }

    private async Task<string> UseAsync(Func<NpgsqlConnection, Task> statement, CancellationToken ct)
    {
        await _gate.WaitAsync(ct);
        try
        {
            if (_connection is null || !await TryAsync(statement, _connection))
            {
                await statement(await TakeAsync(ct));
            }

            return Id;
        }
        finally
        {
            _gate.Release();
        }
    }

    private async Task<NpgsqlConnection> TakeAsync(CancellationToken ct)
    {
        await ReleaseAsync();
        var connection = await source.OpenConnectionAsync(ct);
        try
        {
            _ordinal = await LockAsync(connection, ct);
            _connection = connection; // only now: without the lock, it must not count as the identity
        }
        catch
        {
            await EndAsync(connection);
            throw;
        }

        return connection;
    }

    private async Task<int> LockAsync(NpgsqlConnection connection, CancellationToken ct)
    {
        foreach (var ordinal in Enumerable.Range(0, MaximumWorkers).Prepend(_ordinal ?? 0))
        {
            if (await connection.ScalarAsync<bool>("select pg_try_advisory_lock($1, $2)", [LockClass, ordinal], ct))
            {
                return ordinal;
            }
        }

        throw new InvalidOperationException($"All {MaximumWorkers} worker ids are in use.");
    }

    private async Task ReleaseAsync()
    {
        if (_connection is { } connection)
        {
            _connection = null;
            await EndAsync(connection);
        }
    }

    /// <summary>Closes the physical connection, because a pooled one would keep the lock.</summary>
    private async Task EndAsync(NpgsqlConnection connection)
    {
        source.Clear();
        await connection.DisposeAsync();
    }

    /// <returns>False if the connection is lost, or leads to a former primary.</returns>
    private static async Task<bool> TryAsync(Func<NpgsqlConnection, Task> statement, NpgsqlConnection connection)
    {
        try
        {
            await statement(connection);
            return true;
        }
        catch (Exception exception)
            when (Outages.IsReadOnly(exception)
                || (exception is NpgsqlException or InvalidOperationException && connection.State != ConnectionState.Open)
            )
        {
            return false;
        }
    }
}
