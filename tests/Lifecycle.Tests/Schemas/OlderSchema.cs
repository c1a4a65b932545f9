using System.Security.Cryptography;
using System.Text;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests.Schemas;

internal static class OlderSchema
{
    /// <summary>Creates a videodb with the migrations up to <paramref name="last"/>.</summary>
    public static async Task<string> CreateAsync(Servers servers, int last)
    {
        var database = await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct); // creates the roles
        await using var connection = new NpgsqlConnection($"{database};Pooling=false");
        await connection.OpenAsync(Ct);
        await connection.ExecuteAsync(
            """
            drop schema public cascade; create schema public; grant usage on schema public to public;
            create table schema_migrations (name text primary key, checksum text not null, applied_at timestamptz not null default now())
            """,
            [],
            Ct
        );
        var scripts = PlatformDatabase.Videos.Scripts;
        foreach (
            var name in scripts
                .GetManifestResourceNames()
                .Where(name => int.TryParse(name[..3], out var number) && number >= 1 && number <= last)
                .Order(StringComparer.Ordinal)
        )
        {
            var sql = scripts.ReadSql(name);
            await connection.ExecuteAsync($"begin; {sql}\n; commit", [], Ct);
            var checksum = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(sql)));
            await connection.ExecuteAsync(
                $"insert into {await SchemaMigrations.TableAsync(connection, Ct)} values ($1, $2)",
                [name, checksum],
                Ct
            );
        }

        return database;
    }
}
