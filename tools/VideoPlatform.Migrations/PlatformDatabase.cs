using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts;
using Lifecycle.Store.Database;
using Microsoft.Extensions.Logging;
using Npgsql;
using Storage.Metadata;
using VideoPlatform.Data;
using VideoPlatform.ServiceDefaults;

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

    /// <summary>Connects to any database of the server. Hosted servers differ in which they have, and which they let a user open.</summary>
    public static async Task<NpgsqlConnection> OpenServerAsync(string connectionString, CancellationToken ct)
    {
        var settings = new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false }.ToPrimary();
        // Not the wanted one first: after a failed login, PgBouncer refuses that database for 15 s.
        Queue<string?> names = new(["postgres", settings.Database, "defaultdb", "template1"]);
        while (true)
        {
            settings.Database = names.Dequeue();
            NpgsqlConnection connection = new(settings.ConnectionString);
            try
            {
                await connection.OpenAsync(ct);
                return connection;
            }
            catch (NpgsqlException exception) when (names.Count > 0 && CanBeMissing(exception))
            {
                await connection.DisposeAsync();
            }
        }

        // PgBouncer 1.18 lets a client wait for a database that does not exist.
        static bool CanBeMissing(NpgsqlException exception) =>
            exception is PostgresException { SqlState: not PostgresErrorCodes.InvalidPassword } or { InnerException: TimeoutException };
    }

    /// <summary>Creates the database if the server does not have it yet. Only in run mode, Aspire does this.</summary>
    public static async Task CreateAsync(string connectionString, CancellationToken ct)
    {
        var name = new NpgsqlConnectionStringBuilder(connectionString).Database!;
        await using var source = await OpenServerAsync(connectionString, ct);
        if (await source.ScalarAsync<bool>("select exists (select from pg_database where datname = $1)", [name], ct))
        {
            return;
        }

        // template1 cannot be copied while a pooler has a session in it.
        var statement = await source.ScalarAsync<string>("select format('create database %I template template0', $1::text)", [name], ct);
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
        var name = DataFormat.SessionName("migrations");
        await new SchemaMigrations(source, logs.CreateLogger<SchemaMigrations>(), Scripts) { SessionName = name }.ApplyAsync(ct);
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
    public static async Task SetRoleAsync(NpgsqlDataSource source, string role, string password, CancellationToken ct)
    {
        var sent = VerifierOf(password);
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
                    [role, sent],
                    ct
                );
                await connection.ExecuteAsync(statement!, [], ct);
                await JoinAsync(connection, role, ct);
                return;
            }
            catch (PostgresException exception) when (sent != password && exception.MessageText.Contains("plaintext password"))
            {
                sent = password; // Neon accepts no verifier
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

    /// <summary>Makes an owner who is no superuser a member of the role, so that a restore can end the role's sessions.</summary>
    private static async Task JoinAsync(NpgsqlConnection connection, string role, CancellationToken ct)
    {
        const string Grant = "select format('grant %I to %I', $1::text, current_user) where not pg_has_role($1::name, 'usage')";
        if (await connection.ScalarAsync<string>(Grant, [role], ct) is { } statement)
        {
            await connection.ExecuteAsync(statement, [], ct);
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
