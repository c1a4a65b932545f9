using System.Net;
using Npgsql;
using VideoPlatform.Data;

namespace Streaming.Tests.Live;

/// <summary>What a replica reads before it listens.</summary>
public sealed class WarmUpTests(LiveStack stack) : IClassFixture<LiveStack>
{
    [Theory]
    [InlineData("video_versions")]
    [InlineData("early_segments")]
    [InlineData("live_segments")]
    public async Task A_replica_reads_what_playlists_need_before_it_listens(string table)
    {
        var broadcast = await AddContentAsync();
        await using var connection = await LockAsync(table);

        var starting = Task.Run(() => stack.StartReplicaAsync());
        await Poll.UntilAsync(
            () =>
                connection.ScalarAsync<long>(
                    "select count(*) from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))",
                    [],
                    Ct
                ),
            waiting => waiting > 0,
            Timely.Within(10),
            $"a read of {table}"
        );
        Assert.False(starting.IsCompleted);
        await connection.ExecuteAsync("commit", [], Ct);

        Assert.Equal(HttpStatusCode.OK, await (await starting).StatusAsync($"{broadcast.Path}/manifest"));
    }

    [Fact]
    public async Task A_replica_starts_without_the_database()
    {
        stack.Database.Cut();
        try
        {
            var replica = await stack.StartReplicaAsync();
            Assert.Equal(HttpStatusCode.OK, await replica.StatusAsync("/alive"));
        }
        finally
        {
            stack.Database.Mend();
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_replica_starts_although_its_read_does_not_end()
    {
        var broadcast = await AddContentAsync();
        await using var connection = await LockAsync("early_segments");

        var replica = await stack.StartReplicaAsync().WaitAsync(Timely.Within(20), Ct);

        Assert.Equal(HttpStatusCode.OK, await replica.StatusAsync($"{broadcast.Path}/manifest"));
    }

    private async Task<NpgsqlConnection> LockAsync(string table)
    {
        var connection = await stack.Store.Database.Source.OpenConnectionAsync(Ct);
        await connection.ExecuteAsync($"begin; set local idle_in_transaction_session_timeout = 0; lock table {table}", [], Ct);
        return connection;
    }

    private async Task<Broadcast> AddContentAsync()
    {
        await stack.Store.Database.Source.ExecuteAsync(
            "insert into videos (id, state) values ($1, 'PROCESSING')",
            [Guid.CreateVersion7()],
            Ct
        );
        var broadcast = await stack.BeginAsync();
        await broadcast.ConnectAsync();
        await broadcast.AddAsync(2, 2, 2);
        return broadcast;
    }
}
