using Microsoft.Extensions.Time.Testing;
using Storage.Metadata.Nodes;
using Storage.Node.Registration;

namespace Storage.Tests.Metadata;

public sealed class HeartbeatTests(Servers servers)
{
    [Theory]
    [InlineData(0, 5000)]
    [InlineData(120, 4880)]
    [InlineData(4000, 1000)]
    [InlineData(4999, 5001)] // the timer ended too soon
    public void Nodes_beat_at_the_same_moments_whenever_they_started(int millisecond, int wait) =>
        Assert.Equal(
            TimeSpan.FromMilliseconds(wait),
            NodeRegistration.UntilNextBeat(DateTimeOffset.UnixEpoch.AddMilliseconds(millisecond), TimeSpan.FromSeconds(5))
        );

    [Fact]
    public async Task Heartbeats_of_one_moment_share_a_transaction_and_get_their_own_answers()
    {
        await using var host = await MetadataHost.StartAsync(await MetadataHost.CreateDatabaseAsync(servers, Ct), Ct);
        await host.ExecuteAsync(
            "insert into nodes (id, url, version) select id, 'http://127.0.0.1:1/' || id, '1' from unnest(array['a', 'b', 'c']) as id"
        );
        FakeTimeProvider time = new();
        await using NodeHeartbeats heartbeats = new(host.Source, time);
        ReceivedHeartbeat[] sent =
        [
            new("a", "http://127.0.0.1:1/a", 10, 1),
            new("a", "http://127.0.0.1:1/other", 90, 9),
            new("b", null, 20, 2),
            new("b", null, 20, 2),
            new("c", "http://127.0.0.1:1/a", 90, 9),
            new("unknown", null, 90, 9),
        ];
        var answers = Task.WhenAll(sent.Select(heartbeat => heartbeats.RecordAsync(heartbeat, Ct)));
        await Poll.UntilAsync(
            () =>
            {
                time.Advance(TimeSpan.FromSeconds(1));
                return answers.IsCompleted;
            },
            TimeSpan.FromSeconds(30),
            "the answers"
        );

        var known = await answers;
        Assert.Equal([true, false, true, true, false, false], known);
        var nodes = await host.QueryAsync("select disk_usage_percent, chunk_count, last_heartbeat from nodes order by id", row =>
            (Disk: row.GetDouble(0), Chunks: row.GetInt64(1), At: row.GetDateTime(2))
        );
        Assert.Equal([(10.0, 1L), (20.0, 2L), (0.0, 0L)], nodes.Select(node => (node.Disk, node.Chunks)));
        Assert.Equal(nodes[0].At, nodes[1].At);
    }
}
