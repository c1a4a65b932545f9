using System.Collections.Concurrent;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.Migrations;

namespace Testing;

/// <summary>
/// Creates databases with all migrations applied. The migrations run once per server and test process. Every database is a copy of the
/// result, which takes a fraction of the time.
/// </summary>
public static class MigratedDatabase
{
    /// <summary>The password of every service's role.</summary>
    public const string RolePassword = "roles of tests share one";

    private static readonly ConcurrentDictionary<(string Server, PlatformDatabase Database), Lazy<Task<string>>> _templates = [];
    private static readonly ConcurrentQueue<string> _created = [];

    /// <param name="server">The connection string of any database on the server.</param>
    /// <returns>The new database's connection string.</returns>
    public static async Task<string> CreateAsync(string server, PlatformDatabase kind, CancellationToken ct)
    {
        var template = await _templates
            .GetOrAdd((server, kind), static each => new(() => CreateTemplateAsync(each.Server, each.Database)))
            .Value.WaitAsync(ct);
        return await CreateAsync(server, $"t{Guid.NewGuid():N}", template, ct);
    }

    public static Task<string> CreateEmptyAsync(string server, CancellationToken ct) =>
        CreateAsync(server, $"t{Guid.NewGuid():N}", "template0", ct);

    /// <summary>Returns a connection string with the permissions of a service.</summary>
    /// <param name="role">See <see cref="PlatformDatabase.Roles"/>.</param>
    public static string As(string connectionString, string role) =>
        new NpgsqlConnectionStringBuilder(connectionString) { Username = role, Password = RolePassword }.ConnectionString;

    /// <summary>Drops the databases that this process has created. Those of a whole run would take gigabytes.</summary>
    public static async Task DropAllAsync(string server)
    {
        if (_created.IsEmpty)
        {
            return; // scripts/mutation runs without a server
        }

        await using var source = NpgsqlDataSource.Create(server);
        while (_created.TryDequeue(out var name))
        {
            await using var drop = source.CreateCommand($"drop database if exists {name} with (force)");
            drop.CommandTimeout = 0; // it waits for a checkpoint
            await drop.ExecuteNonQueryAsync();
        }
    }

    private static async Task<string> CreateTemplateAsync(string server, PlatformDatabase kind)
    {
        var name = $"template_{Guid.NewGuid():N}";
        // Not pooled, because a database with open connections cannot be copied.
        NpgsqlConnectionStringBuilder template = new(await CreateAsync(server, name, "template1", CancellationToken.None))
        {
            Pooling = false,
        };
        await using var source = NpgsqlDataSource.Create(template);
        await kind.PrepareAsync(source, _ => RolePassword, NullLoggerFactory.Instance, CancellationToken.None);
        return name;
    }

    private static async Task<string> CreateAsync(string server, string name, string template, CancellationToken ct)
    {
        await using NpgsqlConnection pooled = new(server);
        await pooled.OpenAsync(ct);
        // Copying the files takes half the CPU time of the default, which writes every page to the log.
        await using NpgsqlCommand create = new($"create database {name} template {template} strategy file_copy", pooled);
        create.CommandTimeout = 0; // it waits for a checkpoint
        await create.ExecuteNonQueryAsync(ct);
        _created.Enqueue(name);
        return new NpgsqlConnectionStringBuilder(server) { Database = name }.ConnectionString;
    }
}
