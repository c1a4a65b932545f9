using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.AppHost.Servers;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Backup.Tests.Stores;

/// <summary>A server of one test on loopback, from a script of the AppHost or of this folder.</summary>
internal sealed class OwnServer(string script, params (string Name, string Value)[] environment) : IAsyncDisposable
{
    public const string Password = "the-password-of-the-owner";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("own-server-");
    private Process? _process;

    public int Port { get; } = FreePorts.Tcp();

    public string Folder => _folder.FullName;

    public string Storage => $"Endpoint=http://127.0.0.1:{Port};AccessKey=owner;SecretKey={Password}";

    /// <summary>An account as hosted servers give: it creates roles and databases, and is no superuser.</summary>
    public string Owner => $"Host=127.0.0.1;Port={Port};Username=owner;Password={Password}";

    public string Superuser => $"{Owner};Username=postgres;Database=template1;Pooling=false";

    private string Log => Path.Combine(Folder, "server.log");

    /// <summary>Does what the step "migrations" does.</summary>
    public static async Task MigrateAsync(string owner)
    {
        foreach (var database in PlatformDatabase.All)
        {
            var connection = $"{owner};Database={database.Name}";
            await PlatformDatabase.CreateAsync(connection, Ct);
            await using var source = NpgsqlDataSource.Create(connection);
            await database.PrepareAsync(source, _ => MigratedDatabase.RolePassword, NullLoggerFactory.Instance, Ct);
        }
    }

    public async Task StartAsync()
    {
        var own = Repository.PathOf($"tests/Backup.Tests/Stores/{script}");
        var path = File.Exists(own) ? own : Repository.PathOf($"VideoPlatform.AppHost/Servers/{script}");
        ProcessStartInfo start = new("bash", ["-c", """exec "$0" &> "$1" """, path, Log])
        {
            Environment =
            {
                ["DATA"] = Folder,
                ["PROGRAMS"] = PinnedPrograms.PrefersDistribution ? "" : PinnedPrograms.PrefixOf(Repository.Root, PinnedPrograms.Platform),
                ["TCP_PORT"] = $"{Port}",
                ["API_PORT"] = $"{Port}",
                ["POSTGRES_USER"] = "postgres",
                ["POSTGRES_PASSWORD"] = Password,
                ["POSTGRES_INITDB_ARGS"] = "--auth=scram-sha-256",
                ["POSTGRES_OPTIONS"] = "-c fsync=off",
                ["MINIO_ROOT_USER"] = "owner",
                ["MINIO_ROOT_PASSWORD"] = Password,
            },
        };
        Array.ForEach(environment, variable => start.Environment[variable.Name] = variable.Value);
        _process = Process.Start(start)!;
        await Poll.UntilAsync(IsReadyAsync, Timely.Within(180), $"the start of {script}");
    }

    /// <summary>Starts a Postgres that has <see cref="Owner"/>, and no database "postgres".</summary>
    public async Task StartHostedAsync()
    {
        await StartAsync();
        await ExecuteAsync($"create role owner login createrole createdb password '{Password}'");
        await ExecuteAsync("drop database postgres");
    }

    public async Task ExecuteAsync(string sql)
    {
        await using var source = NpgsqlDataSource.Create(Superuser);
        await source.ExecuteAsync(sql, [], Ct);
    }

    public async Task StopAsync()
    {
        using var process = Interlocked.Exchange(ref _process, null);
        if (process is { HasExited: false })
        {
            await Signals.SendAsync(script is "pgbouncer" or "seaweedfs" ? "KILL" : "TERM", process.Id); // these wait for their clients
            await process.WaitForExitAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folder.Delete(recursive: true);
    }

    private async Task<bool> IsReadyAsync()
    {
        if (_process!.HasExited)
        {
            Assert.Fail(await File.ReadAllTextAsync(Log, Ct));
        }

        try
        {
            using TcpClient client = new();
            await client.ConnectAsync(IPAddress.Loopback, Port, Ct);
            await (script == "postgres" ? ExecuteAsync("select 1") : Task.CompletedTask);
            return true;
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return false;
        }
    }
}
