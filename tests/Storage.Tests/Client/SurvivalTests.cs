using Smart.Client.Network;
using Smart.Client.Playback;
using Storage.Protocol;
using Storage.Protocol.Chunks;
using Storage.Protocol.Erasure;
using Storage.Tests.Chunks;

namespace Storage.Tests.Client;

/// <summary>Plays a minute of video from three nodes at higher speed while something breaks. The viewer must not notice.</summary>
public sealed class SurvivalTests
{
    private static readonly TimeSpan _soon = TimeSpan.FromSeconds(40);

    [Theory]
    [InlineData("killed")]
    [InlineData("hung", Traits = ["Category", "Thorough"])]
    [InlineData("slow", Traits = ["Category", "Long"])]
    [InlineData("corrupt", Traits = ["Category", "Thorough"])]
    public async Task A_node_that_breaks_in_the_middle_stops_no_playback(string fault)
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(10), TestPlatform.Buffered);
        var videoId = await platform.AddVideoAsync();
        var (playing, played) = Play(platform, videoId);
        await Poll.UntilAsync(() => Reading(platform)?.PositionSeconds > 12, _soon, "it plays");
        platform.Prefer(platform.Nodes[0]);
        platform.Nodes[0].Misbehave = fault switch
        {
            "killed" => Misbehaviour.Abort,
            "hung" => Misbehaviour.Hang,
            "slow" => Misbehaviour.Slow(platform.Nodes[0]),
            _ => Misbehaviour.Corrupt(platform.Nodes[0]),
        };
        await playing;

        Assert.Equal((await TestVideo.MinuteAsync()).Whole, played.ToArray());
        var reading = Reading(platform)!;
        // Failed downloads are not counted: at ten times the speed, a busy machine looks like a slow network.
        Assert.Equal((0, 6, 6), (reading.Rebuffers, reading.ChunksPlayed, reading.Downloads.Succeeded));
        Assert.Equal(60, reading.PositionSeconds, 3);
        var broken = platform.Get<WatchedNodes>().Find(platform.Nodes[0].Url)!.Read();
        Assert.True(reading.Downloads.Failovers > 0 || !broken.IsHealthy); // a download failed over, or the node was known to be unhealthy
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_chunk_that_one_node_gives_wrong_comes_from_another()
    {
        await using var platform = await TestPlatform.StartAsync();
        var videoId = await platform.AddVideoAsync();
        // The player asks the node with the best score first. It must be one of the two corrupt ones.
        var registry = platform.Get<WatchedNodes>();
        registry.Watch(platform.Nodes.Select(node => node.Url));
        await Poll.UntilAsync(() => registry.Readings, nodes => nodes.All(node => node.IsHealthy), _soon, "every node's first ping");
        platform.Prefer(platform.Nodes[0]);
        var before = registry.Find(platform.Nodes[0].Url)!.Read().Downloads;
        platform.Nodes[0].Misbehave = Misbehaviour.Corrupt(platform.Nodes[0]);
        platform.Nodes[1].Misbehave = Misbehaviour.Corrupt(platform.Nodes[1]);
        MemoryStream played = new();
        await platform.Get<SmartPlayer>().PlayAsync(videoId, ChunkSinks.To(played), Pace.Unbounded, default);
        Assert.Equal((await TestVideo.MinuteAsync()).Whole, played.ToArray());
        Assert.True(platform.Nodes[0].Requests.Count + platform.Nodes[1].Requests.Count > 0);
        Assert.True(Reading(platform)!.Downloads.Failovers > 0);
        var nodes = registry.Readings.ToDictionary(node => node.NodeUrl, node => node.Downloads);
        Assert.Equal((before, 0, 6), (nodes[platform.Nodes[0].Url], nodes[platform.Nodes[1].Url], nodes[platform.Nodes[2].Url]));
    }

    [Fact]
    public async Task With_every_node_away_the_playback_waits_and_goes_on_when_one_is_back()
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(20), "--SmartClient:GiveUpAfterSeconds=3600");
        var videoId = await platform.AddVideoAsync();
        var (playing, played) = Play(platform, videoId);
        await Poll.UntilAsync(() => Reading(platform)?.PositionSeconds > 2, _soon, "it plays");
        foreach (var node in platform.Nodes)
        {
            node.Misbehave = Misbehaviour.Abort;
        }

        await Poll.UntilAsync(() => Reading(platform)!, now => now.Rebuffers > 0 && $"{now.Buffer}" == "Empty", _soon, "an empty buffer");
        platform.Nodes[1].Misbehave = null;
        await playing;
        Assert.Equal((await TestVideo.MinuteAsync()).Whole, played.ToArray());
        Assert.InRange(Reading(platform)!.Rebuffers, 1, 5); // at most once for each later chunk, because each has its own backoff
    }

    [Fact]
    public async Task What_repair_moved_in_the_meantime_is_found()
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(20), "--SmartClient:GiveUpAfterSeconds=3600");
        var videoId = await platform.AddVideoAsync();
        platform.Change(videoId, manifest =>
            manifest with
            {
                Chunks = [.. manifest.Chunks.Select(chunk => chunk with { Replicas = [platform.Nodes[0].Url] })],
            }
        );
        var (playing, played) = Play(platform, videoId);
        await Poll.UntilAsync(() => Reading(platform)?.PositionSeconds > 2, _soon, "it plays");
        platform.Nodes[0].Misbehave = Misbehaviour.Abort;
        platform.Change(videoId, manifest =>
            manifest with
            {
                Chunks = [.. manifest.Chunks.Select(chunk => chunk with { Replicas = [platform.Nodes[2].Url] })],
            }
        );
        await playing;
        Assert.Equal((await TestVideo.MinuteAsync()).Whole, played.ToArray());
        Assert.False(platform.Nodes[2].Requests.IsEmpty);
    }

    [Fact]
    public async Task A_video_that_nobody_has_fails_after_the_time_of_the_settings()
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(20), "--SmartClient:GiveUpAfterSeconds=5");
        var videoId = await platform.AddVideoAsync();
        foreach (var node in platform.Nodes)
        {
            node.Chunks.Clear();
        }

        await Assert.ThrowsAsync<ChunkUnavailableException>(() => Play(platform, videoId).Playing.WaitAsync(_soon, TimeProvider.System));
        Assert.False(Reading(platform)!.IsPlaying);
        Assert.Equal(0, platform.ViewsOf(videoId)); // playback never started
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Coded_chunks_play_with_two_fragments_lost()
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(10), TestPlatform.Buffered);
        var videoId = await platform.AddVideoAsync();
        platform.Change(videoId, manifest => manifest with { Chunks = [.. manifest.Chunks.Select(chunk => Coded(platform, chunk))] });
        var (playing, played) = Play(platform, videoId);
        await playing;
        Assert.Equal((await TestVideo.MinuteAsync()).Whole, played.ToArray());
        Assert.Equal(0, Reading(platform)!.Rebuffers);
        Assert.True(Reading(platform)!.Downloads.Failovers > 0);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_playback_is_in_real_time_and_keeps_no_more_than_its_target()
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(10));
        var videoId = await platform.AddVideoAsync();
        List<(double Due, double Position)> handedOver = [];
        var most = 0d;
        await platform
            .Get<SmartPlayer>()
            .PlayAsync(
                videoId,
                (chunk, _) =>
                {
                    handedOver.Add((chunk.StartSeconds, Reading(platform)!.PositionSeconds));
                    most = Math.Max(most, Reading(platform)!.LevelSeconds);
                    return ValueTask.CompletedTask;
                },
                default
            );

        Assert.Equal([0, 10, 20, 30, 40, 50], handedOver.Select(chunk => chunk.Due));
        Assert.All(handedOver, chunk => Assert.InRange(chunk.Due - chunk.Position, 0, 2.01)); // up to two seconds early, never late
        Assert.InRange(most, 10, 40); // the target plus the chunk that reached it
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_node_that_hangs_is_asked_less_once_it_is_known()
    {
        await using var platform = await TestPlatform.StartAsync(new ScaledTime(10));
        var videoId = await platform.AddVideoAsync();
        platform.Nodes[0].Misbehave = Misbehaviour.Slow(platform.Nodes[0]); // still answers pings
        await Play(platform, videoId).Playing;
        await Play(platform, videoId).Playing;
        var nodes = platform.Get<WatchedNodes>().Readings.ToDictionary(node => node.NodeUrl);
        // Compares with the best healthy node, because on a busy machine the others can be slow too.
        Assert.True(
            nodes[platform.Nodes[0].Url].BandwidthMbps < platform.Nodes.Skip(1).Max(node => nodes[node.Url].BandwidthMbps),
            string.Join('\n', nodes.Values)
        );
        Assert.Equal(0, nodes[platform.Nodes[0].Url].Downloads);
        Assert.InRange(platform.Nodes[0].Requests.Count, 0, 6);
    }

    private static (Task Playing, MemoryStream Played) Play(TestPlatform platform, Guid videoId)
    {
        MemoryStream played = new();
        return (platform.Get<SmartPlayer>().PlayAsync(videoId, ChunkSinks.To(played), default), played);
    }

    private static PlaybackReading? Reading(TestPlatform platform) => platform.Get<SmartPlayer>().Current?.Read();

    /// <summary>Replaces a chunk's copies with five fragments, two of which are missing.</summary>
    private static ChunkPlace Coded(TestPlatform platform, ChunkPlace chunk)
    {
        var shards = ErasureCode.Encode(platform.Nodes[0].Chunks[chunk.ChunkId]);
        List<FragmentPlace> fragments = [];
        for (var i = 0; i < shards.Length; i++)
        {
            var node = platform.Nodes[i % platform.Nodes.Count];
            var id = ChunkNames.Fragment(chunk.ChunkId, i);
            fragments.Add(new(id, i, node.Url, shards[i].Length, Checksum.HexOf(shards[i])));
            if (i is not (0 or 3))
            {
                node.Chunks[id] = shards[i];
            }
        }

        platform.Nodes.ToList().ForEach(node => node.Chunks.TryRemove(chunk.ChunkId, out _));
        return chunk with { Mode = RedundancyMode.ErasureCoding, Replicas = [], Fragments = fragments };
    }
}
