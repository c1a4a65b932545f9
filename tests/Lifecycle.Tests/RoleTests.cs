using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests;

/// <summary>What a compromised service cannot do to the database. The other tests show that the roles suffice, as they use them.</summary>
public sealed class RoleTests(Servers servers)
{
    [Theory]
    [InlineData("upload_api", "create table mine (id int)")]
    [InlineData("upload_api", "delete from applied_migrations")]
    [InlineData("upload_api", "delete from migration_log")]
    [InlineData("upload_api", "delete from used_features")]
    [InlineData("streaming_api", "select use_feature('mine', 9)")]
    [InlineData("upload_api", "create role intruder superuser")]
    [InlineData("live_api", "select password_hash from users")]
    [InlineData("live_api", "update users set role = 'admin'")]
    [InlineData("live_api", "select secret from webhooks")]
    [InlineData("live_api", "delete from videos")]
    [InlineData("processing_worker", "select email from users")]
    [InlineData("processing_worker", "select hash from api_keys")]
    [InlineData("processing_worker", "select id from logins")]
    [InlineData("live_api", "select hash from upload_tokens")]
    [InlineData("processing_worker", "select secret from webhooks")]
    [InlineData("streaming_api", "update videos set owner_id = null")]
    [InlineData("streaming_api", "select id from users")]
    [InlineData("streaming_api", "update tasks set wanted_at = now()")]
    [InlineData("streaming_api", "select name from signing_keys")]
    [InlineData("processing_worker", "select id from signing_keys")]
    [InlineData(
        "streaming_api",
        "insert into outbox (message_id, exchange, routing_key, type, body) values (gen_random_uuid(), '', '', '', '')"
    )]
    public async Task A_service_is_refused_what_is_none_of_its_business(string role, string statement) =>
        Assert.Equal(
            PostgresErrorCodes.InsufficientPrivilege,
            await RefusalAsync(
                MigratedDatabase.As(await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct), role),
                statement
            )
        );

    [Fact]
    public async Task A_service_of_the_one_database_does_not_get_into_the_other()
    {
        // The right to connect belongs to a database and is not copied from the template, so the migrations run again.
        var other = await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Chunks, Ct);
        await using var source = NpgsqlDataSource.Create(await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct));
        await PlatformDatabase.Videos.PrepareAsync(source, _ => MigratedDatabase.RolePassword, NullLoggerFactory.Instance, Ct);
        NpgsqlConnectionStringBuilder intruder = new(MigratedDatabase.As(other, "storage_metadata"))
        {
            Database = await DatabaseOfAsync(source),
        };
        Assert.Equal(PostgresErrorCodes.InsufficientPrivilege, await RefusalAsync(intruder.ConnectionString, "select 1"));
    }

    [Fact]
    public async Task The_migrations_run_again_on_a_database_in_use_and_take_a_new_password()
    {
        var owner = await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct);
        await using var source = NpgsqlDataSource.Create(owner);
        PlatformDatabase renewed = PlatformDatabase.Videos with { Roles = ["renewed"] };
        foreach (var password in (string[])["one' or 1=1 --", "another"])
        {
            await renewed.PrepareAsync(source, _ => password, NullLoggerFactory.Instance, Ct);
            await using var service = NpgsqlDataSource.Create(
                new NpgsqlConnectionStringBuilder(owner)
                {
                    Username = "renewed",
                    Password = password,
                    Pooling = false,
                }.ConnectionString
            );
            await using var select = service.CreateCommand("select 1");
            Assert.Equal(1, await select.ExecuteScalarAsync(Ct));
        }
    }

    private static async Task<string> DatabaseOfAsync(NpgsqlDataSource source)
    {
        await using var command = source.CreateCommand("select current_database()::text");
        return (string)(await command.ExecuteScalarAsync(Ct))!;
    }

    /// <returns>The refusal's SQLSTATE, or <see langword="null"/> if the statement was executed.</returns>
    private static async Task<string?> RefusalAsync(string connectionString, string statement)
    {
        await using var source = NpgsqlDataSource.Create(connectionString);
        try
        {
#pragma warning disable CA2100 // The test's own statements.
            await using var command = source.CreateCommand(statement);
#pragma warning restore CA2100
            await command.ExecuteNonQueryAsync(Ct);
            return null;
        }
        catch (PostgresException exception)
        {
            return exception.SqlState;
        }
    }
}
