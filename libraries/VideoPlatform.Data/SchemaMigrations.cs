using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace VideoPlatform.Data;

/// <summary>
/// Applies a database's embedded <c>NNN_name.sql</c> files in order, forward only. Only VideoPlatform.Migrations applies them. Services
/// cannot change the schema and wait until it is complete. An applied file must not change: its checksum is compared.
/// </summary>
/// <param name="scripts">The assembly with the files.</param>
public sealed partial class SchemaMigrations(NpgsqlDataSource database, ILogger<SchemaMigrations> logger, Assembly scripts)
{
    /// <summary>An arbitrary number that identifies the advisory lock.</summary>
    private const long AdvisoryLock = 0x56_50_4d_49_47; // "VPMIG"

    /// <summary>The rights of each service's role, applied after every migration run.</summary>
    private const string Grants = "grants.sql";

    /// <summary>
    /// How long a migration waits for a table that a service uses. Meanwhile all later statements on the table wait too. It is shorter than
    /// the time after which Postgres looks for deadlocks, so that the migration is cancelled, and never a service's transaction.
    /// </summary>
    private const string LockTimeout = "500ms";

    private static readonly TimeSpan _retryAfter = TimeSpan.FromSeconds(1);

    /// <summary>The <c>application_name</c> while migrations are applied. In videodb it says which format they read.</summary>
    public string SessionName { get; init; } = "migrations";

    /// <summary>Returns the name of the table of applied migrations. In videodb, migration 051 changes it.</summary>
    public static Task<string?> TableAsync(NpgsqlConnection connection, CancellationToken ct) =>
        connection.ScalarAsync<string>("select coalesce(to_regclass('applied_migrations')::text, 'schema_migrations')", [], ct);

    /// <returns>The first migration that was not applied, or <see langword="null"/> if the schema is complete.</returns>
    public async Task<string?> FindMissingAsync(CancellationToken ct)
    {
        await using var connection = await database.OpenConnectionAsync(ct);
        Dictionary<string, string> applied;
        try
        {
            applied = await AppliedAsync(connection, ct);
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.RaiseException)
        {
            // Migration 051 committed after the table's name was read. That name now belongs to the view that refuses older releases.
            applied = await AppliedAsync(connection, ct);
        }

        return Scripts().Select(script => script.Name).FirstOrDefault(name => !applied.ContainsKey(name));
    }

    /// <summary>
    /// Applies all new migrations in one transaction, while services use the database. If a table is busy, it tries again until it is not.
    /// Concurrent runs wait for each other. The roles that the grants name must exist.
    /// </summary>
    public async Task ApplyAsync(CancellationToken ct)
    {
        MigrationLocks locks = new();
        while (!await TryApplyAsync(locks, ct))
        {
            await Task.Delay(_retryAfter, TimeProvider.System, ct);
        }
    }

    /// <returns>False if a service kept a table busy, or must be stopped first.</returns>
    private async Task<bool> TryApplyAsync(MigrationLocks locks, CancellationToken ct)
    {
        await using var connection = await database.OpenConnectionAsync(ct);
        await using var transaction = await connection.BeginTransactionAsync(ct);
        await connection.ExecuteAsync("select pg_advisory_xact_lock($1)", [AdvisoryLock], ct);
        await connection.ExecuteAsync($"set local lock_timeout = '{LockTimeout}'", [], ct);
        await connection.ExecuteAsync("select set_config('application_name', $1, true)", [SessionName], ct);
        try
        {
            await ApplyAsync(connection, locks, ct);
            await transaction.CommitAsync(ct);
            return true;
        }
        catch (PostgresException exception)
            when (exception.SqlState is PostgresErrorCodes.LockNotAvailable or PostgresErrorCodes.DeadlockDetected)
        {
            Log.TableBusy(logger, exception.MessageText);
            return false;
        }
    }

    private async Task ApplyAsync(NpgsqlConnection connection, MigrationLocks locks, CancellationToken ct)
    {
        await connection.ExecuteAsync(
            """
            create table if not exists schema_migrations (
                name text primary key, checksum text not null, applied_at timestamptz not null default now())
            """,
            [],
            ct
        );
        var applied = await AppliedAsync(connection, ct);
        var all = Scripts().ToList();
        await locks.TakeAsync(connection, all.ExceptBy(applied.Keys, script => script.Name).Select(script => script.Sql), ct);
        foreach (var (name, sql) in all)
        {
            var checksum = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(sql)));
            if (applied.TryGetValue(name, out var known))
            {
                if (known != checksum)
                {
                    throw new InvalidOperationException(
                        $"Migration {name} was changed after it was applied. Restore the file and add a new migration with the change."
                    );
                }

                continue;
            }

            await connection.ExecuteAsync(sql, [], ct);
            await connection.ExecuteAsync($"insert into {await TableAsync(connection, ct)} values ($1, $2)", [name, checksum], ct);
            Log.MigrationApplied(logger, name);
        }

        await connection.ExecuteAsync(scripts.ReadSql(Grants), [], ct);
    }

    private static async Task<Dictionary<string, string>> AppliedAsync(NpgsqlConnection connection, CancellationToken ct) =>
        (
            await connection.ListAsync(
                $"select name, checksum from {await TableAsync(connection, ct)}",
                [],
                row => KeyValuePair.Create(row.GetString(0), row.GetString(1)),
                ct
            )
        ).ToDictionary();

    private IEnumerable<(string Name, string Sql)> Scripts() =>
        scripts
            .GetManifestResourceNames()
            .Where(name => char.IsAsciiDigit(name[0]))
            .Order(StringComparer.Ordinal)
            .Select(name => (name, scripts.ReadSql(name)));

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Applied migration {Name}")]
        public static partial void MigrationApplied(ILogger logger, string name);

        [LoggerMessage(LogLevel.Information, "The migrations wait, and are tried again: {Reason}")]
        public static partial void TableBusy(ILogger logger, string reason);
    }
}
