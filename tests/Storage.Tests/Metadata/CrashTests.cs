using System.Net.Http.Json;
using Storage.Protocol;
using VideoPlatform.Data;

namespace Storage.Tests.Metadata;

/// <summary>Kills the service process at each step of a commit and of a repair.</summary>
public sealed class CrashTests(Servers servers)
{
    private static readonly byte[] _bytes = [1, 2, 3];

    [Theory]
    [InlineData(FaultPoint.ChunkGroupFixed, Traits = ["Category", "Long"])]
    [InlineData(FaultPoint.ChunkChosen)]
    [InlineData(FaultPoint.ChunkRecorded, Traits = ["Category", "Long"])]
    public async Task Killed_within_a_commit_the_same_commit_succeeds_afterwards(FaultPoint point)
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var (chunk, video, nodes) = await CrashInCommitAsync(host, point);
        var committed = await host.CommitAsync(chunk, MetadataHost.Commit(video, _bytes, nodes.Select(node => node.Url)));
        Assert.True(committed.Status == 200 && committed["success"].GetBoolean(), committed.ToString());
        Assert.Equal(3, (await host.GetAsync($"/manifest/{video}"))["chunks"][0].GetProperty("replicas").GetArrayLength());
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task What_was_chosen_before_a_crash_is_recorded_without_anybody_asking_and_cannot_be_changed()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var (chunk, video, nodes) = await CrashInCommitAsync(host, FaultPoint.ChunkChosen);
        Assert.Equal("accept", (await host.GetAsync($"/consensus/{chunk}"))["phase"].GetString());

        byte[] others = [9];
        foreach (var node in nodes)
        {
            node.Chunks[chunk] = others;
        }

        Assert.Equal(
            409,
            (await host.PostAsync($"/chunk/{chunk}/commit", MetadataHost.Commit(video, others, nodes.Select(node => node.Url)))).Status
        );
        // The rival found the chosen value and recorded it.
        Assert.Equal("committed", (await host.GetAsync($"/consensus/{chunk}"))["phase"].GetString());

        var (second, _, _) = await CrashInCommitAsync(host, FaultPoint.ChunkChosen, nodes, sequence: 1);
        await host.ExecuteAsync($"update chunk_groups set look_at = now() where chunk_id = '{second}'");
        await Poll.UntilAsync(
            async () => (await host.GetAsync($"/consensus/{second}"))["phase"].GetString(),
            phase => phase == "committed",
            TimeSpan.FromSeconds(30),
            "the record"
        );
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Killed_within_a_repair_another_replica_finishes_it()
    {
        var database = await MetadataHost.CreateDatabaseAsync(servers, Ct);
        // This host must not repair anything itself.
        await using var host = await MetadataHost.StartAsync(database, Ct, ("Metadata:RepairSeconds", "60"));
        var nodes = await host.AddNodesAsync(4);
        var video = await host.CreateVideoAsync();
        var chunk = await host.StoreAsync(video, _bytes, nodes[..3]);
        await nodes[0].StopAsync();
        await using (var killed = await ServiceProcess.StartAsync(database, FaultPoint.ChunkCopied, MetadataHost.QuickDeath))
        {
            await killed.UntilKilledAsync();
        }

        Assert.True(nodes[3].Chunks.ContainsKey(chunk));
        Assert.Equal([1L], await host.QueryAsync("select version from chunk_placements", row => row.GetInt64(0)));
        await using var next = await MetadataHost.StartAsync(database, Ct, MetadataHost.QuickDeath);
        await Poll.UntilAsync(
            async () => (await host.QueryAsync("select nodes from chunk_placements", row => row.GetFieldValue<string[]>(0)))[0].Order(),
            seen => seen.SequenceEqual(["node-2", "node-3", "node-4"]),
            TimeSpan.FromMinutes(1),
            "the moved placement"
        );
    }

    private static async Task<(string Chunk, string Video, TestNode[] Nodes)> CrashInCommitAsync(
        MetadataHost host,
        FaultPoint point,
        TestNode[]? with = null,
        int sequence = 0
    )
    {
        var nodes = with ?? await host.AddNodesAsync(3);
        var video = await host.CreateVideoAsync();
        var chunk = ChunkNames.Chunk(Guid.Parse(video), sequence);
        foreach (var node in nodes)
        {
            node.Chunks[chunk] = _bytes;
        }

        await using var killed = await ServiceProcess.StartAsync(host.Database, point);
        var commit = MetadataHost.Commit(video, _bytes, nodes.Select(node => node.Url), sequence);
        // Repeated, because the first request of a new process can give up on the nodes before it reaches the point.
        await Assert.ThrowsAnyAsync<HttpRequestException>(async () =>
        {
            for (var tries = 0; tries < 5; tries++)
            {
                using var answer = await killed.Http.PostAsJsonAsync($"/chunk/{chunk}/commit", commit, Ct);
            }
        });
        await killed.UntilKilledAsync();
        return (chunk, video, nodes);
    }

    /// <summary>The service as its own process, which SIGKILL ends at the given fault point.</summary>
    private sealed class ServiceProcess(ProductProcess process, DirectoryInfo faults, string address) : IAsyncDisposable
    {
        private static readonly TimeSpan _within = TimeSpan.FromSeconds(60);

        public HttpClient Http { get; } = new(FailedConnections.Of(new())) { BaseAddress = new(address), Timeout = _within };

        public static async Task<ServiceProcess> StartAsync(
            string database,
            FaultPoint point,
            params (string Name, string Value)[] settings
        )
        {
            var faults = Directory.CreateTempSubdirectory("metadata-faults-");
            FaultFile.Arm(faults.FullName, point.ToString(), "kill");
            (string, string)[] own =
            [
                ("FaultPoints:Directory", faults.FullName),
                ("Logging:LogLevel:Microsoft.Hosting.Lifetime", "Information"),
                ("Logging:LogLevel:Storage", "Debug"),
                ("Logging:LogLevel:Lifecycle", "Debug"),
            ];
            ProductProcess process = new(
                typeof(Storage.Metadata.StorageMetadata).Assembly.Location,
                MetadataHost.Arguments(database, [.. own, .. settings])
            );
            const string Listening = "Now listening on: ";
            var output = await Poll.UntilAsync(
                () => process.Output,
                text => text.Contains(Listening, StringComparison.Ordinal),
                _within,
                "its address"
            );
            return new(process, faults, output.Split(Listening)[1].Split('\n')[0].Trim());
        }

        public async Task UntilKilledAsync()
        {
            await Poll.UntilAsync(() => process.HasExited ? "" : process.Output, output => output == "", _within, "its end");
            Assert.Equal(128 + 9, process.ExitCode);
        }

        public async ValueTask DisposeAsync()
        {
            Http.Dispose();
            await process.DisposeAsync();
            faults.Delete(recursive: true);
        }
    }
}
