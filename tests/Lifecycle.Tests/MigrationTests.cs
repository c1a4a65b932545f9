using Lifecycle.Store.Database;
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

    [Fact]
    public async Task The_next_attempt_waits_for_the_busy_table_before_it_locks_any_other()
    {
        await using var source = NpgsqlDataSource.Create(await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct));
        await using var service = await source.OpenConnectionAsync(Ct);
        await using var transaction = await service.BeginTransactionAsync(Ct);
        await service.ExecuteAsync("lock table videos in row share mode", [], Ct);
        MigrationLocks locks = new();
        await Assert.ThrowsAsync<PostgresException>(() => AttemptAsync("50ms"));

        var second = AttemptAsync("30s");
        await Poll.UntilAsync(() => source.ScalarAsync<long>(Waiting, [], Ct), seen => seen == 1, _within, "a waiting migration");
        await service.ExecuteAsync("lock table jobs, users in row exclusive mode nowait", [], Ct);
        await transaction.CommitAsync(Ct);
        Assert.Equal("jobs AccessExclusiveLock, users ShareRowExclusiveLock, videos AccessExclusiveLock", await second);

        async Task<string?> AttemptAsync(string timeout)
        {
            await using var migration = await source.OpenConnectionAsync(Ct);
            await using var attempt = await migration.BeginTransactionAsync(Ct);
            await migration.ExecuteAsync($"set local lock_timeout = '{timeout}'", [], Ct);
            await locks.TakeAsync(migration, ["alter table jobs add a uuid references users", "alter table videos add b int"], Ct);
            return await migration.ScalarAsync<string>(
                """
                select string_agg(relation::regclass || ' ' || mode, ', ' order by relation::regclass::text) from pg_locks
                where pid = pg_backend_pid() and relation is not null and mode like '%Exclusive%'
                """,
                [],
                Ct
            );
        }
    }

    [Fact]
    public async Task A_service_that_waits_during_the_step_to_format_4_is_not_refused_as_an_older_release()
    {
        await using var source = NpgsqlDataSource.Create(await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct));
        await using var migration = await source.OpenConnectionAsync(Ct);
        await migration.ExecuteAsync("alter view schema_migrations rename to refusal", [], Ct);
        await migration.ExecuteAsync("alter table applied_migrations rename to schema_migrations", [], Ct);
        await using var transaction = await migration.BeginTransactionAsync(Ct);
        await migration.ExecuteAsync("alter table schema_migrations rename to applied_migrations", [], Ct);
        await migration.ExecuteAsync("alter view refusal rename to schema_migrations", [], Ct);
        SchemaMigrations service = new(source, NullLogger<SchemaMigrations>.Instance, typeof(LifecycleDatabase).Assembly);

        var missing = service.FindMissingAsync(Ct);
        await Poll.UntilAsync(() => source.ScalarAsync<long>(Waiting, [], Ct), seen => seen == 1, _within, "the waiting service");
        await transaction.CommitAsync(Ct);

        Assert.Null(await missing);
    }
}
