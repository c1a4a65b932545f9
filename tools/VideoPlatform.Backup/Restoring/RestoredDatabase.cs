using Microsoft.Extensions.Logging.Abstractions;
using VideoPlatform.Backup.Backups;

namespace VideoPlatform.Backup.Restoring;

/// <summary>A database that is restored beside the current one. When it is complete, it takes the current one's name.</summary>
internal sealed class RestoredDatabase : IAsyncDisposable
{
    /// <summary>Whether this account can end the session <c>a</c> of the role <c>r</c>. Postgres ends autovacuum itself.</summary>
    private const string CanEnd = """
        (current_setting('is_superuser')::bool
            or not r.rolsuper and (pg_has_role(r.oid, 'usage') or pg_has_role('pg_signal_backend', 'usage')))
        """;

    private const string Sessions = "pg_stat_activity a join pg_roles r on r.oid = a.usesysid where a.datname = $1";

    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(100);

    private readonly string _server;
    private readonly string _current;
    private readonly string _name;

    private RestoredDatabase(string currentConnection, string otherConnection)
    {
        _current = new NpgsqlConnectionStringBuilder(currentConnection).Database!;
        _name = $"{_current}_restored";
        _server = otherConnection;
        Source = PlatformStores.Open(At(currentConnection, _name));
    }

    public NpgsqlDataSource Source { get; }

    /// <summary>Restores a dump, brings it to this version's schema, and grants the services their rights.</summary>
    /// <param name="currentConnection">The connection string of the database that will be replaced.</param>
    /// <param name="otherConnection">That of another one on the server: a database cannot be renamed by its own sessions.</param>
    public static async Task<RestoredDatabase> CreateAsync(
        PlatformDatabase kind,
        string currentConnection,
        string otherConnection,
        Stream dump,
        CancellationToken ct
    )
    {
        RestoredDatabase database = new(currentConnection, otherConnection);
        await using (var server = PlatformStores.Open(database._server))
        {
            await server.ExecuteAsync($"drop database if exists {Quoted(database._name)} with (force)", [], ct); // of an earlier restore
            await server.ExecuteAsync($"create database {Quoted(database._name)} template template0", [], ct);
        }

        await PostgresPrograms.RestoreAsync(At(currentConnection, database._name), dump, ct);
        await dump.CopyToAsync(Stream.Null, ct); // its checksum is compared at its end, which pg_restore need not have reached
        try
        {
            await kind.MigrateAsync(database.Source, NullLoggerFactory.Instance, ct);
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UndefinedObject)
        {
            throw new CommandException(
                $"{exception.MessageText}. Start the platform on this server once before a restore: its migrations create the roles."
            );
        }

        return database;
    }

    /// <exception cref="CommandException">The database has a session that would keep it from being replaced.</exception>
    public static async Task CheckSessionsAsync(NpgsqlDataSource current, CancellationToken ct)
    {
        await using var connection = await current.OpenConnectionAsync(ct);
        const string Others = $"select string_agg(distinct r.rolname, ', ') from {Sessions} and not {CanEnd}";
        if (await connection.ScalarAsync<string>(Others, [connection.Database], ct) is { } roles)
        {
            throw new CommandException(
                $"This account cannot end the sessions of {roles} in {connection.Database}. Close them, and restore again. "
                    + "The platform has not been changed."
            );
        }
    }

    /// <summary>
    /// Replaces the current database in one transaction. Its sessions are ended; the services connect again, to the restored one.
    /// </summary>
    /// <returns>The name under which the replaced database is kept.</returns>
    public async Task<string> ReplaceCurrentAsync(CancellationToken ct)
    {
        await Source.DisposeAsync(); // a database in use cannot be renamed
        await using var server = PlatformStores.Open(_server);
        await using var connection = await server.OpenConnectionAsync(ct);
        var kept = await connection.ScalarAsync<string>("select $1 || to_char(now(), '_YYYYMMDD_HH24MISS')", [_current], ct);
        await using var transaction = await connection.BeginTransactionAsync(ct);
        await RenameAsync(_current, kept!);
        await RenameAsync(_name, _current); // a pooler still has sessions in it
        await transaction.CommitAsync(ct);
        return kept!;

        async Task RenameAsync(string from, string to)
        {
            // Postgres accepts no new session while it waits for the others to end.
            var renaming = connection.ExecuteAsync($"alter database {Quoted(from)} rename to {Quoted(to)}", [], ct);
            while (!renaming.IsCompleted)
            {
                await server.ExecuteAsync($"select pg_terminate_backend(a.pid) from {Sessions} and {CanEnd}", [from], ct);
                await Task.WhenAny(renaming, Task.Delay(_pause, TimeProvider.System, ct));
            }

            await renaming;
        }
    }

    public ValueTask DisposeAsync() => Source.DisposeAsync();

    private static string At(string connectionString, string database) =>
        new NpgsqlConnectionStringBuilder(connectionString) { Database = database }.ConnectionString;

    private static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"")}\"";
}
