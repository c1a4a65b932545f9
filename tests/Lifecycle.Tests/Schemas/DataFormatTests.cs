using Lifecycle.Contracts;
using Lifecycle.Store.Database;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests.Schemas;

/// <summary>Sessions stand for the services of other releases here. RollingUpgradeTests runs those of 1.0.0.</summary>
public sealed class DataFormatTests(Servers servers)
{
    private const string Start = "select count(*) from applied_migrations";
    private const string Read = "select count(id) from videos";

    [Theory]
    [InlineData("videoplatform/Streaming.Api", "\"$user\", public", 5)]
    [InlineData("videoplatform/Streaming.Api format 5", "format_5, public", 6)]
    public async Task A_feature_waits_for_an_older_service_and_its_first_use_locks_that_out(string name, string searchPath, int format)
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        store.Database.Source.Clear();
        GuardedFeature feature = new("trash", format);
        await using (var running = await OpenAsync(store, name, searchPath))
        {
            var off = await Assert.ThrowsAsync<OlderServicesException>(() => UseAsync(store, feature));
            Assert.Contains("Streaming.Api", off.Message, StringComparison.Ordinal);
            await running.ExecuteAsync(Start, [], Ct);
            await running.ExecuteAsync("set application_name = 'unnoticed'", [], Ct);
            await UseAsync(store, feature, commits: false);
            await running.ExecuteAsync(Read, [], Ct);

            await UseAsync(store, feature);

            await Assert.ThrowsAsync<PostgresException>(() => running.ExecuteAsync(Read, [], Ct));
        }

        await using var started = await OpenAsync(store, name, searchPath);
        var refusal = await Assert.ThrowsAsync<PostgresException>(() => started.ExecuteAsync(Start, [], Ct));
        Assert.Contains("restore the backup", refusal.MessageText, StringComparison.Ordinal);
        await Assert.ThrowsAsync<PostgresException>(() => started.ExecuteAsync(Read, [], Ct));
        await UseAsync(store, feature);
    }

    [Fact]
    public async Task This_version_starts_on_its_own_format_and_renews_the_fence_but_refuses_a_later_one()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await Task.WhenAll(Enumerable.Range(0, 4).Select(each => UseAsync(store, new($"feature {each % 2}", DataFormat.Current))));
        await store.ExecuteAsync("revoke usage on schema streaming_api from public"); // as after a restore

        await MigrateAsync();

        await using var host = await ApiHost.StartAsync(store, []);
        await Poll.UntilAsync(
            async () => await (await host.Http.GetAsync("/health", Ct)).Content.ReadAsStringAsync(Ct),
            health => health.Contains($"\"data_format\":{DataFormat.Current}", StringComparison.Ordinal),
            Timely.Within(15),
            "the format"
        );
        await using var older = await OpenAsync(store, "videoplatform/Streaming.Api", "\"$user\", public");
        await Assert.ThrowsAsync<PostgresException>(() => older.ExecuteAsync(Read, [], Ct));
        await store.ExecuteAsync("update used_features set format = format + 1");
        Assert.Contains(
            "restore the backup",
            (await Assert.ThrowsAsync<PostgresException>(MigrateAsync)).Message,
            StringComparison.Ordinal
        );

        Task MigrateAsync() => PlatformDatabase.Videos.MigrateAsync(store.Database.Source, NullLoggerFactory.Instance, Ct);
    }

    private static async Task UseAsync(TestStore store, GuardedFeature feature, bool commits = true)
    {
        // Not through the store's sessions, which read only today's format.
        await using NpgsqlConnection connection = new($"{store.ConnectionStrings["ConnectionStrings:videodb"]};Pooling=false");
        await connection.OpenAsync(Ct);
        await using LifecycleTransaction transaction = new(
            connection,
            await connection.BeginTransactionAsync(Ct),
            store.Get<OutboxSignal>(),
            store.Get<WebhookSignal>()
        );
        await transaction.UseAsync(feature, Ct);
        await (commits ? transaction.CommitAsync(Ct) : Task.CompletedTask);
    }

    private static async Task<NpgsqlConnection> OpenAsync(TestStore store, string name, string searchPath)
    {
        NpgsqlConnectionStringBuilder settings = new(
            MigratedDatabase.As(store.ConnectionStrings["ConnectionStrings:videodb"]!, "streaming_api")
        )
        {
            ApplicationName = name,
            Pooling = false,
            MaxAutoPrepare = 8,
            AutoPrepareMinUsages = 1,
        };
        NpgsqlConnection connection = new(settings.ConnectionString);
        await connection.OpenAsync(Ct);
        await connection.ExecuteAsync($"set search_path = {searchPath}", [], Ct);
        return connection;
    }
}
