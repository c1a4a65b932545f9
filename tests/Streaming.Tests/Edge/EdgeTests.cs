using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Storage.Protocol.Chunks;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Edge;

/// <summary>Segments from the chunk store's nodes, with S3 as the fallback. The stores are real, and either can be unavailable.</summary>
public sealed class EdgeTests(Stack stack) : IClassFixture<Stack>
{
    /// <summary>A busy machine must not look like slow nodes, for which a replica turns to S3.</summary>
    private const string Patient = "ChunkStore:ReadSeconds=5";

    /// <summary>Counts cache misses by the source that answered them.</summary>
    private const string Fetches = "streaming.fetch.objects";

    private static readonly TimeSpan _soon = TimeSpan.FromSeconds(20);

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Segments_of_an_edge_copy_come_from_the_nodes_byte_for_byte(bool isCoded)
    {
        await using var store = await ChunkStore.StartAsync(stack);
        var video = await stack.Library.ReadyAsync(5_000_001, 70_001);
        var copyId = await store.PlaceAsync(video, isCoded);
        var chunks = await store.ChunksAsync(copyId);
        // Nine objects. The one of 5,000,001 bytes has three pieces.
        Assert.Equal(11, chunks.Count);
        Assert.All(chunks, chunk => Assert.Equal(isCoded ? RedundancyMode.ErasureCoding : RedundancyMode.Replication, chunk.Mode));
        await stack.Library.AddEdgeCopyAsync(video, copyId);

        var replica = await stack.StartReplicaAsync($"ChunkStore:MetadataUrl={store.MetadataUrl}", Patient);
        using Readings readings = new(replica.Meters);
        await replica.ReadAllAsync(video);
        Assert.Equal((video.Segments.Count, 0), (readings.Of(Fetches, "edge"), readings.Of(Fetches, "store")));
        Assert.All(video.Segments.Keys, segment => Assert.Equal(0, stack.Store.GetsOf(video.ObjectOf(segment).Key)));
    }

    [Fact]
    public async Task Objects_too_large_for_memory_come_from_the_nodes_too()
    {
        await using var store = await ChunkStore.StartAsync(stack);
        var video = await stack.Library.ReadyAsync(5_000_001);
        await stack.Library.AddEdgeCopyAsync(video, await store.PlaceAsync(video));
        var replica = await stack.StartReplicaAsync(
            $"ChunkStore:MetadataUrl={store.MetadataUrl}",
            Patient,
            "Streaming:MemoryBytes=1048576"
        );
        await replica.ReadAllAsync(video);
        Assert.All(video.Segments.Keys, segment => Assert.Equal(0, stack.Store.GetsOf(video.ObjectOf(segment).Key)));
    }

    [Fact]
    public async Task With_S3_and_Storage_Metadata_away_what_was_opened_before_plays_from_the_nodes()
    {
        await using var store = await ChunkStore.StartAsync(stack);
        var video = await stack.Library.ReadyAsync(2_500_000, 70_001);
        await stack.Library.AddEdgeCopyAsync(video, await store.PlaceAsync(video));
        var replica = await stack.StartReplicaAsync($"ChunkStore:MetadataUrl={store.MetadataUrl}", Patient);
        Assert.NotEmpty(await replica.Client.GetByteArrayAsync($"/stream/{video.Id}/segment/v1-audio-init.mp4"));
        await store.StopMetadataAsync();
        stack.Store.IsDown = true;
        try
        {
            await replica.ReadAllAsync(video);
        }
        finally
        {
            stack.Store.IsDown = false;
        }
    }

    [Fact]
    public async Task With_the_nodes_away_S3_serves()
    {
        await using var store = await ChunkStore.StartAsync(stack);
        var video = await stack.Library.ReadyAsync(2_500_000, 70_001);
        await stack.Library.AddEdgeCopyAsync(video, await store.PlaceAsync(video));
        var replica = await stack.StartReplicaAsync($"ChunkStore:MetadataUrl={store.MetadataUrl}");
        Assert.NotEmpty(await replica.Client.GetByteArrayAsync($"/stream/{video.Id}/segment/v1-audio-init.mp4"));
        await store.StopNodesAsync();
        await replica.ReadAllAsync(video);
        await store.StopMetadataAsync();
        await (await stack.StartReplicaAsync($"ChunkStore:MetadataUrl={store.MetadataUrl}")).ReadAllAsync(video);
    }

    [Fact]
    public async Task A_chunk_store_that_never_answers_costs_a_miss_its_patience_and_soon_nothing()
    {
        using TcpListener silent = new(IPAddress.Loopback, 0);
        silent.Start(); // the system accepts connections, but nothing reads them
        var video = await stack.Library.ReadyAsync([.. Enumerable.Repeat(1000, 12)]);
        await stack.Library.AddEdgeCopyAsync(video, Guid.CreateVersion7());
        var replica = await stack.StartReplicaAsync(
            $"ChunkStore:MetadataUrl=http://127.0.0.1:{((IPEndPoint)silent.LocalEndpoint).Port}",
            "ChunkStore:ReadSeconds=1"
        );
        using Readings readings = new(replica.Meters);
        var began = Stopwatch.GetTimestamp();
        await replica.ReadAllAsync(video);
        var took = Stopwatch.GetElapsedTime(began);
        Assert.Equal(video.Segments.Count, readings.Of(Fetches, "store"));
        // Three failures open the circuit. Then there is one attempt in 5 s, instead of one for each of the 39 misses.
        Assert.InRange(readings.Of("streaming.edge.failures"), 3, 8);
        Assert.True(took < TimeSpan.FromSeconds(20), $"{took.TotalSeconds:0.0} s for {video.Segments.Count} misses");
    }

    [Fact]
    public async Task Chunks_that_are_not_the_catalogues_are_not_served()
    {
        await using var store = await ChunkStore.StartAsync(stack);
        var video = await stack.Library.ReadyAsync(2_500_000, 70_001);
        await stack.Library.AddEdgeCopyAsync(video, await store.PlaceAsync(video, alter: piece => [.. piece[..^1], (byte)~piece[^1]]));
        var replica = await stack.StartReplicaAsync($"ChunkStore:MetadataUrl={store.MetadataUrl}");
        using Readings readings = new(replica.Meters);
        await replica.ReadAllAsync(video);
        Assert.True(readings.Of("streaming.edge.failures") > 0, "The edge was not asked.");
        Assert.Equal((0, video.Segments.Count), (readings.Of(Fetches, "edge"), readings.Of(Fetches, "store")));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_copy_that_comes_or_goes_while_the_video_is_cached_is_noticed()
    {
        await using var store = await ChunkStore.StartAsync(stack);
        var video = await stack.Library.ReadyAsync([.. Enumerable.Repeat(1000, 60)]);
        var segments = new Queue<string>(video.Segments.Keys.Reverse()); // backwards, so that none is read ahead
        var replica = await stack.StartReplicaAsync($"ChunkStore:MetadataUrl={store.MetadataUrl}", "Streaming:RecheckSeconds=1");
        using Readings readings = new(replica.Meters);
        async Task<double> NextFromAsync(string tier)
        {
            var before = readings.Of(Fetches, tier);
            await replica.ReadAllAsync(video, [segments.Dequeue()]);
            return readings.Of(Fetches, tier) - before;
        }

        Assert.Equal(1, await NextFromAsync("store"));
        await stack.Library.AddEdgeCopyAsync(video, await store.PlaceAsync(video));
        await Poll.UntilAsync(() => NextFromAsync("edge"), hits => hits == 1, _soon, "The copy is read from");
        await stack.Library.RefuseEdgeCopyAsync(video.Id);
        await Poll.UntilAsync(() => NextFromAsync("store"), hits => hits == 1, _soon, "The copy is left alone");
    }

    [Fact]
    public async Task Manifests_that_are_asked_for_are_counted_as_views()
    {
        var video = await stack.Library.ReadyAsync(1000);
        for (var i = 0; i < 3; i++)
        {
            Assert.NotEmpty(await stack.Replica.Client.GetStringAsync($"/stream/{video.Id}/manifest"));
        }

        await Poll.UntilAsync(() => stack.Library.ViewsAsync(video.Id), views => views == 3, _soon, "The views are counted");
    }
}
