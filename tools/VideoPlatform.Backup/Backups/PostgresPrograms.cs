using System.Diagnostics;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Backup.Backups;

/// <summary>Runs pg_dump and pg_restore.</summary>
internal static class PostgresPrograms
{
    /// <param name="write">Receives the dump.</param>
    public static Task DumpAsync(string connectionString, string snapshot, Func<Stream, Task> write, CancellationToken ct)
    {
        // Owners and rights are the target's own: the migrations set them. Rate limits are not durable either.
        string[] arguments = ["--format=custom", $"--snapshot={snapshot}", "--no-owner", "--no-privileges", "--no-unlogged-table-data"];
        return RunAsync("pg_dump", connectionString, arguments, process => write(process.StandardOutput.BaseStream), ct);
    }

    public static Task RestoreAsync(string connectionString, Stream dump, CancellationToken ct)
    {
        var database = new NpgsqlConnectionStringBuilder(connectionString).Database;
        string[] arguments = ["--exit-on-error", "--no-owner", "--no-privileges", $"--dbname={database}"];
        return RunAsync("pg_restore", connectionString, arguments, FeedAsync, ct);

        async Task FeedAsync(Process process)
        {
            try
            {
                await dump.CopyToAsync(process.StandardInput.BaseStream, ct);
            }
            catch (IOException)
            {
                // pg_restore has ended, or the dump was cut off. It says why.
            }

            process.StandardInput.Close();
        }
    }

    private static async Task RunAsync(
        string program,
        string connectionString,
        string[] arguments,
        Func<Process, Task> transfer,
        CancellationToken ct
    )
    {
        NpgsqlConnectionStringBuilder connection = new(connectionString);
        var (host, port, version) = await FindPrimaryAsync(connectionString, ct);
        ProcessStartInfo start = new(await PostgresInstallations.FindAsync(program, version, PostgresInstallations.Folders, ct), arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Not as arguments, which every user of the machine can read.
            Environment =
            {
                ["PGHOST"] = host,
                ["PGPORT"] = port.ToString(),
                ["PGUSER"] = connection.Username,
                ["PGPASSWORD"] = connection.Password,
                ["PGDATABASE"] = connection.Database,
                ["PGSSLROOTCERT"] = connection.RootCertificate ?? DefaultRoots(connection.SslMode, version),
                ["PGSSLMODE"] = ModeOf(connection.SslMode),
            },
        };
        using var process = Process.Start(start)!;
        var messages = process.StandardError.ReadToEndAsync(ct);
        try
        {
            await transfer(process);
            await process.WaitForExitAsync(ct);
        }
        catch
        {
            process.Kill();
            throw;
        }

        if (process.ExitCode != 0)
        {
            throw new CommandException(
                $"{program} failed: {(await messages).Trim()}\n"
                    + "If it has another version than the server, install the server's version of the package postgresql-client."
            );
        }
    }

    private static string ModeOf(SslMode mode) =>
        mode switch
        {
            SslMode.VerifyCA => "verify-ca",
            SslMode.VerifyFull => "verify-full",
            _ => mode.ToString().ToLowerInvariant(),
        };

    /// <summary>Npgsql trusts the system's authorities by default. libpq does so only on request, from version 16 on.</summary>
    private static string? DefaultRoots(SslMode mode, int version) =>
        mode == SslMode.VerifyFull
        && version >= 16
        && !File.Exists(Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql", "root.crt"))
            ? "system"
            : null;

    private static async Task<(string? Host, int Port, int MajorVersion)> FindPrimaryAsync(string connectionString, CancellationToken ct)
    {
        // Not pooled, because a database with open connections cannot be renamed.
        await using NpgsqlConnection server = new(
            new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false }
                .ToPrimary()
                .ConnectionString
        );
        await server.OpenAsync(ct);
        return (server.Host, server.Port, server.PostgreSqlVersion.Major);
    }
}
