using Smart.Client.Playback;
using Storage.Tests.Nodes.Http;

namespace Storage.Tests.Client;

/// <summary>The client with production storage nodes.</summary>
public sealed class StorageNodeTests
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_video_on_storage_nodes_plays_on_when_one_of_them_is_stopped()
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(10), TestPlatform.Buffered);
        var videoId = await platform.AddVideoAsync();
        await using NodeHost first = new(),
            second = new(),
            third = new();
        List<string> urls = [];
        foreach (var node in (NodeHost[])[first, second, third])
        {
            await node.StartAsync();
            urls.Add(node.Client.BaseAddress!.GetLeftPart(UriPartial.Authority));
            foreach (var (id, chunk) in platform.Nodes[0].Chunks)
            {
                using var answer = await node.PutAsync(id, chunk);
                answer.HasStatus(201);
            }
        }

        platform.Change(videoId, manifest =>
            manifest with
            {
                Chunks = [.. manifest.Chunks.Select(chunk => chunk with { Replicas = [.. urls] })],
            }
        );

        MemoryStream played = new();
        var player = platform.Get<SmartPlayer>();
        var playing = player.PlayAsync(videoId, ChunkSinks.To(played), default);
        await Poll.UntilAsync(() => player.Current?.Read().PositionSeconds > 12, TimeSpan.FromSeconds(40), "it plays");
        await first.StopAsync();
        await playing;

        Assert.Equal((await TestVideo.MinuteAsync()).Whole, played.ToArray());
        var reading = player.Current!.Read();
        Assert.Equal((0, 6), (reading.Rebuffers, reading.ChunksPlayed));
    }
}
