using System.Data;

namespace VideoPlatform.Backup.Backups;

/// <summary>A read-only transaction that sees a database as it was at one moment.</summary>
/// <param name="Id">With it, pg_dump sees the same state.</param>
internal sealed record DatabaseSnapshot(NpgsqlConnection Connection, string Id, DateTimeOffset At) : IAsyncDisposable
{
    public static async Task<DatabaseSnapshot> TakeAsync(NpgsqlDataSource database, CancellationToken ct)
    {
        var connection = await database.OpenConnectionAsync(ct);
        await connection.BeginTransactionAsync(IsolationLevel.RepeatableRead, ct); // ends with the connection
        var (id, at) = await connection.FirstAsync(
            "select pg_export_snapshot(), now()",
            [],
            row => (row.GetString(0), row.GetFieldValue<DateTimeOffset>(1)),
            ct
        );
        return new(connection, id, at);
    }

    public ValueTask DisposeAsync() => Connection.DisposeAsync();
}

/// <summary>
/// Both databases at one moment. Everything that they refer to exists at that moment, because the platform stores an object before the row
/// that names it. It cannot be deleted before this is disposed, and it never changes, because no key is used twice.
/// </summary>
internal sealed class PointInTime : IAsyncDisposable
{
    private readonly List<NpgsqlConnection> _holds = [];

    public DatabaseSnapshot Videos { get; private set; } = null!;

    public DatabaseSnapshot Chunks { get; private set; } = null!;

    /// <exception cref="CommandException">Another backup or comparison is running.</exception>
    public static async Task<PointInTime> TakeAsync(PlatformStores stores, CancellationToken ct)
    {
        var point = await HoldAsync(stores, ct);
        try
        {
            // The chunk store's snapshot is the later one: it has every copy that the other one mentions.
            point.Videos = await DatabaseSnapshot.TakeAsync(stores.Videos, ct);
            point.Chunks = await DatabaseSnapshot.TakeAsync(stores.Chunks, ct);
            return point;
        }
        catch
        {
            await point.DisposeAsync();
            throw;
        }
    }

    /// <summary>Only keeps the platform from deleting objects and chunks.</summary>
    public static async Task<PointInTime> HoldAsync(PlatformStores stores, CancellationToken ct)
    {
        PointInTime point = new();
        try
        {
            foreach (var database in (NpgsqlDataSource[])[stores.Videos, stores.Chunks])
            {
                point._holds.Add(await database.OpenConnectionAsync(ct));
                await DeletionHold.TakeAsync(point._holds[^1], ct);
            }

            return point;
        }
        catch (Exception exception)
        {
            await point.DisposeAsync();
            throw exception is PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable }
                ? new CommandException("Another backup, restore or comparison of this platform is running. Wait for its end.")
                : exception;
        }
    }

    /// <exception cref="NpgsqlException">A connection was lost, so that objects can have been deleted since.</exception>
    public async Task CheckHoldsAsync(CancellationToken ct)
    {
        foreach (var hold in _holds)
        {
            await hold.ExecuteAsync("select 1", [], ct);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var snapshot in (DatabaseSnapshot?[])[Videos, Chunks])
        {
            await (snapshot?.DisposeAsync() ?? default);
        }

        foreach (var hold in _holds)
        {
            await using (hold)
            {
                await DeletionHold.ReleaseAsync(hold);
            }
        }
    }
}
