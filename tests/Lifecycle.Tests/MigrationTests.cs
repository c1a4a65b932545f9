using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests;

/// <summary>Tests that migrations can run while services use the database.</summary>
public sealed class MigrationTests(Servers servers)
{
    private const string Waiting =
        "select count(*) from pg_locks where not granted and database = (select oid from pg_database where datname = current_database())";

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    /// <summary>Everything that comes after a waiting migration waits too, so it must not wait for long.</summary>
    [Fact]
    public async Task A_migration_gives_way_while_a_transaction_keeps_its_table_busy()
    {
        await using var source = NpgsqlDataSource.Create(await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct));
        await using var service = await source.OpenConnectionAsync(Ct);
        await using var transaction = await service.BeginTransactionAsync(Ct);
        await service.ExecuteAsync("lock table applied_migrations", [], Ct);

        var migrating = PlatformDatabase.Videos.MigrateAsync(source, NullLoggerFactory.Instance, Ct);
        await WaitingAsync(1);
        await WaitingAsync(0);
        Assert.False(migrating.IsCompleted);
        await transaction.CommitAsync(Ct);
        await migrating.WaitAsync(_within, Ct);

        Task<long> WaitingAsync(long count) =>
            Poll.UntilAsync(() => source.ScalarAsync<long>(Waiting, [], Ct), seen => seen == count, _within, $"{count} waiting statements");
    }
}
