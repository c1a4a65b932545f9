using System.Diagnostics.CodeAnalysis;
using System.Security.Authentication;
using System.Security.Cryptography;
using VideoPlatform.Backup.Backups;
using VideoPlatform.ServiceDefaults;
using static VideoPlatform.Backup.Preflight.PreflightReport;

namespace VideoPlatform.Backup.Preflight;

/// <summary>Tries what the migrations, the services and a backup do. Creates the database if it is missing.</summary>
internal sealed class PostgresPreflight(PlatformDatabase database, string connectionString, PreflightReport report)
{
    private const int OldestVersion = 15;

    /// <summary>The pools of a default deployment, and of one more replica during an upgrade.</summary>
    private const int Connections = 100;

    private NpgsqlConnectionStringBuilder Unpooled => new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false }.ToPrimary();

    public async Task RunAsync()
    {
        var create = $"Create the database {database.Name} in UTF8 with this account as its owner, or give the account CREATEDB.";
        if (
            !await report.RequireAsync("connect to a primary", Advise, ConnectAsync)
            || !await report.RequireAsync("own the database, create tables", create, CreateAsync)
        )
        {
            return;
        }

        await using var source = NpgsqlDataSource.Create(Unpooled);
        await report.RequireAsync("keep a session", "Set the pooler's pool_mode to session, or use the server's direct address.", ct =>
            KeepSessionAsync(source, ct)
        );
        await report.RequireAsync(
            "manage the services' roles",
            "Give the account CREATEROLE, and the ADMIN option on those of the roles that exist.",
            ct => ManageRolesAsync(source, ct)
        );
        await report.RecommendAsync(
            "log in with a new role",
            $"Let {string.Join(", ", database.Roles)} log in: see pg_hba.conf, and the pooler's auth_query or auth_file.",
            ct => LogInAsync(source, ct)
        );
        await report.RecommendAsync(
            $"allow {Connections} connections",
            "Raise max_connections, or add Maximum Pool Size=8 to the connection string.",
            async ct =>
            {
                var allowed = await source.ScalarAsync<int>("select current_setting('max_connections')::int", [], ct);
                Expect(allowed >= Connections, $"max_connections is {allowed}.");
            }
        );
        await report.RecommendAsync(
            "back up and restore",
            "A backup needs pg_dump in the server's version (BACKUP_BASE in deploy/.env). A restore also needs CREATEDB.",
            ct => BackUpAsync(source, ct)
        );
    }

    private static string Advise(Exception cause) =>
        cause switch
        {
            FormatException => "Write Host=...;Port=...;Username=...;Password=...;SSL Mode=VerifyFull, not a postgres:// address.",
            CommandException => $"Use the primary of a Postgres {OldestVersion} or later.",
            AuthenticationException => "Use the host name of the server's certificate, and name its authority with Root Certificate=FILE.",
            PostgresException => "Check Username, Password and SSL Mode, and that the server accepts clients from this address.",
            _ => "Check Host, Port, SSL Mode and the firewall.",
        };

    [SuppressMessage("Design", "MA0054", Justification = "The caught exception can quote the password.")]
    private async Task ConnectAsync(CancellationToken ct)
    {
        try
        {
            await using var server = await PlatformDatabase.OpenServerAsync(connectionString, ct);
            Expect(server.PostgreSqlVersion.Major >= OldestVersion, $"The server has version {server.PostgreSqlVersion}.");
            Expect(await server.ScalarAsync<string>("show transaction_read_only", [], ct) == "off", "The server is read-only.");
        }
        catch (ArgumentException)
        {
            throw new FormatException("The connection string cannot be read.");
        }
    }

    private async Task CreateAsync(CancellationToken ct)
    {
        await PlatformDatabase.CreateAsync(connectionString, ct);
        await using NpgsqlConnection connection = new(Unpooled.ConnectionString);
        await connection.OpenAsync(ct);
        const string Owns = "select pg_has_role(datdba, 'usage') from pg_database where datname = current_database()";
        Expect(await connection.ScalarAsync<bool>(Owns, [], ct), "Another account owns it.");
        Expect(await connection.ScalarAsync<string>("show server_encoding", [], ct) == "UTF8", "It has another encoding.");
        await using var rolledBack = await connection.BeginTransactionAsync(ct);
        await connection.ExecuteAsync("create unlogged table public.preflight (id int)", [], ct);
    }

    /// <summary>In transaction mode, a pooler lends an idle client's session to another, or gives the client another one.</summary>
    private static async Task KeepSessionAsync(NpgsqlDataSource source, CancellationToken ct)
    {
        await using var first = await source.OpenConnectionAsync(ct);
        await using var second = await source.OpenConnectionAsync(ct);
        Task<int> SessionAsync(NpgsqlConnection connection) => connection.ScalarAsync<int>("select pg_backend_pid()", [], ct);
        var own = await SessionAsync(first);
        for (var round = 0; round < 5; round++)
        {
            await using var busy = await second.BeginTransactionAsync(ct);
            Expect(await SessionAsync(second) != own && await SessionAsync(first) == own, "Clients share sessions, and with them locks.");
        }
    }

    private async Task ManageRolesAsync(NpgsqlDataSource source, CancellationToken ct)
    {
        await using var connection = await source.OpenConnectionAsync(ct);
        await using var rolledBack = await connection.BeginTransactionAsync(ct);
        await connection.ExecuteAsync($"create role preflight_{Guid.NewGuid():N}", [], ct);
        var foreign = await connection.ScalarAsync<string>(
            "select string_agg(rolname, ', ') from pg_roles where rolname = any($1) and not pg_has_role(oid, 'member with admin option')",
            [database.Roles.ToArray()],
            ct
        );
        Expect(foreign is null || connection.PostgreSqlVersion.Major < 16, $"Another account has created {foreign}.");
    }

    private async Task LogInAsync(NpgsqlDataSource source, CancellationToken ct)
    {
        // The same name each time, so that the next run removes the role of a killed one.
        var role = await source.ScalarAsync<string>("select 'preflight_' || left(md5(current_database()), 8)", [], ct);
        var quoted = await source.ScalarAsync<string>("select quote_ident(current_database())", [], ct);
        var login = Unpooled;
        (login.Username, login.Password) = (role, RandomNumberGenerator.GetHexString(48));
        await PlatformDatabase.SetRoleAsync(source, role!, login.Password, ct);
        try
        {
            await source.ExecuteAsync($"grant connect on database {quoted} to {role}", [], ct);
            await using var service = NpgsqlDataSource.Create(login);
            await service.ExecuteAsync("select 1", [], ct);
        }
        finally
        {
            // A pooler would keep the session.
            const string End = "select pg_terminate_backend(pid) from pg_stat_activity where usename = $1";
            await source.ExecuteAsync(End, [role], CancellationToken.None);
            await source.ExecuteAsync($"revoke connect on database {quoted} from {role}; drop role {role}", [], CancellationToken.None);
        }
    }

    private static async Task BackUpAsync(NpgsqlDataSource source, CancellationToken ct)
    {
        const string Creates = "select rolsuper or rolcreatedb from pg_roles where rolname = current_user";
        Expect(await source.ScalarAsync<bool>(Creates, [], ct), "The account cannot create databases.");
        await using var snapshot = await DatabaseSnapshot.TakeAsync(source, ct);
        var version = snapshot.Connection.PostgreSqlVersion.Major;
        var program = await PostgresInstallations.FindAsync("pg_dump", version, PostgresInstallations.Folders, ct);
        var installed = await PostgresInstallations.VersionAsync(program, ct);
        Expect(installed == version, $"The server has version {version}, pg_dump has {installed}.");
    }
}
