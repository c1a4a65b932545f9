using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Lifecycle.Store.Database;
using Microsoft.Extensions.Logging;
using Npgsql;
using Storage.Metadata;
using VideoPlatform.Data;

namespace VideoPlatform.Migrations;

/// <param name="Name">Of the connection string.</param>
/// <param name="Scripts">The assembly with the migrations and grants.</param>
/// <param name="Roles">One for each service, with its own password. <c>grants.sql</c> defines their rights.</param>
public sealed record PlatformDatabase(string Name, Assembly Scripts, IReadOnlyList<string> Roles)
{
    /// <summary>Of a password's verifier. The default of Postgres.</summary>
    private const int Iterations = 4096;

    private const int MaxAttempts = 10;

    public static PlatformDatabase Videos { get; } =
        new("videodb", typeof(LifecycleDatabase).Assembly, ["upload_api", "live_api", "processing_worker", "streaming_api"]);

    public static PlatformDatabase Chunks { get; } = new("storagedb", typeof(StorageMetadata).Assembly, ["storage_metadata"]);

    public static IReadOnlyList<PlatformDatabase> All { get; } = [Videos, Chunks];

    /// <summary>Creates the database if the server does not have it yet. Only in run mode, Aspire does this.</summary>
    public static async Task CreateAsync(string connectionString, CancellationToken ct)
    {
        NpgsqlConnectionStringBuilder connection = new(connectionString);
        var name = connection.Database!;
        connection.Database = "postgres";
        connection.Pooling = false;
        await using var source = NpgsqlDataSource.Create(connection);
        if (await source.ScalarAsync<bool>("select exists (select from pg_database where datname = $1)", [name], ct))
        {
            return;
        }

        var statement = await source.ScalarAsync<string>("select format('create database %I', $1::text)", [name], ct);
        try
        {
            await source.ExecuteAsync(statement!, [], ct);
        }
        catch (PostgresException exception) when (exception.SqlState is PostgresErrorCodes.DuplicateDatabase)
        {
            // Another run of this step was faster.
        }
    }

    /// <summary>Creates the roles, applies the migrations and grants the rights. Can be repeated; passwords are replaced.</summary>
    /// <param name="source">Connects as an account that can create roles and owns the schema.</param>
    public async Task PrepareAsync(NpgsqlDataSource source, Func<string, string> passwordOf, ILoggerFactory logs, CancellationToken ct)
    {
        foreach (var role in Roles)
        {
            await SetRoleAsync(source, role, passwordOf(role), ct);
        }

        await MigrateAsync(source, logs, ct);
    }

    /// <summary>Applies the migrations and grants the rights, for a server that already has the roles.</summary>
    /// <param name="source">Connects as the owner of the schema.</param>
    public async Task MigrateAsync(NpgsqlDataSource source, ILoggerFactory logs, CancellationToken ct)
    {
        await new SchemaMigrations(source, logs.CreateLogger<SchemaMigrations>(), Scripts).ApplyAsync(ct);
        var closed = await source.ScalarAsync<string>(
            """
            select format(
                'revoke connect on database %1$I from public; grant connect on database %1$I to %2$s', current_database(), $1::text)
            """,
            [string.Join(", ", Roles)],
            ct
        );
        await source.ExecuteAsync(closed!, [], ct);
    }

    /// <summary>Roles belong to the whole server. Postgres refuses concurrent changes to the same role, so they are retried.</summary>
    private static async Task SetRoleAsync(NpgsqlDataSource source, string role, string password, CancellationToken ct)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await using var connection = await source.OpenConnectionAsync(ct);
                var verb = await connection.ScalarAsync<bool>("select exists (select from pg_roles where rolname = $1)", [role], ct)
                    ? "alter"
                    : "create";
                var statement = await connection.ScalarAsync<string>(
                    $"select format('{verb} role %I login password %L', $1::text, $2::text)",
                    [role, VerifierOf(password)],
                    ct
                );
                await connection.ExecuteAsync(statement!, [], ct);
                return;
            }
            catch (PostgresException exception)
                when (exception.SqlState
                        is PostgresErrorCodes.InternalError
                            or PostgresErrorCodes.UniqueViolation
                            or PostgresErrorCodes.DuplicateObject
                    && attempt < MaxAttempts
                )
            {
                await Task.Delay(TimeSpan.FromMilliseconds(50 * attempt), TimeProvider.System, ct);
            }
        }
    }

    /// <summary>What Postgres stores of a password (RFC 5803). The password itself would be logged if the statement failed.</summary>
    private static string VerifierOf(string password)
    {
        var salt = RandomNumberGenerator.GetBytes(16);
        var salted = Rfc2898DeriveBytes.Pbkdf2(
            Encoding.UTF8.GetBytes(password),
            salt,
            Iterations,
            HashAlgorithmName.SHA256,
            SHA256.HashSizeInBytes
        );
        var stored = SHA256.HashData(HMACSHA256.HashData(salted, "Client Key"u8));
        var server = HMACSHA256.HashData(salted, "Server Key"u8);
        return $"SCRAM-SHA-256${Iterations}:{Convert.ToBase64String(salt)}"
            + $"${Convert.ToBase64String(stored)}:{Convert.ToBase64String(server)}";
    }
}
