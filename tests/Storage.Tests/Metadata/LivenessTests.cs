namespace Storage.Tests.Metadata;

/// <summary>A heartbeat or an answered probe keeps a node alive. Without either, it becomes degraded, then down.</summary>
public sealed class LivenessTests(Servers servers)
{
    /// <summary>A node stays degraded until the test ages it, however long the test takes to look.</summary>
    private static readonly (string, string) _neverDown = ("Metadata:DownAfterSeconds", "3600");

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_node_that_only_registered_stays_alive_by_probes_and_goes_down_by_way_of_degraded()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct, ("Metadata:DegradedAfterSeconds", "2"), _neverDown);
        var node = (await host.AddNodesAsync(1))[0];
        node.DiskUsage = 42.5;
        var registered = (await NodeAsync(host)).GetProperty("last_heartbeat").GetDateTime();
        await Poll.UntilAsync(
            async () => await NodeAsync(host),
            row =>
                row.GetProperty("last_heartbeat").GetDateTime() > registered.AddSeconds(4.5)
                && row.GetProperty("disk_usage_percent").GetDouble() == 42.5
                && row.GetProperty("status").GetString() == "healthy",
            TimeSpan.FromSeconds(15),
            "a probe, longer after the registration than a silent node lives"
        );

        await node.StopAsync();
        foreach (var state in (string[])["degraded", "down"])
        {
            await Poll.UntilAsync(
                async () => (await NodeAsync(host)).GetProperty("status").GetString(),
                seen => seen == state,
                TimeSpan.FromSeconds(15),
                state
            );
            Assert.Empty((await host.GetAsync("/nodes/healthy")).Body.EnumerateArray());
            Assert.Equal(1, (await host.GetAsync("/nodes/health-summary"))[state].GetInt32());
            await AgeAsync(host, "2 hours");
        }

        await node.StartAsync();
        await Poll.UntilAsync(
            async () => (await NodeAsync(host)).GetProperty("status").GetString(),
            seen => seen == "healthy",
            TimeSpan.FromSeconds(15),
            "healthy again"
        );
    }

    [Fact]
    public async Task A_node_that_only_heartbeats_stays_alive()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct, ("Metadata:DegradedAfterSeconds", "60"), _neverDown);
        await host.PostAsync("/nodes/register?node_url=http://127.0.0.1:1&node_id=silent");
        await AgeAsync(host, "2 minutes");
        await Poll.UntilAsync(
            async () => (await NodeAsync(host)).GetProperty("status").GetString(),
            seen => seen == "degraded",
            TimeSpan.FromSeconds(15),
            "degraded"
        );
        await host.PostAsync("/nodes/silent/heartbeat", new { disk_usage_percent = 1, chunk_count = 7 });
        var row = await NodeAsync(host);
        Assert.Equal(("healthy", 7), (row.GetProperty("status").GetString(), row.GetProperty("chunk_count").GetInt32()));
    }

    private static async Task<System.Text.Json.JsonElement> NodeAsync(MetadataHost host) => (await host.GetAsync("/nodes/all"))["nodes"][0];

    private static Task AgeAsync(MetadataHost host, string by) =>
        host.ExecuteAsync($"update nodes set last_heartbeat = last_heartbeat - interval '{by}', last_probe = last_probe - interval '{by}'");
}
